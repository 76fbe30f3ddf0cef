/** Tests the real `peerlab sweep` when it's interrupted, killed, and resumed. */
import { engineVersion, Run } from '@peerlab/engine'
import { appendFileSync, existsSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { call, waitForExit, start, type CommandResult } from '../support/peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const folder = createTempDir()

/** 300 runs, some of which never reach every node. */
const sweep = ['sweep', 'gossip', '--set', 'fanout=1..6', '--set', 'size=50', '--seeds', '1..50']
const runsOfSweep = 300

const pathOf = (name: string): string => join(folder, `${name}.jsonl`)
const linesOf = (name: string): readonly string[] => readFileSync(pathOf(name), 'utf8').split('\n').slice(0, -1)
const sorted = (name: string): readonly string[] => linesOf(name).toSorted()

/** Uses one worker thread by default, because each worker has to load the engine. */
function sweepInto(name: string, ...more: readonly string[]): Promise<CommandResult> {
  return call([...sweep, '--out', pathOf(name), '--jobs', '1', ...more])
}

interface Interrupted {
  /** The result file's base name. */
  readonly name: string
  readonly ended: CommandResult
}

/**
 * Sends a signal to a sweep once the sweep has written a few lines. Retries if the sweep finishes before it handles the
 * signal.
 */
async function interrupted(signal: NodeJS.Signals): Promise<Interrupted> {
  for (let attempt = 1; attempt <= 20; attempt++) {
    const name = `${signal}-${attempt}`
    const child = start([...sweep, '--out', pathOf(name), '--jobs', '2'])
    const end = waitForExit(child)
    while (child.exitCode === null && (!existsSync(pathOf(name)) || linesOf(name).length < 5)) {
      await setTimeout(5) // poll the result file
    }
    child.kill(signal)
    const ended = await end
    if (linesOf(name).length < runsOfSweep) return { name, ended }
  }
  throw new Error('the sweep finished before every interruption, so it needs more runs')
}

let allLines: readonly string[]

beforeAll(async () => {
  const { code, stdout, stderr } = await sweepInto('whole', '--jobs', '3')
  expect({ code, stdout }).toEqual({
    code: 0,
    stdout: `Saved 300 runs to ${pathOf('whole')}.\nTo see the results, run: npx peerlab sweep merge "${pathOf('whole')}"\n`,
  })
  expect(stderr).toContain('Gossip: 300 runs across 6 points with 50 seeds (1..50).\n  fanout: 1, 2, 3, 4, 5, 6\n')
  allLines = sorted('whole')
}, 120_000)

describe('peerlab sweep', () => {
  it("writes each run's results and the engine version", () => {
    const expected = [1, 2, 3, 4, 5, 6].flatMap((fanout) =>
      Array.from({ length: 50 }, (_, i) => {
        const run = new Run({ scenario: 'gossip', seed: i + 1, parameters: { fanout, size: 50 } })
        run.finish()
        const { fingerprint, lastEventTime, events, packets } = run.session.simulation
        return JSON.stringify({
          scenario: 'gossip',
          seed: i + 1,
          parameters: run.parameters,
          version: engineVersion,
          fingerprint,
          time: lastEventTime,
          events,
          messages: packets.sent,
          measures: run.world.measures(),
        })
      }),
    )
    expect(allLines).toEqual(expected.toSorted())
  })

  it('resumes without losing results after being killed while writing a result line', async () => {
    const { name } = await interrupted('SIGKILL')
    const kept = linesOf(name)
    expect(kept.length).toBeGreaterThanOrEqual(5)
    // Simulate a partially written line.
    truncateSync(pathOf(name), Buffer.byteLength(kept.map((line) => `${line}\n`).join('')))
    appendFileSync(pathOf(name), allLines[0]!.slice(0, 70))
    const { code, stderr } = await sweepInto(name)
    expect(code).toBe(0)
    expect(stderr).toContain('Took over a stale lock from process')
    expect(stderr).toContain('That run will be repeated.')
    expect(stderr).toContain(`Skipping ${kept.length} runs that are already in the file.`)
    expect(linesOf(name).slice(0, kept.length)).toEqual(kept)
    expect(sorted(name)).toEqual(allLines)
  })

  it.skipIf(process.platform === 'win32')(
    'on Ctrl+C, leaves only complete lines and explains how to resume',
    async () => {
      const { name, ended } = await interrupted('SIGINT')
      const { length } = linesOf(name)
      expect(ended.code).toBe(130)
      expect(ended.stderr).toContain(`Interrupted. Saved ${length} of 300 runs to ${pathOf(name)}\n`)
      expect(ended.stderr).toContain('Run the same command again to resume.\n')
      expect(existsSync(`${pathOf(name)}.lock`)).toBe(false)
      expect(allLines).toEqual(expect.arrayContaining([...linesOf(name)]))
    },
  )
})

it('--topology gives the same result as a single run, and never mixes two networks', async () => {
  const links = join(folder, 'links.csv')
  const sweepOver = (latency: number, name: string): Promise<CommandResult> => {
    writeFileSync(links, `from,to,latency\na,b,${latency}\nb,c,10\n`)
    return call(['sweep', 'gossip', '--topology', links, '--seeds', '7', '--out', pathOf(name)])
  }
  await sweepOver(10, 'near')
  const single = await call(['run', 'gossip', '--topology', links, '--seed', '7', '--json'])
  expect(JSON.parse(linesOf('near')[0]).fingerprint).toBe(JSON.parse(single.stdout).fingerprint)
  expect((await sweepOver(10, 'near')).stderr).toContain('Skipping 1 run')
  expect((await sweepOver(90, 'near')).stderr).toContain('has a different network')
  await sweepOver(90, 'far')
  expect((await call(['sweep', 'merge', pathOf('near'), pathOf('far')])).stderr).toContain('on different networks')
})
