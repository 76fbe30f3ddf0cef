import { findScenario } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { ref, shallowRef } from 'vue'
import { markerOf } from '../../../../ui/room/phone-marker.ts'
import { buildNodeTimelines } from '../../../../ui/demo/presented/node-timelines.ts'
import { strings } from '../../../../slides/theme/strings.ts'
import {
  forgeAction,
  invitedEntry,
  nodeActionsEntry,
  seatsEntry,
  phoneDemoEntry,
  nodeTimelineEntry,
  type Seat,
  type PhoneDemo,
} from '../../../../stage/protocol/messages.ts'
import { nodeForParticipant } from '../../../../stage/protocol/node-for-participant.ts'
import { mountComposable, settle } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'
import { mockSlide, mockViews } from '../../support/host.ts'

const hello = findScenario('hello')
const scenario = {
  ...hello,
  actions: { publish: { label: 'publish it' }, crash: { label: 'crash it' }, restart: { label: 'restart it' } },
  presentation: { click: 'publish', doubleClick: 'crash' },
}

type Change = readonly [time: number, node: number, state: number]
type Packet = readonly [from: number, to: number, sent?: number, arrival?: number]

function runOf(size: number, changes: readonly Change[] = [], packets: readonly Packet[] = []) {
  const columns = (rows: readonly (Change | Packet)[], ...names: string[]) =>
    Object.fromEntries(names.map((name, i) => [name, rows.map((row) => row[i] ?? 1)]))
  return {
    data: {
      size,
      links: [0, 7, 1, 4],
      changes: columns(changes, 'time', 'node', 'state'),
      packets: columns(packets, 'from', 'to', 'sent', 'arrival'),
    },
  }
}

const seat = (name = '', row = 0, isHere = true): Seat => ({ name, row, isHere })

/** In a run with 10 nodes, phones are assigned nodes 0, 7, 4, 1, and so on. */
async function open(seats: readonly Seat[] | null, run: object | null = runOf(10), earlier: readonly object[] = []) {
  const { room, takeSent, tell } = await joinRoom()
  await tell(seatsEntry, seats)
  await tell(invitedEntry, 4)
  const acts = [...earlier]
  if (acts.length > 0) await tell(nodeActionsEntry, [...acts])
  mockSlide({ slideNumber: ref(4) })
  mockViews([{ id: 'network', showsTags: true }])
  const { usePhoneNodes } = await import('../../../../ui/demo/presented/use-phone-nodes.ts')
  const done: unknown[] = []
  const player = {
    ...{ recording: shallowRef(run ?? undefined), scenario: shallowRef<object>(scenario) },
    ...{ isCurrent: ref(true), isPlaying: ref(false), spec: ref({}), problem: ref<string>() },
    stop: () => done.push('stop'),
    perform: (action: string, values: object) => done.push({ action, ...values }),
  }
  const isActive = ref(true)
  const cast = mountComposable(() =>
    usePhoneNodes(
      player,
      isActive,
      () => done.push('touch'),
      () => ({}),
    ),
  ).result
  return {
    ...{ cast, player, isActive, done, tell },
    stories: () => room.get(phoneDemoEntry) as PhoneDemo,
    takeEntryNames: async () => (await takeSent()).map(({ entry: [name] }) => name),
    /** Requests actions from phones, and returns the calls that the window makes in response. */
    async requestActions(...requested: (readonly [action: string, node: number])[]): Promise<unknown[]> {
      for (const [action, node] of requested) acts.push({ id: acts.length + 1, action, node })
      await tell(nodeActionsEntry, [...acts])
      return done.splice(0)
    },
  }
}

test("a timeline is published for each connected phone's node, and is republished only when it changes", async () => {
  const { player, stories, takeEntryNames, tell } = await open([seat(), seat('', 0, false), seat()])
  expect(await takeEntryNames()).toEqual([nodeTimelineEntry(0), nodeTimelineEntry(4), phoneDemoEntry])
  expect(stories()).toStrictEqual({
    ...{ slide: 4, size: 10, showsTags: true },
    acts: { publish: 'publish it', crash: 'crash it', restart: 'restart it' },
  })
  player.recording.value = runOf(10, [[5, 7, 1]])
  expect(await takeEntryNames()).toEqual([])
  player.recording.value = runOf(10, [[5, 4, 1]])
  expect(await takeEntryNames()).toEqual([nodeTimelineEntry(4), phoneDemoEntry])
  // Simulate the publishing window closing.
  await tell(phoneDemoEntry, null)
  expect(await takeEntryNames()).toEqual([phoneDemoEntry])
})

