import { tmpdir } from 'node:os'
import { stripVTControlCharacters } from 'node:util'
import { engineVersion, findScenario, fromLink, Run } from '@peerlab/engine'
import { describe, expect, it } from 'vitest'
import { call, peerlab, type SpawnOptions } from '../support/peerlab.ts'

interface Result {
  readonly [key: string]: unknown
  readonly fingerprint: string
  readonly measures: { readonly [name: string]: number | null }
}

async function run(args: readonly string[], how?: SpawnOptions): Promise<Result> {
  const { code, stdout, stderr } = await call(['run', ...args, '--json'], how)
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return JSON.parse(stdout) as Result
}

const anyDrawing = /[\u2500-\u257f·✓]/

describe('a replay link with a fingerprint', () => {
  const link = 'peerlab:gossip?seed=7&size=20'
  const linkWithFingerprint = (fingerprint: string, version: string): string =>
    `${link}&at=100&fingerprint=${fingerprint}&version=${version}`

  it('replays without a warning if the fingerprint matches, regardless of the version', async () => {
    const { fingerprint } = await run([link])
    expect((await run([linkWithFingerprint(fingerprint, '0.0.1')])).fingerprint).toBe(fingerprint)
  })

  it("exits with code 1 and gives the likely cause if the fingerprint doesn't match", async () => {
    const old = await call(['run', linkWithFingerprint('0123', '0.0.1')])
    expect(old.code).toBe(1)
    expect(old.stdout).toContain('Gossip, seed 7')
    expect(old.stderr).toMatch(
      /^This replay doesn't match .+ fingerprint 0123\)\. The link was created with engine version 0\.0\.1, .+\.\n$/,
    )
    const changed = await call(['run', linkWithFingerprint('0123', engineVersion)])
    expect(changed.code).toBe(1)
    expect(changed.stderr).toContain('Either the link or the engine has been modified')
  })

  it('skips the fingerprint check if --until stops the run early', async () => {
    expect(await call(['run', linkWithFingerprint('0123', '0.0.1'), '--until', '50'])).toMatchObject({
      code: 0,
      stderr: '',
    })
  })
})

describe('peerlab run --json', () => {
  it('prints exactly the documented keys, with every parameter and metric', async () => {
    const result = await run(['gossip', '--seed', '7', '--set', 'fanout=1'])
    expect(Object.keys(result)).toEqual([
      'scenario',
      'seed',
      'parameters',
      'fingerprint',
      'time',
      'events',
      'messages',
      'measures',
      'wallSeconds',
      'rssBytes',
    ])
    const { parameters, measures } = findScenario('gossip')
    expect(Object.keys(result['parameters'] as object)).toEqual(Object.keys(parameters))
    expect(result['parameters']).toMatchObject({ fanout: 1, size: 60 })
    expect(Object.keys(result.measures)).toEqual(measures.map(({ name }) => name))
    expect(result.measures).toMatchObject({ time100: null })
  })

  it('prints the same results as running the engine directly', async () => {
    const { wallSeconds, rssBytes, ...result } = await run(['gossip', '--seed', '7'])
    const direct = new Run({ scenario: 'gossip', seed: 7 })
    direct.finish()
    const { simulation } = direct.session
    expect(result).toEqual({
      scenario: 'gossip',
      seed: 7,
      parameters: direct.parameters,
      fingerprint: simulation.fingerprint,
      time: simulation.lastEventTime,
      events: simulation.events,
      messages: simulation.packets.sent,
      measures: direct.world.measures(),
    })
    expect(wallSeconds).toBeGreaterThan(0)
    expect(rssBytes).toBeGreaterThan(1e7)
  })

  it('has a fingerprint that depends on the seed but not on the current directory', async () => {
    const first = await run(['gossip', '--seed', '7'])
    const again = await run(['gossip', '--seed', '7'], { cwd: process.cwd() })
    const other = await run(['gossip', '--seed', '8'])
    expect(again.fingerprint).toBe(first.fingerprint)
    expect(other.fingerprint).not.toBe(first.fingerprint)
  })

  it('replays a link with the same fingerprint as the equivalent options', async () => {
    const direct = await run(['gossip', '--seed', '7', '--set', 'size=12', '--set', 'loss=0.25'])
    const replayed = await run(['peerlab:gossip?seed=7&size=12&loss=0.25'])
    const changed = await run(['peerlab:gossip?seed=7&size=12&loss=0.25&do=crash@60~{"node":3}'])
    expect(replayed.fingerprint).toBe(direct.fingerprint)
    expect(changed.fingerprint).not.toBe(direct.fingerprint)
  })

  it('stops at the time given by --until, including 0', async () => {
    expect((await run(['gossip', '--seed', '7', '--until', '100']))['time']).toBeLessThanOrEqual(100)
    expect((await run(['gossip', '--seed', '7', '--until', '0']))['time']).toBe(0)
  })

  it('reports a passed check and the same fingerprint with --check', async () => {
    const checked = await run(['gossip', '--seed', '7', '--check'])
    const plain = await run(['gossip', '--seed', '7'])
    expect(checked['check']).toEqual({ passed: true, difference: null })
    expect(checked.fingerprint).toBe(plain.fingerprint)
  })
})

