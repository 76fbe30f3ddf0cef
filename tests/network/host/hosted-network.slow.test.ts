import { FullNode, genesisId, type FullNodeOptions } from '@peerlab/engine/protocols'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { startBots } from '../../../cli/present/rehearse/node-bots.ts'
import { startNetwork } from '../../../network/host/hosted-network.ts'
import { dialLocally } from '../../../network/host/local-program.ts'
import type { Dial } from '../../../network/wire/frames.ts'
import { builtInProgram } from '../../../network/node/live-node.ts'
import type { Network } from '../../../network/host/network.ts'
import { advanceSeconds, rawPeer, startClient, useVirtualTime } from '../../cli/support/network.ts'
import { createTempDir } from '../../support/temp-dir.ts'

let network: Network
let dir: string
const dial: Dial = (handler) => dialLocally(network)(handler)
const nodeNamed = (name: string) => network.snapshot().nodes.find((node) => node.name === name)

beforeEach(() => {
  useVirtualTime()
  dir = createTempDir()
  network = startNetwork(dir)
  onTestFinished(() => network.stop())
})

async function withConfirmedPost(text = 'hello') {
  const ada = startClient(dial, 'Ada')
  const bo = startClient(dial, 'Bo')
  ada.client.post(text)
  await advanceSeconds(14)
  return { ada, bo }
}

test('shows a post on another node and in the feed, without its direction overrides', async () => {
  const { bo } = await withConfirmedPost('<b>\u202ehello')
  expect(bo.status!.posts).toMatchObject([{ name: 'Ada', text: '<b>hello' }])
  expect(network.snapshot().posts).toMatchObject([{ author: nodeNamed('Ada')!.address, text: '<b>hello' }])
})

test('hides a post from the feed and from the nodes', async () => {
  const { bo } = await withConfirmedPost()
  network.control({}, { hidden: [network.snapshot().posts[0]!.id] })
  await advanceSeconds(1)
  expect(network.snapshot().posts).toEqual([])
  expect(bo.status!.posts).toEqual([])
})

test('disconnects a removed participant, hides their name and posts, and keeps them out', async () => {
  const { ada, bo } = await withConfirmedPost()
  network.control({}, { removed: [nodeNamed('Ada')!.address] })
  await advanceSeconds(1)
  expect(ada.failure).toMatchObject({ reason: 'removed' })
  expect(JSON.stringify([network.snapshot(), bo.status])).not.toMatch(/Ada|hello/)
  expect(rawPeer(network).joinAs('Ada')).toBeUndefined()
})

test('admits only known keys while the network is locked', () => {
  const address = rawPeer(network).joinAs('Ada')
  network.control({}, { isLocked: true })
  expect(rawPeer(network).joinAs('Bo')).toBeUndefined()
  expect(rawPeer(network).joinAs('Ada')).toBe(address)
})

test('tells a newcomer that the network is locked', async () => {
  network.control({}, { isLocked: true })
  const ada = startClient(dial, 'Ada')
  await advanceSeconds(0.1)
  expect(ada.failure).toMatchObject({ reason: 'locked' })
})

test('makes names printable, short, and unique', () => {
  for (const name of ['\u001b[2JAda\n', 'ada', '', 'Bootnode', 'x'.repeat(99)]) rawPeer(network).joinAs(name)
  const names = network.snapshot().nodes.flatMap(({ role, name }) => (role === 'participant' ? name : []))
  expect(names).toEqual(['Ada', 'ada #2', 'Node #3', 'Bootnode #4', `${'x'.repeat(23)}…`])
})

test('leaves a newcomer without peers until the bootnode is back', async () => {
  await advanceSeconds(4)
  network.control({ isBootnodeDown: true }, {})
  const ada = startClient(dial, 'Ada')
  await advanceSeconds(6)
  expect(ada.status!.peers).toEqual([])
  network.control({}, {})
  await advanceSeconds(20)
  expect(ada.status!.peers).not.toEqual([])
})