test('publishes nothing if there are no phones, the run is missing or outdated, or the slide is hidden', async () => {
  expect(await (await open(null)).takeEntryNames()).toEqual([])
  expect(await (await open([seat()], null)).takeEntryNames()).toEqual([])
  const { player, isActive, takeEntryNames } = await open([seat()])
  await takeEntryNames()
  for (const [i, condition] of [player.isCurrent, isActive].entries()) {
    condition.value = false
    player.recording.value = runOf(10, [[5 + i, 0, 1]])
    expect(await takeEntryNames()).toEqual([])
    condition.value = true
    expect(await takeEntryNames()).toEqual([nodeTimelineEntry(0), phoneDemoEntry])
  }
})

test('during playback, the only actions available to phones are crash and restart, and unsupported actions are never offered', async () => {
  const { player, stories, requestActions } = await open([seat()])
  player.isPlaying.value = true
  await settle()
  expect(Object.keys(stories().acts)).toEqual(['crash', 'restart'])
  expect(await requestActions(['publish', 1], ['crash', 2])).toEqual(['touch', { action: 'crash', node: 2 }])
  player.scenario.value = { ...scenario, actions: { publish: { label: 'go' } } }
  player.isPlaying.value = false
  await settle()
  expect(stories().acts).toStrictEqual({ publish: 'go' })
})

test('performs each requested action once, and ignores requests from before the slide opened', async () => {
  const earlier = [1, 2, 3].map((id) => ({ id, action: 'crash', node: 9 }))
  const { requestActions, tell, done } = await open([seat()], runOf(10), earlier)
  expect(await requestActions(['publish', 1])).toEqual(['touch', { action: 'publish', node: 1 }])
  expect(await requestActions()).toEqual([])
  await tell(nodeActionsEntry, null)
  expect(done).toEqual([])
})

test('a phone is told of the new run even if its action changed no timeline, so that it can act again', async () => {
  const { player, requestActions, takeEntryNames } = await open([seat()])
  await takeEntryNames()
  await requestActions([forgeAction, 0])
  player.recording.value = runOf(10)
  expect(await takeEntryNames()).toEqual([phoneDemoEntry])
})

test('after an action that the scenario refused, the next one starts from the run on screen', async () => {
  const { player, requestActions } = await open([seat()])
  player.problem.value = "Node 0 is the server, so it can't publish."
  expect(await requestActions(['crash', 1])).toEqual(['touch', 'stop', { action: 'crash', node: 1 }])
})

test('until the audience is invited, its actions are ignored and its nodes have no labels', async () => {
  const { cast, tell, requestActions } = await open([seat('Ada')])
  await tell(invitedEntry, null)
  expect(await requestActions(['crash', 0])).toEqual([])
  expect(cast.tags.value).toBeUndefined()
})

test('only the window that published the timelines performs actions, and only while its slide is active', async () => {
  const { isActive, stories, tell, requestActions } = await open([seat()])
  isActive.value = false
  expect(await requestActions(['crash', 1])).toEqual([])
  isActive.value = true
  expect(await requestActions()).toEqual([])
  await tell(phoneDemoEntry, { ...stories() })
  expect(await requestActions(['crash', 1])).toEqual([])
  expect(await (await open([seat()], null)).requestActions(['crash', 1])).toEqual([])
})

test("an attacker sends forged messages to the first five nodes that the attacker's node has contacted", async () => {
  const packets: Packet[] = [[1, 9], ...[2, 2, 3, 4, 5, 6, 8].map((to) => [7, to] as const)]
  const { cast, stories, requestActions } = await open([seat(), seat()], runOf(10, [], packets))
  cast.attacker.value = 2
  await settle()
  expect(stories().attacker).toEqual({ phone: 2, acts: { [forgeAction]: strings.room.forge } })
  const forged = [2, 3, 4, 5, 6].map((to) => ({ action: 'inject', from: 7, to, message: { type: 'forged' } }))
  expect(await requestActions([forgeAction, 7])).toEqual(['touch', ...forged])
})

