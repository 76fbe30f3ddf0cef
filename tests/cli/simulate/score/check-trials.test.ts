import { expect, test } from 'vitest'
import { checkDuration, checkTrials, trialNames, worstRun } from '../../../../cli/simulate/score/check-trials.ts'
import { finding } from '../../../../cli/simulate/score/remark.ts'
import { chooseDuration } from '../../../../cli/simulate/score/trials.ts'
import { configWith, mildTopic } from './configs.ts'

const settings = { seeds: 2, duration: 3_600_000, pause: 60_000, lag: 3000 }
const healthy = { delivery: 1, belowZero: 0, outliersBelowZero: 0.1 }
const withoutP3 = { ...mildTopic, meshMessageDeliveriesWeight: 0, meshFailurePenaltyWeight: 0 }

/** Checks a healthy run of every trial, plus one run with the given metrics. */
function checkRun(trial: string, measures: object) {
  const runs = Object.keys(trialNames).map((each) => ({ trial: each, measures: healthy }))
  return checkTrials(configWith(), [...runs, { trial, measures }], settings)
}

test.each([
  ['pause', { delivery: 0.99 }],
  ['steady', { belowZero: 0.1 }],
  ['slow', { outliersBelowZero: 0.25 }],
  ['withhold', { outliersBelowZero: 1 }],
  ['withhold', { outliersBelowZero: 0 }],
])('the %s trial passes if one seed has %j', (trial, measures) => {
  expect(checkRun(trial, measures)).toEqual([])
})

test.each([
  ['pause', { delivery: 0.989 }, finding('delivery-pause', 'A pause: delivery fell to 98.9%.')],
  [
    'steady',
    { belowZero: 0.101 },
    finding('trial-steady', "Steady traffic: up to 10.1% of honest peers' scores were negative."),
  ],
  [
    'slow',
    { belowZero: 0.2, outliersBelowZero: 0.251 },
    finding(
      'trial-slow',
      "Two slow honest peers: up to 20% of honest peers' scores were negative,",
      "and up to 25.1% of the slow peers' scores were negative, at a lag of 3 s.",
    ),
  ],
])('the %s trial fails if one seed has %j', (trial, measures, expected) => {
  expect(checkRun(trial, measures)).toEqual([expected])
})

test('notes a withholder that no run catches', () => {
  const runs = [{ trial: 'withhold', measures: { outliersBelowZero: 0 } }]
  expect(checkTrials(configWith(), runs, settings)).toMatchObject([{ level: 'note', id: 'withholder-kept' }])
})

test('notes a lag within the longest delivery window of a topic that has traffic and P3', () => {
  const topics = {
    blocks: mildTopic,
    votes: { ...mildTopic, meshMessageDeliveriesWindow: '4s' },
    idle: { ...mildTopic, meshMessageDeliveriesWindow: '9s' },
    free: { ...withoutP3, meshMessageDeliveriesWindow: '9s' },
  }
  const config = configWith({ params: { topics }, rates: { blocks: 1, votes: 1, idle: 0, free: 1 } })
  expect(checkTrials(config, [], { ...settings, lag: 4001 })).toEqual([])
  expect(checkTrials(config, [], { ...settings, lag: 4000 })).toMatchObject([
    { level: 'note', id: 'short-lag', message: expect.stringContaining('window of 4 s') },
  ])
})

test.each([
  { purpose: 'let the meshes settle', changes: { topic: withoutP3 }, duration: 120_000, advice: '5m' },
  {
    purpose: 'show what happens after the pause',
    changes: { topic: withoutP3 },
    pause: 300_000,
    duration: 480_000,
    advice: '8m',
  },
  {
    purpose: 'test P3, which starts after 384 s',
    changes: { topic: { meshMessageDeliveriesWeight: 0 } },
    duration: 576_000,
    advice: '20m',
  },
  { purpose: 'test P3, which starts after 384 s', changes: {}, duration: 576_000, advice: '20m' },
  {
    purpose: 'test scores that decay every 100 s',
    changes: { params: { decayInterval: '100s' } },
    duration: 584_000,
    advice: '20m',
  },
])('a run needs $duration ms to $purpose', ({ purpose, changes, pause = 0, duration, advice }) => {
  const config = configWith(changes)
  expect(checkDuration(config, { duration, pause }).map(({ level }) => level)).not.toContain('incomplete')
  expect(chooseDuration([config], pause)).toBeGreaterThanOrEqual(duration)
  expect(checkDuration(config, { duration: duration - 1, pause })).toEqual([
    {
      level: 'incomplete',
      id: 'short-run',
      message: `The runs are too short to ${purpose}. Pass --duration ${advice}.`,
    },
  ])
})

test("notes a run whose first third doesn't cover P3's activation", () => {
  const duration = 3 * 384_000
  expect(checkDuration(configWith(), { duration, pause: 0 })).toEqual([])
  expect(checkDuration(configWith(), { duration: duration - 1, pause: 0 })).toMatchObject([
    { level: 'note', id: 'short-run', message: expect.stringContaining('after 384 s') },
  ])
})

test('the worst run has the lowest delivery, and then the most negative scores', () => {
  const runs = [
    { measures: { delivery: null, belowZero: 0.9 } },
    { measures: { delivery: 0.8, belowZero: 0.1 } },
    { measures: { delivery: 0.8, belowZero: 0.2 } },
    { measures: { delivery: 0.9, belowZero: 0.5 } },
  ]
  expect(worstRun(runs)).toBe(runs[2])
  expect(worstRun(runs.toReversed())).toBe(runs[2])
})
