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
import { releaseTest } from '../../support/sample.ts'

const options = { passed: ['bad-input'] }

describe('the fuzzer', () => {
  // The seed decides which of a solution's failures comes first, and this test needs an exception.
  test.each([
    ['01-download', 'trusts-its-input', 'Download', 1],
    // This lab's messages contain bytes, which the replay link has to preserve.
    ['06b-kademlia', 'trusts-what-is-malformed', 'Kademlia', 2],
  ])(
    'crashes the %s solution "%s" with at most two messages, and the link reproduces the crash',
    async (lab, name, className, seed) => {
      const wrongSolution = await importWrongSolution(lab, name)
      const { fuzzer } = await contractOf(lab)
      const { finding } = await fuzzer!(async () => new LocalSubject(wrongSolution), seed, options)
      expect(finding).toMatchObject({ kind: 'crashed' })
      const { actions = [] } = finding!.spec
      expect(actions.length).toBeLessThanOrEqual(2)
      const { failure } = gather(fromLink(replayLink(finding!, lab)), new LocalSubject(wrongSolution), className)
      expect(finding!.happened).toContain(failure!.error.message)
      const again = await fuzzer!(async () => new LocalSubject(wrongSolution), seed, options)
      expect(again.finding).toEqual(finding)
    },
  )
})

releaseTest.each([
  {
    bug: 'ignores votes for a later view',
    lab: '13-agreement',
    original: 'this.#recordVote(from, message)',
    planted: 'if (message.view === this.#views.view) this.#recordVote(from, message)',
    condition: /^If the suspect from .* late/,
  },
  {
    bug: 'deletes its log before it stores the new one',
    lab: '13-agreement',
    original: "this.#host.storage.set('log'",
    planted: "this.#host.storage.delete('log'); this.#host.storage.set('log'",
    condition: /^If node \d crashes just before it stores "log"/,
  },
  {
    bug: 'deletes its record before it stores the new one',
    lab: '11-records',
    original: "this.#host.storage.set('record'",
    planted: "this.#host.storage.delete('record'); this.#host.storage.set('record'",
    condition: /^If node 0 crashes just before it stores "record"/,
  },
  {
    bug: 'takes any piece as the answer to its request',
    lab: '01-download',
    original: 'if (this.#pending.get(from)?.piece === piece) ',
    planted: '',
    condition: /^If the (?:piece|request) \d from/,
  },
  {
    bug: 'deletes an entry before it stores the new one',
    lab: '04-partitions',
    original: 'this.#host.storage.set(',
    planted: 'this.#host.storage.delete(entry.key); this.#host.storage.set(',
    condition: /^If node \d crashes just before it stores "coin \d+"/,
  },
  {
    bug: 'needs a new slot for a repeated hello',
    lab: '02-discovery',
    original: '!this.#connections.has(from) && !this.#dials.has(from)',
    planted: '!this.#dials.has(from)',
    condition: /^If the (?:hello|welcome) from/,
  },
  {
    bug: 'ignores direct data until it has connected',
    lab: '07-nat',
    original: "this.#deliver(message, 'direct')",
    planted: "if (this.#direct !== undefined) this.#deliver(message, 'direct')",
    condition: /^If the /,
  },
])('the default budget finds a solution of $lab that $bug', async ({ lab, original, planted, condition }) => {
  const { files, tasks } = findManifest(lab)
  const source = readFileSync(join(foldersOf(lab).solution, files[0]!), 'utf8')
  const code = await importLabCode(source.replace(original, planted))
  const { fuzzer } = await contractOf(lab)
  const { finding, search } = await fuzzer!(async () => new LocalSubject(code), 1, {
    passed: tasks.map(({ id }) => id),
  })
  expect(finding?.condition).toMatch(condition)
  const replayWith = (exports) => fuzzer!(async () => new LocalSubject(exports), 1, { replay: search!.failedRun })
  expect((await replayWith(code)).finding?.condition).toBe(finding!.condition)
  expect(await replayWith(await importLabCode(source))).toEqual({})
})

test('a replica that reports a batch before storing it is told about the order', async () => {
  const source = readFileSync(join(foldersOf('04-partitions').solution, 'store.ts'), 'utf8')
  const report = "this.#host.report('learned', { ...entry })"
  const loop = 'for (const entry of newTo(this.#entries, entries))'
  const code = await importLabCode(source.replace(report, '').replace(loop, `${loop} ${report}; ${loop}`))
  const { fuzzer } = await contractOf('04-partitions')
  const { finding } = await fuzzer!(async () => new LocalSubject(code), 1, options)
  expect(finding?.happened).toMatch(/it reported first, and a crash came in between/)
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
