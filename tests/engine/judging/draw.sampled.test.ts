/** Hidden tests must be unpredictable, but correct solutions must still pass them. */
import * as protocols from '@peerlab/engine/protocols'
import { explain, hiddenDraw, isAnswer, judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { isChallengeId } from '../../../course/labs/challenges.ts'
import { contracts } from '../../support/contracts.ts'
import { sample } from '../../support/sample.ts'
import { solutionOf } from '../../support/solutions.ts'

/** Set PEERLAB_KEYS to test more keys. */
const keyCount = Number(process.env['PEERLAB_KEYS'] ?? 1)

/** Labs in which the student's code chooses runs instead of implementing a protocol. */
const withoutProtocol = readManifests().flatMap(({ id, choosesRuns }) => (choosesRuns ? [id] : []))

const keyOf = (i: number): Uint8Array => new TextEncoder().encode(`key ${i} of the tests`)

const labs = sample(contracts, ({ lab }) => ['00-hello', '03-gossip', '16a-late-blocks'].includes(lab))

describe.each(labs.map((contract) => [contract.lab, contract] as const))('%s', (lab, contract) => {
  async function expectPass(exports: Record<string, unknown>, key: number): Promise<void> {
    for (const task of contract.tasks(hiddenDraw(keyOf(key), lab))) {
      const verdict = await judgeTask(task, async () => new LocalSubject(exports))
      if (verdict.status !== 'passed') expect.fail(`${task.id}\n${explain(verdict.finding, lab)}`)
    }
  }

  test.each(Array.from({ length: keyCount }, (_, i) => [i]))(
    'the reference solution passes the hidden tests generated from grading key %i',
    async (i) => {
      await expectPass(await solutionOf(lab), i)
    },
  )

  // The engine's protocol is a second, independent implementation.
  // An incident's built-in node is the flawed one, so tests/labs/incidents/rules.slow.test.ts checks a second fix instead.
  test.skipIf(withoutProtocol.includes(lab) || isChallengeId(lab) || contract.postmortem !== undefined)(
    "the engine's built-in protocol passes the hidden tests generated from a separate grading key",
    () => expectPass({ ...protocols }, keyCount),
  )

  test('hidden and public tests have the same task IDs', () => {
    const ids = contract.tasks(publicDraw).map(({ id }) => id)
    expect(contract.tasks(hiddenDraw(keyOf(0), lab)).map(({ id }) => id)).toEqual(ids)
  })
})

describe('Draw', () => {
  const range = { usual: 5, from: 3, to: 9 }

  test('generated test values are deterministic and depend on the grading key, the lab, and the label', () => {
    const drawn = (key: number, lab: string, label: string): number =>
      hiddenDraw(keyOf(key), lab).integer(label, { usual: 0, from: 0, to: 1_000_000 })
    expect(drawn(0, 'a', 'x')).toBe(drawn(0, 'a', 'x'))
    expect(new Set([drawn(0, 'a', 'x'), drawn(1, 'a', 'x'), drawn(0, 'b', 'x'), drawn(0, 'a', 'y')]).size).toBe(4)
  })

  test('produces every value in the range and none outside it', () => {
    const values = new Set(Array.from({ length: 200 }, (_, i) => hiddenDraw(keyOf(i), 'a').integer('x', range)))
    expect([...values].sort((a, b) => a - b)).toEqual([3, 4, 5, 6, 7, 8, 9])
  })

  test('public tests use fixed values and seeds, whereas hidden tests derive their seeds from the grading key', () => {
    expect(publicDraw.integer('x', range)).toBe(5)
    expect(publicDraw.seeds('x', 2)).toEqual([11, 23])
    expect(hiddenDraw(keyOf(0), 'a').seeds('x', 2)).not.toContain(11)
  })
})

describe('questions about a run', () => {
  for (const { lab, questions } of contracts) {
    if (questions === undefined) continue
    test.each([1001, 2002])(`${lab}, seed %i: every question has a valid answer and an explanation`, async (seed) => {
      const asked = await questions(async () => new LocalSubject({ ...protocols }), seed)
      expect(asked.length).toBeGreaterThan(1)
      for (const question of asked) {
        const { id, text, options, answer, because, replay } = question
        expect([answer, 'abc', ''].map((given) => isAnswer(question, given))).toEqual([true, false, false])
        if (options === undefined) expect(answer, id).toMatch(/^-?\d+(\.\d+)?$/)
        else expect(options, id).toContain(answer)
        expect(text, id).toMatch(/\?/)
        expect(because, id).not.toBe('')
        expect(replay, id).toContain(`seed=${seed}`)
      }
      expect(new Set(asked.map(({ id }) => id)).size).toBe(asked.length)
    })
  }
})