test('an attacker whose node never sends anything forges messages to its neighbors', async () => {
  const { requestActions } = await open([seat(), seat()])
  expect(await requestActions([forgeAction, 7])).toEqual([
    'touch',
    { action: 'inject', from: 7, to: 0, message: { type: 'forged' } },
  ])
})

test('crashing a seating row crashes the node of each connected phone in that row exactly once', async () => {
  const { cast, done } = await open([seat('', 2), seat('', 2, false), seat('', 1), seat('', 2), seat('', 2)], runOf(3))
  cast.crashRow(2)
  expect(done).toEqual([1, 5].map((phone) => ({ action: 'crash', node: nodeForParticipant(phone, 3) })))
})

test("a node is labeled with its phone's marker and name, and a node shared by several phones gets one combined label", async () => {
  const { cast, player } = await open(
    [seat('Ada'), seat(), seat('gone', 0, false), seat('Bartholomew Roberts')],
    runOf(3),
  )
  expect([...cast.tags.value]).toEqual([
    [0, 'A Ada, D Bartholomew…'],
    [2, 'B'],
  ])
  player.recording.value = undefined
  expect(cast.tags.value.size).toBe(0)
})

test.each([
  [30, 30, 30],
  [31, 31, 3],
  [80, 80, 3],
  [81, 3, 3],
])(
  'with %i phones, %i get a marker and %i get a name, including those that acted most recently',
  async (phones, markers, named) => {
    const { cast, requestActions } = await open(Array<Seat>(phones).fill(seat('Ada')), runOf(100))
    await requestActions(...[1, 2, 3, 4, 5].map((phone) => ['crash', nodeForParticipant(phone, 100)] as const))
    const withName = [...cast.tags.value].flatMap(([node, text]) => (text.endsWith(' Ada') ? [node] : []))
    expect(cast.tags.value.size).toEqual(markers)
    expect(withName).toHaveLength(named)
    expect(withName).toContain(nodeForParticipant(5, 100))
  },
)

test('400 phones get distinct markers of one or two letters', () => {
  const markers = Array.from({ length: 400 }, (_, i) => markerOf(i + 1))
  expect(new Set(markers.filter((marker) => /^[A-Z]{1,2}$/.test(marker))).size).toBe(400)
})

const timelineOf = (changes: readonly Change[], packets: readonly Packet[] = []) =>
  buildNodeTimelines(runOf(20, changes, packets) as never, hello, [1])[1]!

test('a timeline records which sender caused each state change and which nodes were contacted next', () => {
  const changes: Change[] = [
    [10, 1, 2],
    [10, 1, 1],
    [15, 2, 1],
    [20, 1, 3],
  ]
  const incoming: Packet[] = [
    [9, 1, 0, 0],
    [4, 1, 0, 9],
    [5, 1, 0, 10],
    [6, 1, 0, 10],
  ]
  const outgoing: Packet[] = [
    [1, 2, 9],
    [1, 3, 10],
    [1, 3, 12],
    [1, 4, 19],
  ]
  const state = (number: number) => ({ label: hello.states[number]!.label, tone: hello.states[number]!.tone })
  expect(timelineOf(changes, [...incoming, ...outgoing])).toEqual([
    { time: 0, ...state(0), to: [2] },
    { time: 10, ...state(1), from: 5, to: [3, 4] },
    { time: 20, ...state(3), to: [] },
  ])
})

test('a timeline has at most 60 events, and each event has at most 6 recipients', () => {
  const many = Array.from({ length: 70 }, (_, i) => i + 2)
  const timeline = timelineOf(
    many.map((time) => [time, 1, time % 2]),
    many.map((to) => [1, to]),
  )
  expect(timeline).toHaveLength(60)
  expect(timeline[0]!.to).toEqual(many.slice(0, 6))
})

test('a long timeline starts at the latest action, so that a phone sees its own crash', () => {
  const changes = Array.from({ length: 200 }, (_, i): Change => [i + 1, 1, i % 2])
  const timeline = buildNodeTimelines(runOf(20, changes) as never, hello, [1], 100)[1]!
  expect([timeline[0]!.time, timeline.at(-1)!.time]).toEqual([100, 159])
})
