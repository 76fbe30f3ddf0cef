import { findScenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { record } from '../../../recording/record.ts'
import { Recording } from '../../../recording/recording.ts'
import { buildNodeTimelines } from '../../../ui/demo/presented/node-timelines.ts'
import { nodeForParticipant } from '../../../stage/protocol/node-for-participant.ts'

test('assigns every phone a different node until there are more phones than nodes', () => {
  for (const size of [1, 2, 3, 4, 24, 60, 100, 399, 1000]) {
    const nodes = Array.from({ length: size }, (_, i) => nodeForParticipant(i + 1, size))
    expect(new Set(nodes).size).toBe(size)
    expect(Math.min(...nodes)).toBe(0)
    expect(Math.max(...nodes)).toBe(size - 1)
    expect(nodeForParticipant(size + 1, size)).toBe(nodes[0])
  }
})

test('each node’s timeline matches the recorded states and identifies the sender of the message', () => {
  const gossip = findScenario('gossip')
  const data = record({
    scenario: 'gossip',
    seed: 7,
    actions: [{ time: 90, input: { action: 'crash', with: { node: 5 } } }],
  })
  const recording = new Recording(data)
  const timelines = buildNodeTimelines(
    recording,
    gossip,
    Array.from({ length: data.size }, (_, node) => node),
  )
  for (const time of [0, 60, 90, 120, data.end]) {
    const shown = Array.from(recording.statesAt(time), (state) => gossip.states[state]!.label)
    const timelineLabels = shown.map((_, node) => timelines[node]!.findLast((event) => event.time <= time)!.label)
    expect(timelineLabels).toEqual(shown)
  }
  const deliveries = Object.values(timelines).flatMap((moments) => moments.filter(({ label }) => label === 'received'))
  expect(deliveries.length).toBeGreaterThan(40)
  for (const { from } of deliveries)
    expect(['received', 'publisher', 'crashed']).toContain(timelines[from!]!.at(-1)!.label)
})
