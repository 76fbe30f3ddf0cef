/** Tests player selection and output for `peerlab arena`. The fake bundler rejects every file, so no lab code runs. */
import type { ArenaResult } from '@peerlab/engine/judging'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { transform } from 'esbuild'
import { describe, expect, test } from 'vitest'
import { renderArenaPage } from '../../../../cli/simulate/arena/arena-page.ts'
import { bundleFiles } from '../../../../cli/simulate/arena/bundle-files.ts'
import type * as Arena from '../../../../cli/simulate/arena/run-arena.ts'
import { withBotOrigins, writeBots } from '../../../../cli/simulate/arena/bots.ts'
import { graderPrograms } from '../../../../cli/grading/programs/programs.ts'
import { protections } from '../../../../cli/grading/sandbox/protections.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { dirWith, filesOf, gossip, writeFiles } from '../../support/class.ts'
import { fakeProcesses, fakeThreads, cliErrorOf, restoreAfterEach } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { beginWithLabs, inWorkspace, runCli, workspace } from '../../support/workspace.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const { runArena } = await inWorkspace<typeof Arena>('simulate/arena/run-arena.ts')
// Call these functions before mocking, because their first call spawns real processes. The HTML page needs the real
// esbuild process.
await graderPrograms()
protections()
await transform('')

// Every run registers an exit listener that removes its temporary directory.
process.setMaxListeners(30)

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip')

/** Makes the bundler fail on every file, with the filename as the error. */
function fakeArena(): void {
  fakeProcesses((child, order) => child.emit('message', { problem: (order as { file: string }).file }))
  fakeThreads((_, thread) => thread.emit('message', { kind: 'begun', roles: [] }))
}

