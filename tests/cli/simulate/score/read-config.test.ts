import { expect, test } from 'vitest'
import { configWith } from './configs.ts'
import { exampleConfig } from '../../../../cli/simulate/score/example.ts'
import { parseConfig } from '../../../../cli/simulate/score/read-config.ts'
import { expectMessages } from '../../../support/transcript.ts'

test.each(['24s', 'fades in 24s', { secs: 24, nanos: 0 }])('reads the fade time %j as a decay factor', (time) => {
  expect(configWith({ params: { behaviourPenaltyDecay: time } }).scoring.behaviourPenaltyDecay).toBeCloseTo(0.1, 9)
})

test("reads serde's durations", () => {
  expect(configWith({ router: { heartbeat_interval: { secs: 1, nanos: 5e8 } } }).router.heartbeatInterval).toBe(1500)
})

test('a count repeats a topic and its rate', () => {
  const { rates, scoring } = configWith({ topic: { count: 2 }, rates: { blocks: 3, votes: 1 } })
  expect(rates).toEqual({ blocks_0: 3, blocks_1: 3, votes: 1 })
  expect(Object.keys(scoring.topics)).toEqual(['blocks_0', 'blocks_1'])
})

test('an invalid field is quoted as it was written, with what is allowed', () => {
  const valid = { library: 'js', rates: { a: 1 }, scoreThresholds: {}, scoreParams: {} }
  return expectMessages(import.meta.dirname, 'config-errors.txt', (fields) => {
    const { notes } = parseConfig(JSON.stringify({ ...valid, ...JSON.parse(`{${fields}}`) }))
    return notes.map(({ id, message }) => `Note (${id}): ${message}`)
  })
})

test('a repeated field is a syntax error, with its line', () => {
  const repeated = exampleConfig.replace('"decayInterval": "2s",', '$& $&')
  expect(() => parseConfig(repeated)).toThrow('Invalid JSON near line 17, column 28.')
})