test('forks during a partition, and afterward tells the losing side what was undone', async () => {
  const { ada, bo } = await withConfirmedPost()
  const forkHeight = network.snapshot().head.height
  const gap = () => Math.abs(ada.status!.head!.height - bo.status!.head!.height)
  network.control({ isPartitioned: true }, {})
  for (const node of [ada, bo]) node.client.post(`from ${node.status!.name}`)
  await advanceSeconds(78)
  expect(gap()).toBeGreaterThan(10)
  expect(gap()).toBeLessThan(16)
  const loser = nodeNamed('Ada')!.side === 1 ? ada : bo
  const lostPost = `from ${loser.status!.name}`
  expect(loser.status!.targetHeight).toBe(network.snapshot().head.height)
  network.control({}, {})
  await advanceSeconds(20)
  expect(gap()).toBeLessThanOrEqual(1)
  expect(network.snapshot().finale.healing).toEqual({ forkHeight, elapsedMs: 20_000 })
  expect((loser === ada ? bo : ada).notices).toEqual([
    'Partition: your node is cut off from half of the network.',
    'Result of the partition: your node stayed at the head.',
  ])
  expect(loser.notices).toContainEqual(expect.stringContaining('your node was back at the head in'))
  expect(loser.notices.filter((notice) => !/partition/i.test(notice))).toEqual([
    expect.stringMatching(/^Switched to a longer chain: 1[345] blocks undone$/),
    expect.stringContaining(`"${lostPost}" was undone`),
    expect.stringContaining('Sending it again'),
  ])
  expect(loser.status!.posts.map(({ text }) => text).sort()).toEqual(['from Ada', 'from Bo', 'hello'])
})

test("confirms posts during an attack, except for spam and a jammed node's", async () => {
  onTestFinished(startBots({ dial, count: 2, seed: new Uint8Array(32), onFailure: expect.unreachable }))
  await advanceSeconds(5)
  network.control({ hasAttackers: true }, {})
  await advanceSeconds(14)
  expect(nodeNamed('Bot 1')).toMatchObject({ isBot: true, isJammed: true })
  expect(nodeNamed('Spammer')).toMatchObject({ role: 'attacker', isOnline: true })
  expect(new Set(network.snapshot().posts.flatMap(({ name, height }) => (height > 4 ? name : [])))).toEqual(
    new Set(['Bot 2']),
  )
})

test("tells each victim's defense from its packets, and times those that recover", async () => {
  for (const [i, level] of ['sync', 'heal', 'mainnet', 'sync', 'sync'].entries()) {
    const program = builtInProgram((host, options) => new FullNode(host, { ...(options as FullNodeOptions), level }))
    startClient(dial, i < 3 ? level : `Spared ${i}`, { program, onStatus: undefined })
  }
  await advanceSeconds(14)
  network.control({ hasAttackers: true }, {})
  await advanceSeconds(30)
  expect(network.snapshot().finale.round!.racers.map(({ answeredBy }) => answeredBy)).toEqual(
    Array(3).fill('attackers'),
  )
  await advanceSeconds(40)
  const results = Object.fromEntries(network.snapshot().finale.recoveries.map((row) => [row.name, row]))
  expect(results).toMatchObject({
    sync: { attack: 'not-yet', defense: 'none' },
    heal: { defense: 'feelers' },
    mainnet: { defense: 'anchors' },
  })
  expect(results['mainnet'].attack).toBeGreaterThanOrEqual(1)
  expect(results['mainnet'].attack).toBeLessThanOrEqual(6)
})

test('resumes its chain after a restart, and the nodes reconnect by themselves', async () => {
  const { ada, bo } = await withConfirmedPost()
  const { head } = network.snapshot()
  network.stop()
  network = startNetwork(dir)
  await advanceSeconds(0.1)
  expect(network.snapshot().head.height).toBeGreaterThanOrEqual(head.height)
  bo.client.post('back')
  await advanceSeconds(14)
  expect(ada.status!.posts.map(({ text }) => text)).toEqual(['hello', 'back'])
})

test('moves the nodes to the new chain when the presenter starts a fresh one', async () => {
  const { ada } = await withConfirmedPost()
  startClient(dial, 'Bot', { onStatus: undefined }).client.post('only on the old chain')
  await advanceSeconds(8)
  network.stop()
  network = startNetwork(dir, { chain: 1 })
  ada.client.post('again')
  await advanceSeconds(16)
  expect(ada.status!.posts.map(({ text }) => text)).toEqual(['again'])
})

test('keeps a node running that sends to a false address or sends too large a message', async () => {
  const warnings: string[] = []
  const program = builtInProgram((host) => ({
    onStart() {
      host.send(12_345, { type: 'lost' })
      host.send(host.neighbors[0]!, { type: 'big', text: 'x'.repeat(70_000) })
    },
    onMessage() {},
  }))
  const ada = startClient(dial, 'Ada', { program, onWarning: (text) => warnings.push(text) })
  await advanceSeconds(1)
  expect(warnings).toEqual([expect.stringMatching(/"big".*65536/)])
  expect(ada.status!.isOnline).toBe(true)
})