describe('peerlab arena', () => {
  test.each([
    ['', 'yours', true],
    [' --no-bots', 'yours', false],
    [' --only-bots', '', true],
    [' five', 'a b c d e', true],
    [' five f.ts', 'a b c d e f', false],
    [' five f.ts --bots', 'a b c d e f', true],
  ])('the command-line arguments "%s" select the players "%s" (bots included: %s)', async (args, own, hasSamples) => {
    fakeArena()
    writeFiles(
      workspace,
      Object.fromEntries([...'abcdef'].map((name) => [`${name === 'f' ? '' : 'five/'}${name}.ts`, ''])),
    )
    process.chdir(workspace)
    const { out, err } = await runCli(`arena gossip${args} --json --seeds 4,7`)
    const { tables, seeds } = JSON.parse(out) as ArenaResult
    const names = (wantBots: boolean): string[] =>
      tables[0]!.rows.flatMap(({ name, isSample }) => (isSample === wantBots ? [name] : []))
    expect(names(false).join(' ')).toEqual(own)
    expect(names(true).length > 0).toEqual(hasSamples)
    expect(seeds).toEqual([4, 7])
    expect(err).toBe('')
    expect(tables[0]!.rows.filter(({ name, problem }) => problem !== `${name.replace('yours', 'gossip')}.ts`)).toEqual(
      [],
    )
    expect(existsSync('.peerlab')).toBe(false)
  })

  test('writes an HTML page and prints its path, using stderr for the path when --json is set', async () => {
    fakeArena()
    const page = join(workspace, '.peerlab', 'arena', '03-gossip.html')
    const { out, err } = await runCli('arena gossip --no-bots', { isTTY: true })
    expect(out).toEqual(expect.stringMatching(/yours couldn't play[^]*03-gossip\.html"\n$/))
    expect(err).toBe('')
    expect(readFileSync(page, 'utf8')).toContain('20 runs, each in a different network')
    process.chdir(createTempDir())
    const json = await runCli('arena gossip --no-bots --json --seeds 1..1000 --out a.html')
    expect((JSON.parse(json.out) as ArenaResult).seeds).toHaveLength(1000)
    expect(json.err).toEqual(expect.stringContaining('a.html'))
    expect(readdirSync('.')).toEqual(['a.html'])
    expect(process.listenerCount('SIGINT')).toBeGreaterThan(0)
  })

  test('reports an excluded submission on stderr, so that --json stays valid', async () => {
    fakeArena()
    const folder = dirWith({ 'ann/src/gossip (1).ts': 'a', 'bob/report.pdf': '' })
    process.chdir(folder)
    const { out, err } = await runCli('arena gossip . --no-bots --json --seeds 1')
    expect((JSON.parse(out) as ArenaResult).tables[0]!.rows.map(({ name }) => name)).toEqual(['ann'])
    expect(err).toContain("bob doesn't play: gossip.ts is missing (found report.pdf).")
  })

  test('--out replaces an earlier arena page but refuses to overwrite any other file', async () => {
    fakeArena()
    const folder = dirWith({ 'notes.html': '<!doctype html>mine', 'old.html': await renderArenaPage(resultWith()) })
    const play = (page: string) =>
      runArena(terminal(), { lab: 'gossip', files: [], seeds: '1', bots: false, out: join(folder, page) })
    expect(await cliErrorOf(() => play('notes.html'))).toMatch(/^2 .*isn't an arena page/)
    await play('old.html')
    expect(filesOf(folder)).toEqual({
      'notes.html': '<!doctype html>mine',
      'old.html': expect.stringContaining('Arena 03-gossip') as string,
    })
  })

  test.each<[request: Partial<Arena.ArenaRequest>, expected: RegExp]>([
    [{ lab: undefined }, /^2 Missing the name of a lab\.\n.*arena 03-gossip\nLabs with a game: 03-gossip$/],
    [{ lab: 'hello' }, /^2 Lab 00-hello doesn't have an arena game/],
    [{ seeds: '1..1001' }, /^2 --seeds lists 1001 seeds/],
    [{ out: workspace }, /^2 --out must be a file[^]*03-gossip\.html/],
  ])('rejects invalid arguments before running any match (%#)', async (request, expected) => {
    fakeArena()
    expect(await cliErrorOf(() => runArena(terminal(), { lab: 'gossip', files: [], seeds: '1', ...request }))).toMatch(
      expected,
    )
  })
})

test('bundleFiles throws when the bundler crashes, instead of reporting the crash as an error in a submission', async () => {
  fakeProcesses((child) => child.end())
  await expect(bundleFiles(findManifest('03-gossip'), [{ name: 'a', folder: '.', file: 'a.ts' }])).rejects.toThrow(
    "the bundler isn't working",
  )
})

test('writeBots writes distinct bots, and writes no bots for a lab that has no arena game', async () => {
  const folder = createTempDir()
  const samples = await writeBots(gossip, folder)
  expect(new Set(samples.map((bot) => readFileSync(join(bot.folder, bot.file), 'utf8'))).size).toBe(
    Math.max(2, samples.length),
  )
  expect(await writeBots(findManifest('00-hello'), folder)).toEqual([])
})

test("writeBots puts the solution's other files next to the bots, so that they can import them", async () => {
  const folder = createTempDir()
  const [bot] = await writeBots({ ...gossip, files: [...gossip.files, 'mistakes.ts'] }, folder)
  expect(readdirSync(bot.folder)).toContain('mistakes.ts')
})

const row = (name: string, problem: string | null) => ({ name, problem, score: null, breaks: [], place: 1 })
const resultWith = (...tables: readonly (readonly object[])[]): ArenaResult =>
  ({
    ...{ lab: 'a', title: 'Game', rule: 'Win.', seeds: [1], limits: ['<1 s'] },
    tables: tables.map((rows, i) => ({ title: `Table ${i}`, certainty: 'Sure.', rows })),
  }) as unknown as ArenaResult

test("a bot's error points to the solution's line, and a player's error stays as it is", async () => {
  const bots = await writeBots(gossip, createTempDir())
  const problem = `it threw, at ${bots[0].file}:1`
  const { tables } = withBotOrigins(
    resultWith([{ ...row(bots[0].name, problem), isSample: true }, row('ada', problem)]),
    bots,
  )
  expect(tables[0].rows.map((each) => each.problem)).toEqual(['it threw, at solutions/03-gossip/gossip.ts:1', problem])
})

test('the HTML page embeds the result and its script, and escapes player names', async () => {
  const result = resultWith([row('</script><b>', null)])
  const page = await renderArenaPage(result)
  const [, data, script] = /id="result">(.*)<\/script>\n<script>([^]*)<\/script>/.exec(page)!
  expect(JSON.parse(data!)).toEqual(result)
  expect(page.match(/<\/script/g)!).toHaveLength(2)
  expect(script).not.toMatch(/^import |\brequire\(|\n {2}/m)
  for (const part of [/a, one run</, /<li>&\w*#?\d*;1 s<\/li>/, /<style>[^]*\.arena[^]*<\/style>/])
    expect(page).toMatch(part)
})
