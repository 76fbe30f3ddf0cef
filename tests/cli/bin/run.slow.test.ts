import { tmpdir } from 'node:os'
import { stripVTControlCharacters } from 'node:util'
import { describe, expect, it } from 'vitest'
import { finished } from '../../support/scenario-runs.ts'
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

describe('a replay link with a fingerprint', () => {
  const link = 'peerlab:gossip?seed=7&size=20'
  const linkWithFingerprint = (fingerprint: string, version: string): string =>
    `${link}&at=100&fingerprint=${fingerprint}&version=${version}`

  it('replays without a warning if the fingerprint matches, regardless of the version', async () => {
    const { fingerprint } = await run([link])
    expect((await run([linkWithFingerprint(fingerprint, '0.0.1')])).fingerprint).toBe(fingerprint)
  })
})

describe('peerlab run --json', () => {
  it('prints the same results as running the engine directly', async () => {
    const { wallSeconds, rssBytes, ...result } = await run(['gossip', '--seed', '7'])
    const direct = finished('gossip', 7)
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
})

describe('peerlab run without --json', () => {
  it("doesn't use color in a pipe, even with FORCE_COLOR", async () => {
    const { stdout } = await peerlab(['run', 'gossip', '--seed', '7'], { env: { FORCE_COLOR: '1' } })
    expect(stdout).toBe(stripVTControlCharacters(stdout))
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
