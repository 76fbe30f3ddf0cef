import { findScenario } from '@peerlab/engine'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { record } from '../../recording/record.ts'
import { Recording } from '../../recording/recording.ts'
import { storiesOf } from '../../slides/theme/stage-client/stories.ts'
import { actsEntry, castEntry, placeEntry, storiesEntry, storyEntry } from '../../stage/messages.ts'
import { nodeOf } from '../../stage/node-of.ts'
import { openRoom } from './support/room.ts'

let room: Awaited<ReturnType<typeof openRoom>>

beforeAll(async () => (room = await openRoom()))
afterAll(() => room.close())

test('up to the size of the network each phone is a node of its own', () => {
  for (const size of [1, 2, 3, 4, 24, 60, 100, 399, 1000]) {
    const nodes = Array.from({ length: size }, (_, i) => nodeOf(i + 1, size))
    expect(new Set(nodes).size).toBe(size)
    expect(Math.min(...nodes)).toBe(0)
    expect(Math.max(...nodes)).toBe(size - 1)
    expect(nodeOf(size + 1, size)).toBe(nodes[0])
  }
})

test('a story says what the run shows: the node’s state at every moment, and who told it', () => {
  const gossip = findScenario('gossip')
  const data = record({
    scenario: 'gossip',
    seed: 7,
    actions: [{ time: 90, input: { action: 'crash', with: { node: 5 } } }],
  })
  const recording = new Recording(data)
  const stories = storiesOf(
    recording,
    gossip,
    Array.from({ length: data.size }, (_, node) => node),
  )
  for (const time of [0, 60, 90, 120, data.end]) {
    const shown = Array.from(recording.statesAt(time), (state) => gossip.states[state]!.label)
    const told = shown.map((_, node) => stories[node]!.findLast((moment) => moment.time <= time)!.label)
    expect(told).toEqual(shown)
  }
  const heard = Object.values(stories).flatMap((moments) => moments.filter(({ label }) => label === 'has it'))
  expect(heard.length).toBeGreaterThan(40)
  for (const { from } of heard) expect(['has it', 'published it', 'crashed']).toContain(stories[from!]!.at(-1)!.label)
})

test('a phone does to its node what the leader offers, once for each run; nobody else hears of it', async () => {
  const [leader, other, phone] = [await room.leader(), await room.window(), room.phone()]
  const moments = [{ time: 0, label: 'up', tone: 'a', to: [] }]
  const stories = { slide: 3, size: 10, acts: { crash: 'crash' } }
  leader.say(placeEntry, { slide: 3, clicks: 0 })
  leader.say(storyEntry(0), moments)
  leader.say(storiesEntry, stories)
  await other.until((cast) => cast?.size === 10, castEntry)
  expect((await phone.me()).node).toEqual({ number: 0, moments, acts: stories.acts })
  expect(await phone.say({ act: 'reveal' })).toMatchObject({ status: 409 })
  expect(await phone.say({ act: 'crash' })).toMatchObject({ status: 200 })
  expect(await phone.say({ act: 'crash' })).toMatchObject({ status: 409 })
  expect(await leader.until((acts) => acts !== undefined, actsEntry)).toEqual([{ id: 1, node: 0, action: 'crash' }])
  leader.say(storiesEntry, stories)
  await other.until(({ version }) => version === 2, castEntry)
  expect(await phone.say({ act: 'crash' })).toMatchObject({ status: 200 })
  expect([...other.known.keys(), ...(await room.window()).known.keys()].filter((name) => name.startsWith('.'))).toEqual(
    [],
  )
})
