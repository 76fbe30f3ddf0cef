import { readLink, toLink, type Address, type Host, type RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { DebugSession } from '../../recording/debugger/debug-session.ts'
import { captureLog } from '../../recording/debugger/replay.ts'
import type { LoadedLab } from '../../recording/loaded-lab.ts'
import { loadedLab } from '../support/loaded-lab.ts'
import { recordPicture } from '../../recording/record-picture.ts'
import { opensDebugger } from '../../ui/debugger/opens-debugger.ts'

/** Greets its neighbors when it starts, and remembers who greeted it. */
class Greeter {
  readonly host: Host
  readonly senders = new Set<Address>()
  count = 0

  constructor(host: Host) {
    this.host = host
  }

  onStart(): void {
    this.host.setTimer('later', 5000)
    for (const peer of Array.from(this.host.neighbors)) this.host.send(peer, { type: 'hi' })
  }

  onCommand(): void {}

  onTimer(): void {}

  onMessage(from: Address): void {
    this.senders.add(from)
    this.host.storage.set('count', ++this.count)
    captureLog(`greeted by ${from}`)
  }
}

class Thrower extends Greeter {
  override onMessage(): void {
    this.count++
    throw new TypeError('oops')
  }
}

const spec: RunSpec = { scenario: 'gossip', seed: 1, parameters: { size: 6, degree: 2 }, lab: '03-gossip' }
const noop = (): void => undefined
const load = (Class: typeof Greeter): LoadedLab => loadedLab({ Class }, 'Class', '')
const open = (Class = Greeter, run = spec): DebugSession =>
  new DebugSession(run, load(Class), async () => load(Class), noop)

describe('a debug session', () => {
  test('a debug session shows what a handler changed and printed, and displays addresses as node names', async () => {
    const session = open()
    const index = session.stepsOf(1).findIndex(({ title }) => title.startsWith('hi from'))
    const { state, logs, cause } = await session.detailOf(1, index, noop)
    const sender = `node ${cause!.node}`
    expect(session.stepsOf(1)[index]!.title).toBe(`hi from ${sender}`)
    expect(logs).toEqual([`greeted by ${sender}`])
    expect(state.fields).toMatchObject([
      { label: 'senders', change: 'changed', children: [{ text: sender, change: 'added' }] },
      { label: 'count', change: 'changed', before: '0', text: '1' },
    ])
    expect(state.storage).toMatchObject([{ label: 'count', change: 'added' }])
    expect(state.timers).toEqual([{ id: expect.any(String), label: 'later', text: 'due at 5000 ms' }])
  })

  test('links each sent message to the event that delivers it', async () => {
    const session = open()
    const { actions } = await session.detailOf(1, 0, noop)
    const { delivery, text } = actions.at(-1)!
    expect(text).toBe(`send to node ${delivery!.node}`)
    expect(session.stepsOf(delivery!.node).find(({ event }) => event === delivery!.event)!.title).toBe('hi from node 1')
  })

  test('a node keeps only its persistent storage after a crash', async () => {
    const session = open(Greeter, { ...spec, actions: [{ time: 2000, input: { action: 'crash', with: { node: 1 } } }] })
    const { isDown, state } = await session.detailOf(1, session.stepsOf(1).length - 1, noop)
    expect(isDown).toBe(true)
    expect([...state.fields, ...state.timers].map(({ change }) => change)).toEqual(['removed', 'removed', 'removed'])
    expect(state.storage.map(({ label, change }) => [label, change])).toEqual([['count', undefined]])
  })

  test("a debug session opens at the handler that threw, and shows the node's state after the error", async () => {
    const session = open(Thrower)
    const { node, time } = session.findStart({})!
    const { error, state } = await session.detailOf(node, session.stepsOf(node).length - 1, noop)
    expect(error).toContain('TypeError: oops')
    expect(state.fields.at(-1)).toMatchObject({ label: 'count', text: '1' })
    expect(recordPicture({ spec, calls: [], maxEvents: 1000 }, load(Thrower)).recording.end).toBe(time)
  })
})

describe('a failure link', () => {
  test('a failure link preserves its message and position', () => {
    const notes = { playhead: 12.5, node: 3, event: 40, failure: 'node 3 sent "a+b"; 100% & more.' }
    expect(readLink(toLink(spec, notes))).toMatchObject(notes)
  })

  test.each([
    ['peerlab:gossip?seed=1;lab=03-gossip;at=12', true],
    ['peerlab:gossip?seed=1;lab=03-gossip;failed-check=wrong', true],
    ['peerlab:gossip?seed=1;lab=03-gossip;at=12;fingerprint=ab', false],
    ['peerlab:gossip?seed=1;at=12', false],
  ])('opensDebugger() for the link %s returns %s', (link, expected) => {
    expect(opensDebugger(readLink(link))).toBe(expected)
  })
})
