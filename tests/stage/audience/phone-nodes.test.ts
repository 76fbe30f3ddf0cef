import { findScenario } from '@peerlab/engine'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { record } from '../../../recording/record.ts'
import { Recording } from '../../../recording/recording.ts'
import { buildNodeTimelines } from '../../../ui/demo/presented/node-timelines.ts'
import {
  invitedEntry,
  nodeActionsEntry,
  demoAssignmentEntry,
  slidePositionEntry,
  phoneDemoEntry,
  nodeTimelineEntry,
} from '../../../stage/protocol/messages.ts'
import { nodeForParticipant } from '../../../stage/protocol/node-for-participant.ts'
import { openRoom } from '../support/room.ts'

let room: Awaited<ReturnType<typeof openRoom>>

beforeAll(async () => (room = await openRoom()))
afterAll(() => room.close())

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

test("once invited, each phone can perform one of the offered actions per run, and the audience can't see which actions were requested", async () => {
  const presenter = await room.presenter()
  const other = await room.window()
  const phone = room.phone()
  const moments = [{ time: 0, label: 'up', tone: 'a', to: [] }]
  const demo = { slide: 3, size: 10, acts: { crash: 'crash' } }
  presenter.send(slidePositionEntry, { slide: 3, clicks: 0 })
  presenter.send(nodeTimelineEntry(0), moments)
  presenter.send(phoneDemoEntry, demo)
  await other.until((cast) => cast?.size === 10, demoAssignmentEntry)
  expect((await phone.me()).node).toEqual({ number: 0, moments, acts: demo.acts })
  expect(await phone.send({ act: 'crash' })).toMatchObject({ status: 409 })
  presenter.send(invitedEntry, 3)
  await other.until((slide) => slide === 3, invitedEntry)
  expect(await phone.send({ act: 'reveal' })).toMatchObject({ status: 409 })
  expect(await phone.send({ act: 'crash' })).toMatchObject({ status: 200 })
  expect(await phone.send({ act: 'crash' })).toMatchObject({ status: 409 })
  expect(await presenter.until((acts) => acts !== undefined, nodeActionsEntry)).toEqual([
    { id: 1, node: 0, action: 'crash' },
  ])
  presenter.send(phoneDemoEntry, demo)
  await other.until(({ version }) => version === 2, demoAssignmentEntry)
  expect(await phone.send({ act: 'crash' })).toMatchObject({ status: 200 })
  expect([...other.state.keys(), ...(await room.window()).state.keys()].filter((name) => name.startsWith('.'))).toEqual(
    [],
  )
})
