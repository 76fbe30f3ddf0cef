/** What happens to the host's disk, clock, network, and lid during a long class. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { startNetwork } from '../../../network/host/hosted-network.ts'
import { dialLocally } from '../../../network/host/local-program.ts'
import type { Network } from '../../../network/host/network.ts'
import { DiskStore } from '../../../network/node/disk-store.ts'
import { Outbox } from '../../../network/node/outbox.ts'
import type { Dial } from '../../../network/wire/frames.ts'
import { advanceSeconds, rawPeer, startClient, useVirtualTime } from '../../cli/support/network.ts'
import { mockDisk } from '../../support/mock-disk.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const hourMs = 3_600_000
let network: Network
let dir: string
let disk: { freeBytes: number }
let warnings: string[]
const dial: Dial = (handler) => dialLocally(network)(handler)
const height = () => network.snapshot().head.height
const posts = () => network.snapshot().posts.map(({ text }) => text)
const start = () => (network = startNetwork(dir, { onWarning: (text) => warnings.push(text) }))

/** Nothing is saved on the way out, as with `kill -9`. */
async function crashAndRestart(whileDown = () => {}) {
  disk.freeBytes = 0
  network.stop()
  disk.freeBytes = Infinity
  whileDown()
  start()
  await advanceSeconds(0.1)
}

beforeEach(async () => {
  useVirtualTime()
  disk = mockDisk()
  dir = createTempDir()
  warnings = []
  start()
  onTestFinished(() => network.stop())
  await advanceSeconds(9)
})

test('carries on with a full disk, says so once, and saves the blocks and the new members afterward', async () => {
  const before = height()
  disk.freeBytes = 37
  const [, bo] = ['Ada', 'Bo'].map((name) => rawPeer(network).joinAs(name))
  await advanceSeconds(6)
  expect(network.snapshot().isSaved).toBe(false)
  disk.freeBytes = Infinity
  await advanceSeconds(4)
  expect(network.snapshot().isSaved).toBe(true)
  expect(warnings).toEqual([expect.stringContaining('ENOSPC'), expect.stringContaining('saved again')])
  await crashAndRestart()
  expect(height()).toBe(before + 5)
  expect(rawPeer(network).joinAs('Bo')).toBe(bo)
})

test('restores its directory if that is deleted while it runs', async () => {
  rmSync(dir, { recursive: true })
  await advanceSeconds(2)
  const { head } = network.snapshot()
  await crashAndRestart()
  expect(network.snapshot().head).toEqual(head)
})

const damage = (file: string) => writeFileSync(file, readFileSync(file, 'utf8').replaceAll(' ', ' x'))

test.each([
  ['damaged', damage],
  ['empty', (file: string) => writeFileSync(file, '')],
  ['missing', rmSync],
])('refuses to start and changes no file if the registry is %s', (_state, change) => {
  network.stop()
  change(join(dir, 'registry.log'))
  const contents = () => readdirSync(dir).map((name) => readFileSync(join(dir, name), 'utf8'))
  const before = contents()
  expect(start).toThrow('registry.log')
  expect(contents()).toEqual(before)
})

test("keeps the chain and warns if one validator's log is damaged", async () => {
  const { head } = network.snapshot()
  await crashAndRestart(() => damage(join(dir, 'validator-0.log')))
  expect(network.snapshot().head).toEqual(head)
  expect(warnings).toEqual([expect.stringContaining('validator-0.log')])
})

const moveClock = (ms: number) => void vi.setSystemTime(Date.now() + ms)

test.each([
  ['its clock is set back', 0, () => moveClock(-hourMs)],
  ['its clock is set back while it is down', 0, () => crashAndRestart(() => moveClock(-hourMs))],
  ['it sleeps for an hour', hourMs, () => moveClock(hourMs)],
  ['it is down for an hour', hourMs, () => crashAndRestart(() => moveClock(hourMs))],
])('keeps confirming posts after %s', async (_event, skippedMs, event) => {
  const ada = startClient(dial, 'Ada')
  await advanceSeconds(4)
  await event()
  ada.client.post('still here')
  await advanceSeconds(24)
  expect(ada.status!.posts).toMatchObject([{ text: 'still here' }])
  expect(network.snapshot().time).toBeCloseTo(37_000 + skippedMs, -3)
})

test("restarts a node whose clock is ahead of the restarted host's", async () => {
  const ada = startClient(dial, 'Ada')
  await advanceSeconds(1)
  network.stop()
  // Nothing answers while the host is down.
  network.accept = () => ({ onFrame() {}, onClose() {} })
  await advanceSeconds(95)
  await crashAndRestart(() => moveClock(-hourMs))
  ada.client.post('on time')
  await advanceSeconds(24)
  expect(posts()).toEqual(['on time'])
})

test('confirms a post once that was sent just as the Wi-Fi dropped', async () => {
  let isUp = true
  const ada = startClient((handler) => {
    const link = dial({ ...handler, onFrame: (frame) => isUp && handler.onFrame(frame) })
    const send = (frame: Uint8Array): void => {
      if (Date.now() < 20_000 && Buffer.from(frame).includes('into the void')) isUp = false
      if (isUp) link.send(frame)
    }
    return { ...link, send }
  }, 'Ada')
  ada.client.post('into the void')
  await advanceSeconds(64)
  expect(posts()).toEqual([])
  isUp = true
  await advanceSeconds(50)
  expect(posts()).toEqual(['into the void'])
})

test('confirms each post once if the node and the host are killed with one in flight and others queued', async () => {
  const file = join(createTempDir(), 'outbox.log')
  const { client } = startClient(dial, 'Ada', { outboxStore: DiskStore.open(file) })
  for (const text of ['one', 'two', 'three']) client.post(text)
  const isInFlight = () => new Outbox(DiskStore.open(file), () => {}).inFlight.length > 0
  for (let i = 0; i < 20 && !isInFlight(); i++) await advanceSeconds(0.5)
  client.stop()
  await crashAndRestart()
  startClient(dial, 'Ada', { outboxStore: DiskStore.open(file) })
  await advanceSeconds(20)
  expect(posts().sort()).toEqual(['one', 'three', 'two'])
  expect(DiskStore.open(file).values.get('posts')).toEqual([])
})
