import { findScenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { scenarioIn } from '../../../compiler/scenarios/scenario-in.ts'

const gossip = findScenario('gossip')
const hello = findScenario('hello')
const helpers = { size: 7, none: null, make: () => 1, half: { create: () => 1 }, otherHalf: { parameters: {} } }

test('returns the default export, or else the only export that looks like a scenario', () => {
  expect(scenarioIn({ hello, default: gossip })).toBe(gossip)
  expect(scenarioIn({ ...helpers, hello })).toBe(hello)
})

test('if a module exports both a trace and a scenario, scenarioIn() returns a scenario that replays the trace', () => {
  const noted = { peers: ['a', 'b', 'c'], messages: ['m'], events: [] }
  expect(scenarioIn({ default: gossip, noted })).toMatchObject({ id: 'replay', parameters: { size: { default: 3 } } })
})

test.each([
  ['no scenario', helpers, 'exports no scenario'],
  ['two scenarios', { gossip, hello }, /exports 2 scenarios \(gossip, hello\)\. .* export default gossip$/],
  ['a default export that is not a scenario', { gossip, default: 7 }, 'not a scenario'],
  ['an invalid scenario', { own: { ...gossip, id: 'Two Words' } }, 'invalid scenario id'],
])('rejects a module with %s', (_, exports, reason) => {
  expect(() => scenarioIn(exports)).toThrow(reason)
})
