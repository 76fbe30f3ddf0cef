import { ChainRules, genesisId, genesisOf, NetworkView, slotMs } from '@peerlab/engine/protocols'
import { afterEach, expect, test, vi } from 'vitest'
import { builtInProgram, NodeStore } from '../../../network/node/live-node.ts'
import { expirySlots, Outbox } from '../../../network/node/outbox.ts'
import { decodeMessage, encodeMessage } from '../../../network/wire/codec.ts'
import { advanceSeconds, startClient, useVirtualTime } from '../../cli/support/network.ts'

const secretKey = '01'.repeat(32)
const genesis = genesisOf('test', [secretKey], [secretKey, secretKey])
const rules = new ChainRules({ now: Infinity }, { genesis, clockOffset: 0 })
const postOf = (text: string, slot: number, account = 0) =>
  new ChainRules({ now: slot * slotMs }, { genesis, clockOffset: 0 }).signPost(text, { account, secretKey })

afterEach(() => vi.restoreAllMocks())

/** Joins a switch that the test plays, with a node that echoes its peers' messages. */
async function join(options = {}) {
  useVirtualTime()
  const peersOf = vi.spyOn(NetworkView.prototype, 'peersOf').mockReturnValue([6, 7])
  const sent = []
  const commands = []
  let handler
  const dial = (next) => {
    handler = next
    return { send: (bytes) => sent.push(decodeMessage(bytes)), backlogBytes: () => 0, close() {} }
  }
  const program = builtInProgram((host) => ({
    onCommand: ({ text }) => void commands.push(`${text} at ${host.now}`),
    onMessage: (from, message) => void (from === 6 && host.send(from, message)),
  }))
  const node = startClient(dial, 'Ada', { program, ...options })
  async function receive(frame: object): Promise<void> {
    handler.onFrame(encodeMessage(frame))
    await advanceSeconds(0)
  }
  async function welcome(changes = {}): Promise<void> {
    await receive({ type: 'challenge', nonce: new Uint8Array(32) })
    await receive({
      type: 'welcome',
      address: 5,
      time: Date.now(),
      bootnodes: [6],
      genesis,
      account: 0,
      secretKey,
      ...changes,
    })
  }
  async function tick(count = 1): Promise<void> {
    for (let i = 0; i < count; i++) {
      await advanceSeconds(1)
      await receive({ type: 'tick', time: 0 })
    }
  }
  async function disconnect(): Promise<void> {
    handler.onClose()
    await advanceSeconds(2)
  }
  const echo = (message: object) => receive({ type: 'packet', peer: 6, message })
  /** Makes the node announce a chain with these slots and posts. */
  async function adopt(...blocks: [slot: number, ...posts: object[]][]): Promise<void> {
    let head = rules.genesisId
    for (const [i, [slot, ...posts]] of blocks.entries()) {
      const payload = rules.signBlock({ parent: head, height: i + 1, slot, posts }, secretKey)
      head = rules.idOf(payload)
      await echo({ type: 'gossip/rumor', payload })
    }
    await echo({ type: 'sync/status', genesis: rules.genesisId, head, height: blocks.length })
    await receive({ type: 'tick', time: blocks.at(-1)[0] * slotMs })
  }
  await welcome()
  return { node, peersOf, sent, commands, receive, welcome, tick, disconnect, echo, adopt }
}

test('waits a slot before its first post and more than a slot between posts, and holds them without a peer', async () => {
  const { node, commands, tick, peersOf } = await join()
  for (const text of 'abc') node.client.post(text)
  await tick(5)
  peersOf.mockReturnValue([])
  await tick(5)
  peersOf.mockReturnValue([6])
  await tick()
  expect(commands).toEqual(['a at 2000', 'b at 5000', 'c at 11000'])
})

test.each([
  ['a clock that is one slot behind', 1, { time: 3000 - slotMs }, 0],
  ['a clock that is further behind', 2, { time: 2999 - slotMs }, 0],
  ['another address', 2, { address: 9 }, 0],
  ['another chain', 2, { genesis: { ...genesis, name: 'fresh' } }, 1],
])('after rejoining with %s, has started its node %i times', async (_what, starts, changes, noticeCount) => {
  const openStore = vi.fn(() => new NodeStore())
  const { node, tick, disconnect, welcome } = await join({ openStore, program: () => ({ ok: true, effects: [] }) })
  await tick()
  await disconnect()
  expect(node.status.isOnline).toBe(false)
  await welcome(changes)
  expect(openStore).toHaveBeenCalledTimes(starts)
  expect(openStore).toHaveBeenLastCalledWith(genesisId(changes.genesis ?? genesis))
  expect(node.notices).toHaveLength(noticeCount)
  node.client.stop()
  await advanceSeconds(0)
  expect(vi.getTimerCount()).toBe(0)
})

test.each([
  ['five times', 0, 5],
  ['unless it has expired', 600_000, 0],
])('after an outage, repeats its own post to each peer %s', async (_how, outageMs, times) => {
  const { node, sent, tick, echo, disconnect, welcome, peersOf } = await join()
  node.client.post('gm')
  await tick(2)
  for (const account of [1, 0]) await echo({ type: 'gossip/rumor', payload: postOf('gm', 1, account) })
  await disconnect()
  await welcome({ time: Date.now() + outageMs })
  sent.length = 0
  peersOf.mockReturnValue([])
  await tick(2)
  peersOf.mockReturnValue([6, 7])
  await tick(7)
  for (const to of [6, 7])
    expect(sent.filter(({ peer }) => peer === to).map(({ message }) => message.payload)).toEqual(
      Array(times).fill(postOf('gm', 1)),
    )
})

test("sends a post again once a confirmed block proves that it expired, despite another account's copy", async () => {
  const { node, commands, tick, adopt } = await join()
  node.client.post('gm')
  await tick(2)
  const blocks = [[2, postOf('gm', 1, 1)], [2 + expirySlots]]
  await adopt(...blocks)
  expect(commands).toHaveLength(1)
  await adopt(...blocks, [3 + expirySlots])
  expect(commands).toHaveLength(2)
})

test("reports each reorg once, with only the user's own undone posts", async () => {
  const { node, tick, adopt } = await join()
  await adopt([1])
  await adopt([2, postOf('mine', 1), postOf('theirs', 1, 1)], [3])
  await adopt([4], [5], [6])
  await tick()
  expect(node.notices).toEqual(
    ['1 block undone', '2 blocks undone', '"mine" was undone'].map((text) => expect.stringContaining(text)),
  )
})

test('lists its peers by name, or by address if they have none', async () => {
  const { node, receive, tick } = await join()
  await receive({ type: 'directory', names: ['Z\noe', 'Ada', null], addresses: [6, 5, 7], hidden: [] })
  await tick()
  expect(node.status).toMatchObject({ name: 'Ada', peers: ['000000000007', 'Z oe'], head: null, targetHeight: null })
})

test("resumes with a saved post, and stops if it can't save the next one", async () => {
  const outboxStore = new NodeStore()
  new Outbox(outboxStore, () => {}).add('saved')
  const { node } = await join({ outboxStore })
  expect(node.notices).toEqual(['Resuming with 1 unconfirmed post.'])
  outboxStore.write = () => expect.unreachable('the disk is full')
  expect(node.client.post('lost')).toContain("couldn't be saved")
  expect(node.failure.message).toContain('the disk is full')
  await advanceSeconds(0)
  expect(vi.getTimerCount()).toBe(0)
})
