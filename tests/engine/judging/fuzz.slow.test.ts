import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { fromLink } from '@peerlab/engine'
import { applyMistake, gather, LocalSubject, replayLink, type Mistake } from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import { contractOf } from '../../../cli/grading/lab/contract-of.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { importLabCode } from '../../support/import-lab-code.ts'
import { solutionOf } from '../../support/solutions.ts'

describe('the fuzzer', () => {
  test('finds no failure in a correct solution', async () => {
    const { fuzzer } = await contractOf('01-download')
    const { finding } = await fuzzer!(async () => new LocalSubject(await solutionOf('01-download')), 1)
    expect(finding).toBeUndefined()
  })

  test.each([
    ['01-download', 'trusts-its-input', 'Download'],
    // This lab's messages contain bytes, which the replay link has to preserve.
    ['06b-kademlia', 'trusts-what-is-malformed', 'Kademlia'],
  ])(
    'crashes the %s solution "%s" with at most two messages, and the link reproduces the crash',
    async (lab, name, className) => {
      const wrongSolution = await importWrongSolution(lab, name)
      const { fuzzer } = await contractOf(lab)
      const { finding } = await fuzzer!(async () => new LocalSubject(wrongSolution), 2)
      expect(finding).toMatchObject({ kind: 'crashed' })
      const { actions = [] } = finding!.spec
      expect(actions.length).toBeLessThanOrEqual(2)
      const { failure } = gather(fromLink(replayLink(finding!, lab)), new LocalSubject(wrongSolution), className)
      expect(finding!.happened).toContain(failure!.error.message)
      const again = await fuzzer!(async () => new LocalSubject(wrongSolution), 2)
      expect(again.finding).toEqual(finding)
    },
  )
})

/** Imports one of a lab's known-wrong solutions. */
async function importWrongSolution(lab: string, name: string): Promise<Record<string, unknown>> {
  const dir = foldersOf(lab).solution
  const { mistakes } = (await import(pathToFileURL(join(dir, 'mistakes.ts')).href)) as { mistakes: Mistake[] }
  const text = readFileSync(join(dir, findManifest(lab).files[0]!), 'utf8')
  return importLabCode(
    applyMistake(
      text,
      mistakes.find((mistake) => mistake.name === name)!,
    ),
  )
}
