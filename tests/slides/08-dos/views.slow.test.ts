/** Checks the data that the flood, amplification, and peer score views derive from a recording. */
import { Run, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { record as recordingOf } from '../../../recording/record.ts'
import { Recording } from '../../../recording/recording.ts'
import { limits } from '../../../slides/08-dos/components/limits.ts'
import { flood } from '../../../slides/08-dos/values.ts'
import { bucketsOf, ratesAt, serverAt } from '../../../slides/08-dos/views/flood-rates.ts'
import { band, rateAt } from '../../../slides/08-dos/views/flows.ts'
import { scoreAt, scoreLines } from '../../../slides/08-dos/views/score-lines.ts'
import { BeatRun } from '../../../ui/player/beat-runs.ts'

const record = (spec: RunSpec): Recording => new Recording(recordingOf(spec))

describe('the flood view', () => {
  const recording = record({ scenario: 'flood', seed: 7, parameters: { limit: 'per-peer' } })

  test('reports honest and flood request rates before and during the flood', () => {
    expect(ratesAt(recording, 3500).asked.flood).toBe(0)
    const { asked, served } = ratesAt(recording, 10_000)
    // Three attackers send 200 requests per second each, and twenty honest peers send 2 requests per second each.
    expect(Math.abs(asked.flood - 600)).toBeLessThan(100)
    expect(Math.abs(asked.honest - 40)).toBeLessThan(20)
    expect(served.flood).toBeLessThan(served.honest)
  })

  test('shows a token bucket for each peer', () => {
    expect(serverAt(recording, 10_000)).toMatchObject({ limit: 'per-peer', burst: 8, tokens: null })
    expect(serverAt(recording, 10_000)!.accounts).toHaveLength(23)
  })

  test('shows that the attackers drain only their own buckets', () => {
    const [honest, attackers] = bucketsOf(serverAt(recording, 10_000)!, (node) => node > 20)
    expect(Math.min(...honest!.levels)).toBeGreaterThan(0.25)
    expect(attackers!.levels.map((level) => level < 0.25)).toEqual([true, true, true])
  })

  test.each(limits)('gives a beat the same share of served requests as the chart for "$name"', ({ set, served }) => {
    const spec = { scenario: 'flood', seed: 7, parameters: set }
    expect(flood['honestServed']!(new BeatRun(spec, record(spec), Infinity), [])).toBeCloseTo(served)
  })

  test('reports zero rates at the start of the run', () => {
    expect(ratesAt(recording, 0)).toEqual({ asked: { honest: 0, flood: 0 }, served: { honest: 0, flood: 0 } })
  })
})

test("in the amplification view, the victim's traffic rate is the attacker's rate times the amplification factor", () => {
  const recording = record({ scenario: 'amplification', seed: 7 })
  expect(rateAt(recording, 'victimBytes', 1000)).toBe(0)
  const factor = rateAt(recording, 'victimBytes', 6000) / rateAt(recording, 'attackerBytes', 6000)
  expect(Math.abs(factor / 54 - 1)).toBeLessThan(0.15)
  expect(band(0, 10, 4, 100, 50, 20)).toBe(
    'M0.0 8.00C50.0 8.00 50.0 40.00 100.0 40.00L100.0 60.00C50.0 60.00 50.0 12.00 0.0 12.00Z',
  )
})

test('the score view has one line per peer and identifies attackers and false positives', () => {
  const spec: RunSpec = { scenario: 'peer-scoring', seed: 3, parameters: { rests: 8, decay: 0.99 } }
  const lines = scoreLines(record(spec))
  expect(lines).toHaveLength(23)
  expect(lines.filter(({ isAttacker }) => isAttacker).map(({ node }) => node)).toEqual([1, 2])
  expect(lines.filter(({ isFalsePositive }) => isFalsePositive)).toHaveLength(2)
  const run = new Run(spec)
  run.finish({ until: 30_000 })
  const { scores } = run.world.inspect(0) as unknown as { scores: readonly { node: number; score: number }[] }
  // Long runs are only sampled every few events, so allow a difference of one penalty.
  for (const { node, score } of scores) {
    const line = lines.find((each) => each.node === node)!
    expect(Math.abs(scoreAt(line, 30_000) - score)).toBeLessThan(21)
  }
})