test('carries packets only within each side of a partition', () => {
  const peers = ['Ada', 'Bo', 'Cy', 'Di'].map((name) => {
    const peer = rawPeer(network)
    return { ...peer, address: peer.joinAs(name) }
  })
  network.control({ isPartitioned: true }, {})
  for (const from of peers.slice(0, 2))
    for (const to of peers) if (to !== from) from.send({ type: 'packet', peer: to.address, message: { type: 'hi' } })
  const senders = peers.map(({ frames }) => frames.flatMap(({ peer }) => peer ?? []))
  expect(senders).toEqual([[], [], [peers[0]!.address], [peers[1]!.address]])
})

test('disconnects every removed participant, and nobody else', () => {
  const peers = [rawPeer(network), rawPeer(network), rawPeer(network)]
  const addresses = peers.map((peer, i) => peer.joinAs(`Node ${i}`)!)
  network.control({}, { removed: [addresses[0]!, addresses[2]!] })
  expect(peers.map(({ isClosed }) => isClosed)).toEqual([true, false, true])
})

test('shows why each node left, for one minute', async () => {
  const ada = rawPeer(network)
  const bo = rawPeer(network)
  ada.joinAs('Ada')
  bo.joinAs('Bo')
  ada.handler.onClose()
  await advanceSeconds(1)
  bo.send({ type: 'nonsense' })
  vi.setSystemTime(58_000)
  await advanceSeconds(1)
  expect(nodeNamed('Ada')).toMatchObject({ isOnline: false, dropped: null })
  await advanceSeconds(1)
  expect(nodeNamed('Ada')).toBeUndefined()
  expect(nodeNamed('Bo')).toMatchObject({ isOnline: false, dropped: 'malformed' })
})

test('sends the directory again only when it changes', async () => {
  const ada = rawPeer(network)
  ada.joinAs('Ada')
  await advanceSeconds(1)
  ada.frames.length = 0
  rawPeer(network).joinAs('Bo')
  await advanceSeconds(3)
  expect(ada.frames.flatMap(({ names }) => names?.slice(-2) ?? [])).toEqual(['Ada', 'Bo'])
})

test('reports whom it dropped, and forgets the reason once that node is back', () => {
  const onDrop = vi.fn()
  network.stop()
  network = startNetwork(dir, { onDrop })
  const ada = rawPeer(network)
  const bo = rawPeer(network)
  const stranger = rawPeer(network)
  ada.joinAs('Ada')
  bo.joinAs('Bo')
  ada.handler.onClose()
  for (const peer of [bo, stranger]) peer.send({ type: 'nonsense' })
  expect(onDrop.mock.calls.map(([name]) => name)).toEqual(['Bo', undefined])
  rawPeer(network).joinAs('Bo')
  expect(nodeNamed('Bo')).toMatchObject({ isOnline: true, isBot: false, dropped: null })
})

test('shows a stopped bootnode at once, and tells a newcomer about the 400 latest hidden posts', () => {
  const hidden = Array.from({ length: 401 }, (_, i) => `${i}`.padStart(64, '0'))
  expect(nodeNamed('Bootnode')!.isOnline).toBe(true)
  network.control({ isBootnodeDown: true }, { hidden })
  expect(network.snapshot().nodes.filter(({ isOnline }) => !isOnline)).toMatchObject([{ name: 'Bootnode' }])
  const ada = rawPeer(network)
  ada.joinAs('Ada')
  expect(ada.last('directory')!['hidden']).toEqual(hidden.slice(1))
})

test('counts a node as at the head within three blocks, whatever height it claims, and forgets that when it leaves', async () => {
  const heads = new Map<number, string>()
  while (!heads.has(5)) {
    await advanceSeconds(1)
    heads.set(network.snapshot().head.height, network.snapshot().head.id)
  }
  const peers = Object.entries({ Near: heads.get(2), Far: heads.get(1), Forked: 'f'.repeat(64) }).map(
    ([name, head]) => {
      const peer = rawPeer(network)
      peer.joinAs(name)
      const { genesis, bootnodes } = peer.last('welcome')!
      const message = { type: 'sync/status', genesis: genesisId(genesis), head, height: 5 }
      peer.send({ type: 'packet', peer: bootnodes[0], message })
      return peer
    },
  )
  for (const isPartitioned of [true, false]) network.control({ isPartitioned }, {})
  peers[0].handler.onClose()
  expect(network.snapshot().finale.recoveries.map(({ partition }) => partition)).toEqual([0, 'behind', 'behind'])
  expect(['Far', 'Forked'].map((name) => nodeNamed(name)!.isOnBestChain)).toEqual([true, false])
  expect(nodeNamed('Near')!.head).toBeNull()
})

test('leaves no timer running once it has stopped', async () => {
  await advanceSeconds(1)
  network.stop()
  await advanceSeconds(0.1)
  expect(vi.getTimerCount()).toBe(0)
})
