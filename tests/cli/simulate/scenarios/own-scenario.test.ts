import { Run } from '@peerlab/engine'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { tidyUp } from '../../../../cli/shared/remove-folder.ts'
import { runScenario } from '../../../../cli/simulate/run/run-scenario.ts'
import { placeIn } from '../../../../cli/simulate/scenarios/own-scenario.ts'
import { fakeThreads, refusalOf, restoreAfterEach } from '../../support/fakes.ts'
import { call, start, type Ended } from '../../support/peerlab.ts'
import { terminal } from '../../support/terminal.ts'

/** Outside of the project: nothing but the command itself can find the engine. */
const folder = mkdtempSync(join(tmpdir(), 'peerlab-own-'))
afterAll(() => tidyUp(folder))
restoreAfterEach()
// Each loaded file has a thread that pauses this process when its run seems stuck. Here it would outlive the test.
beforeEach(() => void vi.stubEnv('PEERLAB_PATIENCE', String(2 ** 30)))

const text = (change: (text: string) => string = (same) => same): string =>
  change(`import { defineScenario, ring, worldOf, type Host, type Protocol } from '@peerlab/engine'
enum Kind { Token = 'token' } // Node alone does not run this

class TokenNode implements Protocol {
  #host: Host
  constructor(host: Host) { this.#host = host }
  onStart(): void {
    if (this.#host.address === 0) this.#host.send(this.#host.neighbors[0]!, { type: Kind.Token })
  }
  onMessage(from: number): void {
    this.#host.report('has-token')
    const next = Array.from(this.#host.neighbors).find((peer) => peer !== from)!
    if (this.#host.address !== 0) this.#host.send(next, { type: Kind.Token })
  }
}

export default defineScenario({
  id: 'token-ring',
  title: 'Token ring',
  summary: 'A token goes around once.',
  parameters: {
    size: { type: 'integer', min: 3, max: 1000, default: 12, label: 'size', unit: 'nodes' },
  },
  states: [{ id: 'up', label: 'is up', tone: 'idle' }],
  measures: [{ name: 'passed', unit: 'share', label: 'nodes that had the token' }],
  create({ parameters: { size }, simulate }) {
    const had = new Set<number>()
    const simulation = simulate({ topology: ring(size), protocol: (host) => new TokenNode(host) })
    return worldOf(simulation, 'had the token', {
      on: { 'has-token': (node) => void had.add(node) },
      measures: { passed: () => had.size / size },
      state: () => 'up',
    })
  },
})
`)

const run = (file: string, ...args: readonly string[]): Promise<Ended> => call(['run', file, ...args], { cwd: folder })

