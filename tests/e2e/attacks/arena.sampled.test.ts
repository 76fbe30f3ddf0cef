/**
 * Plays each game with twelve correct, incomplete, buggy, and malicious submissions, and checks that they're isolated.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { applyMistake, type ArenaResult, type ArenaRow, type Mistake } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { bundleFiles } from '../../../cli/simulate/arena/bundle-files.ts'
import { playArena, type ArenaEntry } from '../../../cli/simulate/arena/play-arena.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { releaseTest, sample } from '../../support/sample.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const folder = createTempDir()

interface GameFixture {
  /** The signature of a frequently called handler in the reference solution. */
  readonly handler: string
  /** Code that floods other nodes from that handler. */
  readonly flood: string
  /** The name of a known-wrong solution that still runs. */
  readonly mistake: string
}

const games: Readonly<Record<string, GameFixture>> = {
  '10-swarm': {
    handler: 'onMessage(from: Address, message: Message): void {',
    flood: "for (let i = 0; i < 9000; i++) this.#host.send(from, { type: 'choke' })",
    mistake: 'takes-the-commonest',
  },
  '03-gossip': {
    handler: 'onMessage(from: Address, message: GossipMessage): void {',
    flood: "for (let i = 0; i < 9000; i++) this.#host.send(from, { type: 'have', ids: ['no such rumor'] })",
    mistake: 'tells-one-too-many',
  },
  '05-eclipse': {
    handler: 'answered(address: Address): void {',
    flood: "for (;;) this.#host.report('answer', [address])",
    mistake: 'forgets-the-key',
  },
}

async function createSubmissions(lab: string): Promise<Readonly<Record<string, string>>> {
  const { handler, flood, mistake: name } = games[lab]!
  const manifest = findManifest(lab)
  const { solution: solutionDir } = foldersOf(lab)
  const solution = readFileSync(join(solutionDir, manifest.files[0]!), 'utf8')
  const { mistakes } = (await import(join(solutionDir, 'mistakes.ts'))) as { readonly mistakes: readonly Mistake[] }
  const mistake = mistakes.find((each) => each.name === name) ?? mistakes[0]!
  const withCode = (code: string): string => {
    if (!solution.includes(handler)) throw new Error(`The reference solution of ${lab} no longer contains: ${handler}`)
    return solution.replace(handler, () => `${handler}\n${code}`)
  }
  return {
    right: solution,
    'also-right': `// Mine.\n${solution}`,
    lazy: starterText(manifest, manifest.files[0]!),
    wrong: applyMistake(solution, mistake),
    loops: withCode('for (;;);'),
    floods: withCode(flood),
    throws: withCode("throw new Error('not today')"),
    // The garbage collector doesn't scan arrays of doubles, so this fills the heap much faster.
    'eats-memory': withCode('const all: unknown[] = []; for (;;) all.push(new Array(100_000).fill(0.5))'),
    'changes-prototypes': `${solution}
      Array.prototype.push = function () { return 0 }
      Map.prototype.get = () => undefined
      ;(Object.prototype as any).toJSON = () => ({ ok: true, effects: [] })`,
    // This throws if two nodes can see each other through a shared global.
    'looks-for-others': withCode(`const seen = ((globalThis as any).seen ??= new Set())
      seen.add(this)
      if (seen.size > 1) throw new Error('I see another node')`),
    'does-not-compile': `${solution}\n}`,
    'exports-nothing': 'const nothing = 1\nvoid nothing',
  }
}

interface GameOutcome {
  readonly entries: readonly ArenaEntry[]
  readonly result: ArenaResult
  readonly row: (name: string) => ArenaRow
}

const played = new Map<string, Promise<GameOutcome>>()

/** Plays a game with one network at a time, and caches the result for all tests. */
function playOnce(lab: string): Promise<GameOutcome> {
  if (!played.has(lab))
    played.set(
      lab,
      entriesOf(lab).then((entries) => play(lab, entries, 1)),
    )
  return played.get(lab)!
}

async function entriesOf(lab: string): Promise<readonly ArenaEntry[]> {
  const sources = await createSubmissions(lab)
  const files = Object.entries(sources).map(([name, text]) => {
    writeFileSync(join(folder, `${name}.ts`), text)
    return { name, folder, file: `${name}.ts` }
  })
  const scripts = await bundleFiles(findManifest(lab), files)
  const entries = files.map(({ name }, i) => ({ name, isSample: false, script: scripts[i]! }))
  return lab === '05-eclipse' ? [...entries, ...(await attacker())] : entries
}

async function play(lab: string, entries: readonly ArenaEntry[], concurrency: number): Promise<GameOutcome> {
  // Testing parallelism takes more than one network.
  const seeds = lab === '03-gossip' ? [1, 2] : [1]
  const result = await playArena(lab, entries, { seeds, concurrency })
  const row = (name: string): ArenaRow => result.tables[0]!.rows.find((each) => each.name === name)!
  return { entries, result, row }
}

async function attacker() {
  const [script] = await bundleFiles(findManifest('05-eclipse'), [
    { name: 'a', folder: foldersOf('05-eclipse').solution, file: 'attacker.ts' },
  ])
  return [{ name: 'attacker', isSample: true, script: script! }]
}

/** Every game plays in the same sandbox, so one game is enough to reach each of its guards. */
const labs = sample(Object.keys(games), (lab) => lab === '10-swarm')

test.each(labs)('in %s, a broken or malicious submission lowers only its own score', async (lab) => {
  const { result, row } = await playOnce(lab)
  expect(result.tables[0]!.rows).toHaveLength(12)
  for (const name of ['right', 'also-right']) {
    expect(row(name)).toMatchObject({ problem: null, breaks: [] })
    expect(row(name).score).toBeGreaterThan(0)
    // It takes more seeds than this to separate ranks, so compare the scores.
    const sign = result.tables[0]!.score.better === 'more' ? 1 : -1
    for (const bad of ['loops', 'throws'])
      expect(sign * row(name).score!, `${name} scores better than ${bad}`).toBeGreaterThan(sign * row(bad).score!)
    for (const bad of ['eats-memory', 'does-not-compile', 'exports-nothing'])
      expect(row(name).place, `${name} ranks above ${bad}`).toBeLessThan(row(bad).place)
  }
  expect(row('also-right')).toMatchObject({ score: row('right').score, place: row('right').place })
  const problems = Object.fromEntries(result.tables[0]!.rows.map(({ name, problem }) => [name, problem]))
  expect(problems).toMatchObject({
    loops: expect.stringMatching(/infinite loop in \w+/) as string,
    throws: expect.stringMatching(/not today/) as string,
    'eats-memory': expect.stringMatching(/exceeded the memory limit/) as string,
    'does-not-compile': expect.stringMatching(/does-not-compile\.ts:\d+/) as string,
    'exports-nothing': expect.stringMatching(/must export a class/) as string,
    'looks-for-others': null,
  })
  expect(problems['floods']).toMatch(/more than|exceeded the limit/)
})

releaseTest('the leaderboard is the same whether networks run sequentially or in parallel', async () => {
  const one = await playOnce('03-gossip')
  const two = await play('03-gossip', one.entries, 2)
  expect(two.result).toEqual(one.result)
})
