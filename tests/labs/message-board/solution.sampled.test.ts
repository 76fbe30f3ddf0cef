import { spawnSync } from 'node:child_process'
import { truncateSync } from 'node:fs'
import { expect, test } from 'vitest'
import { puzzles } from '../../../solutions/message-board/mistakes.ts'
import { applyEdits, boardFile, copyBoard, puzzlesFile, runTests, solution, starterFiles } from './run-project.ts'
import { startScript, startTerminal } from './start-terminal.ts'
import { releaseTest } from '../../support/sample.ts'

test("the solution passes every step, and the puzzles' one-line fixes work", async () => {
  const fixes = puzzles.map(({ fix }) => fix)
  const dir = copyBoard({
    [boardFile]: solution,
    [puzzlesFile]: applyEdits(starterFiles[puzzlesFile]!, fixes),
  })
  expect(await runTests(dir)).toEqual({ status: 0, failures: [] })
})

test('a terminal that joins later catches up, and prints escape codes as text', async (context) => {
  const dir = copyBoard({ [boardFile]: solution })
  const alice = startTerminal(context, dir, 'alice')
  const address = await alice.lineWith('/ip4/127.0.0.1/')
  await alice.lineWith('* Waiting for a board')
  alice.type('\u001b[2JHello')
  await alice.lineWith('Hello')
  const bob = startTerminal(context, dir, 'bob', '--peer', address)
  expect(await bob.lineWith('Hello')).toContain(String.raw`${address.slice(-8)}  \u001b[2JHello`)
  await alice.lineWith('* Delivering posts')
})

releaseTest(
  'a board starts while its relay is down, and prints its circuit address once the relay is back',
  async (context) => {
    const dir = copyBoard({ [boardFile]: solution })
    const relay = startScript(context, dir, 'src/run-relay.ts')
    const address = (await relay.lineWith('--relay')).split(' ').at(-1)!
    const second = spawnSync(process.execPath, ['src/run-relay.ts'], { cwd: dir, encoding: 'utf8', timeout: 60_000 })
    expect(second.stderr).toContain('A relay is already running')
    await relay.kill()
    const alice = startTerminal(context, dir, 'alice', '--relay', address)
    await alice.lineWith("! Couldn't connect to the relay")
    startScript(context, dir, 'src/run-relay.ts')
    expect(await alice.lineWith('* Reachable at')).toContain(`${address}/p2p-circuit/p2p/`)
  },
)

releaseTest('the board and the relay accept the leading "--" that pnpm passes on', async (context) => {
  const dir = copyBoard({ [boardFile]: solution })
  const relay = startScript(context, dir, 'src/run-relay.ts', '--', '--port', '0')
  const address = (await relay.lineWith('--relay')).split(' ').at(-1)!
  const alice = startTerminal(context, dir, '--', 'alice', '--relay', address)
  expect(await alice.lineWith('/p2p-circuit')).toContain(`${address}/p2p-circuit/p2p/`)
})

releaseTest(
  'the terminal explains a name in use, a port in use, a damaged key, and a wrong peer ID',
  async (context) => {
    const dir = copyBoard({ [boardFile]: solution })
    const errorOf = (...args: string[]): string =>
      spawnSync(process.execPath, ['src/main.ts', ...args], { cwd: dir, encoding: 'utf8' }).stderr
    const address = await startTerminal(context, dir, 'alice').lineWith('/ip4/127.0.0.1/')
    const [, , , , port] = address.split('/')
    expect(errorOf('alice')).toContain('already running')
    expect(errorOf('bob', '--port', port!)).toMatch(/EADDRINUSE.*\nTry another --port\.\n$/)
    truncateSync(`${dir}/.boards/bob/key`, 10)
    expect(errorOf('bob')).toMatch(/\n\.boards.bob.key isn't a key/)
    const wrongAddress = address.slice(0, -1) + (address.endsWith('a') ? 'b' : 'a')
    const carol = startTerminal(context, dir, 'carol', '--peer', wrongAddress)
    expect(await carol.lineWith("Couldn't connect")).toContain('has a different peer ID')
  },
)