describe('a scenario from a file of the user', () => {
  writeFileSync(join(folder, 'ring.ts'), text())

  it('runs by its path, and again by the link that the run prints', async () => {
    fakeThreads()
    const first = await run('./ring.ts', '--seed', '7', '--set', 'size=20', '--check')
    expect(first).toMatchObject({ code: 0, stderr: '' })
    const [, link] = /npx peerlab run "(.+)"/.exec(first.stdout)!
    expect(link).toBe('./ring.ts?seed=7;size=20')
    const fingerprint = /Fingerprint \w+/.exec(first.stdout)![0]
    expect((await run(link!)).stdout).toContain(fingerprint)
  })

  it('is found by the link that its playground shows, if its file has the same name', async () => {
    fakeThreads()
    writeFileSync(join(folder, 'token-ring.ts'), text())
    const link = 'http://localhost:3030/playground/token-ring?seed=7;size=5'
    expect((await run(link)).stdout).toContain('Token ring, seed 7, with size=5')
  })

  it("doesn't hide the built-in scenario when a lab file has the same name", async () => {
    writeFileSync(join(folder, 'hello.ts'), 'export class Hello {}')
    expect(JSON.parse((await run('hello', '--json')).stdout)).toMatchObject({ scenario: 'hello' })
  })

  it('gets a seed that repeats the run where none was given', async () => {
    fakeThreads()
    const picked = JSON.parse((await run('ring', '--json')).stdout) as { seed: number; fingerprint: string }
    const again = JSON.parse((await run('ring.ts', '--json', '--seed', `${picked.seed}`)).stdout) as object
    expect(again).toMatchObject({ fingerprint: picked.fingerprint })
  })

  it('is swept, and merged without its file; its runs never stand beside those of a changed file', async () => {
    const sweep = ['sweep', './ring.ts', '--set', 'size=10,20', '--seeds', '1..2', '--out', 'ring.jsonl']
    expect(await call(sweep, { cwd: folder })).toMatchObject({ code: 0 })
    expect(readFileSync(join(folder, 'ring.jsonl'), 'utf8').trim().split('\n')).toHaveLength(4)
    const merged = await call(['sweep', 'merge', 'ring.jsonl', '--json'], { cwd: folder })
    expect(JSON.parse(merged.stdout)).toMatchObject({ runs: 4, groups: [{ measures: { passed: { mean: 1 } } }, {}] })
    writeFileSync(
      join(folder, 'ring.ts'),
      text((same) => same.replace('had.size / size', 'had.size')),
    )
    const changed = await call(sweep, { cwd: folder })
    expect(changed).toMatchObject({ code: 2 })
    expect(changed.stderr).toContain('an earlier version of the scenario token-ring')
    writeFileSync(join(folder, 'ring.ts'), text())
  })

  it.each<[name: string, change: (text: string) => string, says: readonly string[]]>([
    [
      'a slip of the pen',
      (it) => it.replace('had.size / size', 'had.size / / size'),
      ['ring.ts:31', 'had.size / / size'],
    ],
    [
      'no scenario',
      (it) => it.replace('export default', 'const x ='),
      ['exports no scenario', 'export default define'],
    ],
    ['no range', (it) => it.replace('min: 3, max: 1000, ', ''), ['ring.ts:22', 'parameter size has no min', 'min: 1']],
    ['an unknown import', (it) => it.replace('@peerlab/engine', '@peerlab/engines'), ['ring.ts:1', '@peerlab/engines']],
    [
      'a file of the kit',
      (it) => it.replace('@peerlab/engine', './define-scenario.ts'),
      ['ring.ts:1', 'import what you need from "@peerlab/engine"'],
    ],
    ['the name of one of the kit', (it) => it.replace('token-ring', 'gossip'), ['ring.ts:18', 'choose a different id']],
    ['an error in a handler', (it) => it.replace("report('has-token')", 'reprot()'), ['reprot', 'ring.ts, line 11']],
    ['no world', (it) => it.replace('return worldOf', 'worldOf'), ['create returned undefined', 'worldOf(']],
    [
      'an error at the top',
      (it) => `${it}throw new Error('early')`,
      ['breaks when it is loaded: early', 'ring.ts, line 36'],
    ],
    [
      'an error in a measure',
      (it) => it.replace('had.size / size', 'had.none.size'),
      ['ring.ts breaks while it runs: Cannot read', 'ring.ts, line 31'],
    ],
  ])('names file, line and way out for %s', async (_, change, says) => {
    fakeThreads()
    writeFileSync(join(folder, 'ring.ts'), text(change))
    const { code, stderr } = await run('./ring.ts', '--seed', '7')
    expect(code).toBe(3)
    for (const part of says) expect(stderr).toContain(part)
    writeFileSync(join(folder, 'ring.ts'), text())
  })

  it.each([
    [['run', './loop.ts', '--seed', '7'], './loop.ts, line 11: does a loop here not end'],
    [['sweep', './loop.ts', '--seeds', '7', '--out', 'loop.jsonl'], 'npx peerlab run "./loop.ts?seed=7'],
  ])('is named while a loop in it does not end: %j', async (command, says) => {
    writeFileSync(
      join(folder, 'loop.ts'),
      text((it) => it.replace("report('has-token')", "report('has-token'); for (;;);")),
    )
    const child = start(command, { cwd: folder, env: { PEERLAB_PATIENCE: '400' } })
    const ended = once(child, 'exit')
    let said = ''
    try {
      while (!said.includes(says)) said += String(((await once(child.stderr!, 'data')) as [Buffer])[0])
    } finally {
      child.kill('SIGKILL')
      await ended
    }
  })

  it('counts as endless after ten million events, unless --until ends it', async () => {
    fakeThreads()
    const finish = vi.spyOn(Run.prototype, 'finish').mockReturnValue('events')
    const refusal = await refusalOf(() => runScenario(terminal(), { what: join(folder, 'ring.ts'), excess: [] }))
    expect(refusal).toMatch(/^3 token-ring is not over after .*\n.*ring\.ts.*isOver.*--until/)
    for (const args of [['./ring.ts', '--until', '5'], ['hello']]) await call(['run', ...args], { cwd: folder })
    expect(finish.mock.calls.map(([options]) => options?.maxEvents)).toEqual([10_000_000, Infinity, Infinity])
  })

  it('shows the thread that looks for loops each of its events', async () => {
    const threads = fakeThreads()
    const { events } = JSON.parse((await run('./ring.ts', '--json')).stdout) as { events: number }
    const { beats, typed } = threads[0]!.workerData as { beats: Int32Array; typed: string }
    const before = beats[0]!
    await run('./ring.ts')
    await run('hello')
    expect(typed).toBe('./ring.ts')
    expect(beats[0]! - before).toEqual(events)
  })

  it.each([
    ['./gone', /^Error: There is no file \.\/gone\.\nIt was looked for in /],
    ['./gone/ring.ts', /^Error: There is no file \.\/gone\/ring\.ts\.\n/],
    ['../', /^Error: \.\.\/ is a folder/],
    ['C:\\gone', /^Error: There is no file/],
    ['ring.tsx', /^Error: There is no scenario/],
    ['peerlab:gone?seed=1', /^Error: There is no scenario "gone"/],
  ])('is not found at %s', async (what, says) => {
    expect(await run(what)).toMatchObject({ code: 2, stderr: expect.stringMatching(says) })
  })

  it('is named by its file in hints, and cannot take the link of a scenario of the kit', async () => {
    fakeThreads()
    writeFileSync(join(folder, 'hello.ts'), 'not code')
    expect((await run('peerlab:hello?seed=1')).code).toBe(0)
    rmSync(join(folder, 'hello.ts'))
    expect((await run('./ring.ts', '--set', 'a=1')).stderr).toContain('npx peerlab scenarios ./ring.ts\n')
    expect((await call(['scenarios', './ring.ts'], { cwd: folder })).stdout).toContain(
      'npx peerlab run ./ring.ts --seed 7',
    )
  })

  it('has the line of an error from its first cause, whatever signs its name has', () => {
    const at = (line: number, cause?: Error): Error =>
      Object.assign(new Error('', { cause }), { stack: `at /x/a+b.ts:${line}:1` })
    expect(placeIn(at(12, at(34)), 'a+b.ts')).toBe('It happened in a+b.ts, line 34.')
    expect(placeIn(at(12), 'b.ts')).toBeUndefined()
    expect(placeIn('text', 'a+b.ts')).toBeUndefined()
  })

  it('is looked for by the name that was probably meant', async () => {
    expect((await run('./rign.ts')).stderr).toContain('There is no file ./rign.ts. Did you mean "ring.ts"?')
  })
})
