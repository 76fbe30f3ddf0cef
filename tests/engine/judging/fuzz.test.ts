/** "Now break it": the fuzzer breaks what is weak, with few messages, and nothing that is right. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { fromLink } from '@peerlab/engine'
import { applyMistake, explain, gather, LocalSubject, replayLink, type Mistake } from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import { contractOf } from '../../../cli/grading/lab/contract-of.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { contracts } from '../../support/contracts.ts'
import { solutionOf } from '../../support/solutions.ts'

describe('the fuzzer', () => {
  test.each(contracts.filter(({ fuzzer }) => fuzzer !== undefined).map((contract) => [contract.lab, contract]))(
    'finds nothing in the solution of %s',
    async (lab, { fuzzer }) => {
      const { finding } = await fuzzer!(async () => new LocalSubject(await solutionOf(lab)), 1)
      if (finding !== undefined) expect.fail(explain(finding, lab))
    },
  )

  test.each([
    ['01-download', 'trusts-its-input', 'Download'],
    // Its messages have bytes in them, and so has the link.
    ['06b-kademlia', 'trusts-what-is-malformed', 'Kademlia'],
  ])('breaks %s where it %s, with few messages, and the link shows the same', async (lab, name, className) => {
    const weak = await weakened(lab, name)
    const { fuzzer } = await contractOf(lab)
    const { finding } = await fuzzer!(async () => new LocalSubject(weak), 1)
    expect(finding).toMatchObject({ kind: 'crashed' })
    const { actions = [] } = finding!.spec
    expect(actions.length).toBeLessThanOrEqual(2)
    const { failure } = gather(fromLink(replayLink(finding!, lab)), new LocalSubject(weak), className)
    expect(finding!.happened).toContain(failure!.error.message)
    const again = await fuzzer!(async () => new LocalSubject(weak), 1)
    expect(again.finding).toEqual(finding)
  })
})

/** What the solution exports with one of its known mistakes in it. */
async function weakened(lab: string, name: string): Promise<Record<string, unknown>> {
  const folder = foldersOf(lab).solution
  const { mistakes } = (await import(pathToFileURL(join(folder, 'mistakes.ts')).href)) as { mistakes: Mistake[] }
  const text = readFileSync(join(folder, findManifest(lab).files[0]!), 'utf8')
  const path = join(folder, `${name}.weak.ts`)
  writeFileSync(
    path,
    applyMistake(
      text,
      mistakes.find((mistake) => mistake.name === name)!,
    ),
  )
  try {
    return (await import(pathToFileURL(path).href)) as Record<string, unknown>
  } finally {
    rmSync(path)
  }
}
