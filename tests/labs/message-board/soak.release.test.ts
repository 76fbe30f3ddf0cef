/** Five boards in a line, each behind a proxy. PEERLAB_SOAK_SEED and PEERLAB_SOAK_SECONDS choose the faults. */
/* oxlint-disable no-restricted-globals -- The boards are real processes, and their guarantee is in real seconds. */
import { readFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { multiaddr } from '@multiformats/multiaddr'
import { deriveStream } from '@peerlab/engine'
import { expect, test, type TestContext } from 'vitest'
import { startLink } from '../../../labs/message-board/test/support/link.ts'
import { applyEdits, boardFile, copyBoard, solution } from './run-project.ts'
import { startTerminal } from './start-terminal.ts'

const seed = Number(process.env['PEERLAB_SOAK_SEED'] ?? 1)
const durationMs = Number(process.env['PEERLAB_SOAK_SECONDS'] ?? 60) * 1000
const faults = ['drop', 'stall', 'restart', 'crash', ...(process.platform === 'win32' ? [] : ['suspend'])]

/** Otherwise, the boards would learn each other's real addresses, and go around the proxies. */
const dialOnlyArguments = 'connectionGater: { denyDialMultiaddr: (address) => !process.argv.includes(`${address}`) }'

async function startBoard(context: TestContext, dir: string, name: string, args: string[]) {
  let terminal = startTerminal(context, dir, name, ...args)
  const link = await startLink(multiaddr(await terminal.lineWith('/ip4/')))
  const posted: string[] = []
  async function post(): Promise<void> {
    const text = `${name} says ${posted.length}.`
    posted.push(text)
    terminal.type(text)
    await terminal.lineWith(text)
  }
  /** The board posts at the start and at the end of the fault. */
  async function suffer(fault: string, ms: number): Promise<void> {
    // A crash is a restart that the next board isn't told about.
    if (fault === 'drop' || fault === 'crash') link.drop()
    if (fault === 'stall') link.stall()
    await post()
    const isKilled = fault === 'restart' || fault === 'crash'
    if (isKilled) await terminal.kill()
    if (fault === 'suspend') terminal.signal('SIGSTOP')
    await delay(ms)
    if (fault === 'suspend') terminal.signal('SIGCONT')
    if (isKilled) terminal = startTerminal(context, dir, name, ...args)
    link.restore()
    await post()
  }
  const stored = (): string => readFileSync(`${dir}/.boards/${name}/posts.jsonl`, 'utf8')
  return { link, posted, suffer, stored, random: deriveStream(seed, name) }
}

test('five boards have every post within 30 seconds of the last fault', async (context) => {
  const board = applyEdits(solution, [['connectionGater: privateNetworksOnly', dialOnlyArguments]])
  const dir = copyBoard({ [boardFile]: board })
  const boards: Awaited<ReturnType<typeof startBoard>>[] = []
  for (const name of ['alice', 'bob', 'carol', 'dave', 'erin']) {
    const args = boards.slice(-1).flatMap(({ link }) => ['--peer', link.address.toString()])
    boards.push(await startBoard(context, dir, name, args))
  }
  const schedules = boards.map(async ({ random, suffer }) => {
    let elapsedMs = 0
    while (elapsedMs < durationMs) {
      const calmMs = random.integer(25_000)
      const faultMs = random.integer(25_000)
      await delay(calmMs)
      await suffer(random.pick(faults), faultMs)
      elapsedMs += calmMs + faultMs
    }
  })
  await Promise.all(schedules)
  // The worst case is a fault on every board at once.
  await Promise.all(boards.map(({ random, suffer }) => suffer(random.pick(faults), 15_000)))
  const start = performance.now()
  const posts = boards.flatMap(({ posted }) => posted)
  const missing = () => boards.map(({ stored }) => stored()).map((file) => posts.filter((text) => !file.includes(text)))
  await expect.poll(missing, { timeout: 30_000, interval: 250 }).toEqual([[], [], [], [], []])
  const seconds = ((performance.now() - start) / 1000).toFixed(1)
  console.log(`Seed ${seed}: ${posts.length / 2} faults, ${posts.length} posts, converged after ${seconds} s`)
})