describe('peerlab run without --json', () => {
  it('prints the metrics with units, both curves, and a replay link', async () => {
    const { code, stdout, stderr } = await call(['run', 'gossip', '--seed', '7', '--set', 'fanout=2'])
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    expect(stdout).toMatch(/time to 50% +[\d.,]+ ms/)
    expect(stdout).toMatch(/informed +[\d.]+%/)
    expect(stdout).toContain('·· formula: random-peer model')
    const [, link] = /To replay: npx peerlab run "(.+)"\n/.exec(stdout)!
    expect(fromLink(link!)).toMatchObject({ scenario: 'gossip', seed: 7, parameters: { fanout: 2 } })
  })

  it("doesn't use color in a pipe, even with FORCE_COLOR", async () => {
    const { stdout } = await peerlab(['run', 'gossip', '--seed', '7'], { env: { FORCE_COLOR: '1' } })
    expect(stdout).toBe(stripVTControlCharacters(stdout))
  })

  it("describes the chart's curves in words with --plain, whether the flag comes before or after the command", async () => {
    const after = await call(['run', 'gossip', '--seed', '7', '--check', '--plain'])
    const before = await call(['--plain', 'run', 'gossip', '--seed', '7', '--check'])
    const withoutClock = (text: string): string => text.replace(/Took .+ s/, '')
    expect(withoutClock(before.stdout)).toBe(withoutClock(after.stdout))
    expect(after.stdout).not.toMatch(anyDrawing)
    expect(after.stdout).toMatch(/At [\d.,]+ ms: informed [\d.]+%; formula/)
    expect(after.stdout).toContain('Check passed')
  })

  it('omits the chart if no message was published during the run', async () => {
    const { code, stdout } = await call(['run', 'gossip', '--seed', '7', '--set', 'rumors=0'])
    expect(code).toBe(0)
    expect(stdout).toContain('not reached')
    expect(stdout).not.toMatch(anyDrawing)
  })

  it("prints the main help without arguments outside a workspace, and a command's options with --help", async () => {
    const [none, asked, run] = await Promise.all([
      peerlab([], { cwd: tmpdir(), env: { PEERLAB_WORKSPACE: undefined } }),
      call(['--help']),
      call(['run', '--help']),
    ])
    expect(none).toEqual(asked)
    expect(none.code).toBe(0)
    for (const word of ['start', 'scenarios', 'run', '--plain', 'Exit codes']) expect(none.stdout).toContain(word)
    for (const name of ['seed', 'set', 'until', 'check', 'json', 'lab']) expect(run.stdout).toContain(`--${name}`)
  })
})
