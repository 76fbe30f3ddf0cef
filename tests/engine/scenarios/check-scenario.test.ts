import { findScenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { checkScenario } from '../../../engine/scenarios/check-scenario.ts'

test.each([
  ['overview', 'gossip: watched is "overview", not an array.'],
  [['whole'], 'gossip: watched contains "whole".'],
  [[0, -1], 'gossip: watched contains -1.'],
  [[1.5], 'gossip: watched contains 1.5.'],
])('rejects a scenario with watched: %j and names the value', (watched, message) => {
  expect(() => checkScenario({ ...findScenario('gossip'), watched })).toThrow(message)
})
