import { expect, test } from 'vitest'
import { readSpec, readUntil } from '../../../../cli/simulate/run/read-spec.ts'

test.each([
  { what: 'gossip', seed: '7', set: ['fanout=2', 'style = push-pull'] },
  { what: 'peerlab:gossip?seed=7;fanout=2;style=push-pull' },
  { what: 'peerlab:gossip?seed=7;fanout=2;style=push-pull;lab=03-gossip' },
])('--lab is added to the run %j', (request) => {
  expect(readSpec({ ...request, extraArgs: [], lab: '03-gossip' })).toMatchObject({
    scenario: 'gossip',
    seed: 7,
    parameters: { fanout: 2, style: 'push-pull' },
    lab: '03-gossip',
  })
})

test('--until is optional, and accepts a non-negative integer or decimal', () => {
  expect(['0', '12.5', undefined].map(readUntil)).toEqual([0, 12.5, undefined])
})
