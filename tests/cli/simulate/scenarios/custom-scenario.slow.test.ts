import { Run } from '@peerlab/engine'
import { once } from 'node:events'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { runScenario } from '../../../../cli/simulate/run/run-scenario.ts'
import { locateError } from '../../../../cli/shared/locate-error.ts'
import { fakeThreads, cliErrorOf, restoreAfterEach } from '../../support/fakes.ts'
import { call, start, type CommandResult } from '../../support/peerlab.ts'
import { terminal } from '../../support/terminal.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

/** This directory is outside the project, so imports of the engine only work if the CLI resolves them. */
const folder = createTempDir()
restoreAfterEach()

const text = (change: (text: string) => string = (same) => same): string =>
  change(`import { defineScenario, ring, worldOf, type Host, type Protocol } from '@peerlab/engine'
enum Kind { Token = 'token' } // Node can't run an enum without a compiler.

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

const run = (file: string, ...args: readonly string[]): Promise<CommandResult> =>
  call(['run', file, ...args], { cwd: folder })

describe('a custom scenario file', () => {
  writeFileSync(join(folder, 'ring.ts'), text())

  it('a custom scenario runs from its file path and can be replayed from the printed link', async () => {
    fakeThreads()
    const first = await run('./ring.ts', '--seed', '7', '--set', 'size=20', '--check')
    expect(first).toMatchObject({ code: 0, stderr: '' })
    const [, link] = /npx peerlab run "(.+)"/.exec(first.stdout)!
    expect(link).toBe('./ring.ts?seed=7;size=20')
    const fingerprint = /Fingerprint \w+/.exec(first.stdout)![0]
    expect((await run(link!)).stdout).toContain(fingerprint)
  })

  it('a custom scenario is found from a playground link if its filename matches the scenario ID', async () => {
    fakeThreads()
    writeFileSync(join(folder, 'token-ring.ts'), text())
    const link = 'http://localhost:3030/playground/token-ring?seed=7;size=5'
    expect((await run(link)).stdout).toContain('Token ring, seed 7, with size=5')
  })

  it("a lab file doesn't shadow a built-in scenario that has the same name", async () => {
    writeFileSync(join(folder, 'hello.ts'), 'export class Hello {}')
    expect(JSON.parse((await run('hello', '--json')).stdout)).toMatchObject({ scenario: 'hello' })
  })

  it('a run without a seed gets a random seed, which can be used to reproduce the run', async () => {
    fakeThreads()
    const picked = JSON.parse((await run('ring', '--json')).stdout) as { seed: number; fingerprint: string }
    const again = JSON.parse((await run('ring.ts', '--json', '--seed', `${picked.seed}`)).stdout) as object
    expect(again).toMatchObject({ fingerprint: picked.fingerprint })
  })

  it('supports sweep and merge, and refuses to append results after the file changes', async () => {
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
    expect(changed.stderr).toContain('an earlier version of scenario "token-ring"')
    writeFileSync(join(folder, 'ring.ts'), text())
  })

  it.each<[name: string, change: (text: string) => string, fragments: readonly string[]]>([
    ['a syntax error', (it) => it.replace('had.size / size', 'had.size / / size'), ['ring.ts:31', 'had.size / / size']],
    [
      'a missing default export',
      (it) => it.replace('export default', 'const x ='),
      ['exports no scenario', 'export default define'],
    ],
    [
      'a parameter without a range',
      (it) => it.replace('min: 3, max: 1000, ', ''),
      ['ring.ts:22', 'parameter size has no min', 'min: 1'],
    ],
    ['an unknown import', (it) => it.replace('@peerlab/engine', '@peerlab/engines'), ['ring.ts:1', '@peerlab/engines']],
    [
      'an import of an internal file',
      (it) => it.replace('@peerlab/engine', './define-scenario.ts'),
      ['ring.ts:1', 'Import from "@peerlab/engine" instead'],
    ],
    [
      'an ID that a built-in scenario uses',
      (it) => it.replace('token-ring', 'gossip'),
      ['ring.ts:18', 'choose a different id'],
    ],
    ['an error in a handler', (it) => it.replace("report('has-token')", 'reprot()'), ['reprot', 'ring.ts, line 11']],
    [
      'a create() that returns nothing',
      (it) => it.replace('return worldOf', 'worldOf'),
      ['create returned undefined', 'worldOf('],
    ],
    [
      'a top-level error',
      (it) => `${it}throw new Error('early')`,
      ['threw an error while loading: early', 'ring.ts, line 36'],
    ],
    [
      'an error in a metric',
      (it) => it.replace('had.size / size', 'had.none.size'),
      ['"token-ring" threw an error during the run: Cannot read', 'ring.ts, line 31'],
    ],
  ])('reports the file, line, and fix for %s', async (_, change, expected) => {
    fakeThreads()
    writeFileSync(join(folder, 'ring.ts'), text(change))
    const { code, stderr } = await run('./ring.ts', '--seed', '7')
    expect(code).toBe(3)
    for (const part of expected) expect(stderr).toContain(part)
    writeFileSync(join(folder, 'ring.ts'), text())
  })

  function writeWithImport(statement) {
    mkdirSync(join(folder, 'protocols'), { recursive: true })
    writeFileSync(join(folder, 'protocols', 'pair.ts'), `export function pass(): void {\n  ${statement}\n}\n`)
    const source = text((it) => it.replace("report('has-token')", "report('has-token'); pass()"))
    writeFileSync(join(folder, 'pair.ts'), `import { pass } from './protocols/pair.ts'\n${source}`)
  }

  it("an exception names the imported file that threw it, even if that file has the scenario's name", async () => {
    writeWithImport("throw new Error('no token')")
    const { stderr } = await run('./pair.ts', '--seed', '7')
    expect(stderr).toMatch(/thrown in protocols.pair\.ts, line 2\./)
  })

  it('a sweep names the file and line that threw an exception', async () => {
    writeWithImport("throw new Error('no token')")
    const child = start(['sweep', './pair.ts', '--seeds', '1..1', '--out', 'thrown.jsonl'], { cwd: folder })
    let stderr = ''
    child.stderr.on('data', (chunk) => (stderr += String(chunk)))
    await once(child, 'close')
    expect(stderr).toMatch(/thrown in protocols.pair\.ts, line 2\./)
  })

  it.each([
    [['run', './pair.ts', '--seed', '7']],
    [['sweep', './pair.ts', '--seeds', '1..1000', '--out', 'loop.jsonl']],
  ])('an infinite loop in an imported file stops the command and names the line: %j', async (command) => {
    writeWithImport('for (;;);')
    const child = start(command, { cwd: folder, env: { PEERLAB_PATIENCE: '50' } })
    let stderr = ''
    child.stderr.on('data', (chunk) => (stderr += String(chunk)))
    const [code] = await once(child, 'close')
    expect(stderr).toMatch(/the loop in protocols.pair\.ts, line 2 was still running/)
    expect(code).toBe(3)
  })

  it('a custom scenario is stopped after ten million events unless --until is set', async () => {
    fakeThreads()
    const finish = vi.spyOn(Run.prototype, 'finish').mockReturnValue('events')
    const refusal = await cliErrorOf(() => runScenario(terminal(), { what: join(folder, 'ring.ts'), extraArgs: [] }))
    expect(refusal).toMatch(/^3 Scenario "token-ring" was still running after .*\n.*isOver.*ring\.ts.*--until/)
    for (const args of [['./ring.ts', '--until', '5'], ['hello']]) await call(['run', ...args], { cwd: folder })
    expect(finish.mock.calls.map(([options]) => options?.maxEvents)).toEqual([10_000_000, Infinity, Infinity])
  })

  it('suggested commands refer to a custom scenario by its path, and a local file never shadows a built-in scenario in a link', async () => {
    fakeThreads()
    writeFileSync(join(folder, 'hello.ts'), 'not code')
    expect((await run('peerlab:hello?seed=1')).code).toBe(0)
    rmSync(join(folder, 'hello.ts'))
    expect((await run('./ring.ts', '--set', 'a=1')).stderr).toContain('npx peerlab scenarios ./ring.ts\n')
    expect((await call(['scenarios', './ring.ts'], { cwd: folder })).stdout).toContain(
      'npx peerlab run ./ring.ts --seed 7',
    )
  })

  it("an error's line number comes from its innermost cause, even if the filename contains special characters", () => {
    const at = (line: number, cause?: Error): Error =>
      Object.assign(new Error('', { cause }), { stack: `    at /x/a+b.ts:${line}:1` })
    expect(locateError(at(12, at(34)), new Map([['/x/a+b.ts', 'a+b.ts']]))).toBe(
      'The error was thrown in a+b.ts, line 34.',
    )
    expect(locateError(at(12), new Map([['/x/b.ts', 'b.ts']]))).toBeUndefined()
    expect(locateError('text', new Map([['/x/a+b.ts', 'a+b.ts']]))).toBeUndefined()
  })
})
