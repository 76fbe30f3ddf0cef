import { deriveStream, type Address, type Host, type Message } from '@peerlab/engine'
import { drawKeyPair, sign } from '../../../engine/lab.ts'
import { describe, expect, test } from 'vitest'
import {
  checkpointBytes,
  chooseLog,
  ViewChanges,
  type LogEntry,
  type Votings,
} from '../../../engine/layers/view-changes.ts'

const size = { faults: 1, quorum: 3 }
const replicas = [0, 1, 2, 3] as Address[]
const keys = replicas.map((replica) => drawKeyPair(deriveStream(replica, 'keys')))

const entry = (request: string, view = 0, sequence = 1): LogEntry => ({ view, sequence, request })
const accepted = (...entries: LogEntry[]): Votings => ({ accepted: entries, prepared: [] })
const prepared = (...entries: LogEntry[]): Votings => ({ accepted: entries, prepared: entries })
const none = accepted()

describe('chooseLog', () => {
  const a = entry('a')
  const b = entry('b')
  const laterB = entry('b', 1)
  const second = entry('c', 0, 2)
  const checkpoint = { sequence: 1, digest: '', signatures: [] }

  test.each<[string, Votings[], string[] | undefined]>([
    ['waits for a quorum', [none, none], undefined],
    ['drops a request that no replica prepared', [accepted(a), accepted(a), none], []],
    [
      'keeps prepared requests that f + 1 replicas accepted',
      [prepared(a, second), accepted(a, second), none],
      ['a', 'c'],
    ],
    ['waits if only f replicas accepted a prepared request', [prepared(a), accepted(b), none], undefined],
    ['drops such a request once a quorum prepared nothing', [prepared(a), none, none, none], []],
    ['prefers the later view', [prepared(a), prepared(a, laterB), accepted(laterB)], ['b']],
    ['waits if two requests conflict in one view', [prepared(a), prepared(a), prepared(b)], undefined],
    ['ignores support from an earlier view', [prepared(laterB), accepted(b), none], undefined],
    ['ignores support for another position', [prepared(a), accepted(entry('a', 0, 2)), none], undefined],
    ['starts after the latest checkpoint', [prepared(a, second), { ...prepared(second), checkpoint }, none], ['c']],
  ])('%s', (_, statements, log) => {
    expect(chooseLog(statements, size)).toEqual(log)
    expect(chooseLog(statements.toReversed(), size)).toEqual(log)
  })
})

type Sent = Message & { readonly to: number; readonly statement?: object }

function startReplica(address: number, votes = none, storage = new Map<string, unknown>()) {
  const sent: Sent[] = []
  const logs: (readonly string[])[] = []
  const host = { address, storage, send: (to: number, message: Message) => sent.push({ ...message, to }), report() {} }
  const views = new ViewChanges(host as unknown as Host, {
    ...size,
    replicas,
    publicKeys: keys.map(({ publicKey }) => publicKey),
    secretKey: keys[address]!.secretKey,
    votings: () => votes,
    onNewView: (log) => void logs.push(log),
  })
  views.onStart()
  const receive = (from: number, type: string, fields: object) => views.onMessage(from as Address, { type, ...fields })
  const hearSuspicions = (...peers: number[]) => peers.forEach((peer) => receive(peer, 'suspect', { view: 0 }))
  return { views, sent, logs, storage, receive, hearSuspicions }
}

/** Returns what a replica signs for replica 1, the leader of view 1. */
function statementOf(address: number, votes = none): object {
  const { hearSuspicions, sent } = startReplica(address, votes)
  hearSuspicions(1, address === 0 ? 2 : 0)
  return sent.at(-1)!.statement!
}

describe('ViewChanges', () => {
  const [first, second, third] = [0, 2, 3].map((address) => statementOf(address, prepared(entry('a'))))

  test("one replica can't force a view change, even by repeating itself or with an outsider's help", () => {
    const { hearSuspicions, sent } = startReplica(3)
    hearSuspicions(2, 2, 9)
    expect(sent).toEqual([])
  })

  test('a replica joins f + 1 suspicions, and then sends its votes to the next leader', () => {
    const { hearSuspicions, sent } = startReplica(3)
    hearSuspicions(1, 2)
    expect(sent.map(({ type, to }) => `${type} ${to}`)).toEqual([
      'suspect 0',
      'suspect 1',
      'suspect 2',
      'view-change 1',
    ])
  })

  test('a replica that restarts during a view change stays out of the old view', () => {
    const { hearSuspicions, storage } = startReplica(3)
    hearSuspicions(1, 2)
    expect(startReplica(3, none, storage).views).toMatchObject({ view: 1, isActive: false })
  })

  test('the next leader starts the view once, when it has a quorum of valid statements', () => {
    const { hearSuspicions, receive, logs, sent } = startReplica(1)
    receive(0, 'view-change', { statement: first })
    hearSuspicions(2, 3)
    receive(2, 'view-change', { statement: { ...second, prepared: [] } })
    expect(logs).toEqual([])
    receive(3, 'view-change', { statement: third })
    expect(logs).toEqual([['a']])
    receive(2, 'view-change', { statement: second })
    expect(sent.filter(({ type }) => type === 'new-view').map(({ to }) => to)).toEqual([0, 2, 3])
  })

  test('a replica enters a new view once, and passes the proof to a peer that missed it', () => {
    const { receive, logs, sent } = startReplica(3)
    for (const peer of [1, 2]) receive(peer, 'new-view', { view: 1, statements: [first, second, third] })
    expect(logs).toEqual([['a']])
    receive(2, 'suspect', { view: 1 })
    receive(0, 'suspect', { view: 0 })
    expect(sent).toMatchObject([{ type: 'new-view', to: 0 }])
  })

  test.each([
    ['too few statements', 1, [first, second]],
    ['a repeated signer', 1, [first, second, second]],
    ['an altered statement', 1, [first, second, { ...third, prepared: [] }]],
    ['statements for another view', 2, [first, second, third]],
  ])('rejects a new view with %s', (_, view, statements) => {
    const { receive, views } = startReplica(3)
    receive(1, 'new-view', { view, statements })
    expect(views.view).toBe(0)
  })

  test.each([
    ['a quorum', [0, 1, 2], 'digest', 1],
    ['one replica twice', [0, 1, 1], 'digest', 0],
    ['a quorum for another digest', [0, 1, 2], 'other', 0],
  ])('a checkpoint needs a quorum of valid signatures: signed by %s', (_, signers, digest, view) => {
    const bytes = checkpointBytes({ sequence: 5, digest })
    const signatures = signers.map((replica) => ({ replica, signature: sign(bytes, keys[replica]!.secretKey) }))
    const statement = statementOf(3, { ...none, checkpoint: { sequence: 5, digest: 'digest', signatures } })
    const { receive, views } = startReplica(2)
    receive(1, 'new-view', { view: 1, statements: [first, second, statement] })
    expect(views.view).toBe(view)
  })
})
