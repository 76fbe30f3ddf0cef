import { mkdirSync, mkdtempSync, readFileSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ArenaResult } from '@peerlab/engine/judging'
import { BatchProgress } from '../../shared/batch/progress.ts'
import { exitOnSignals } from '../../shared/batch/stop-signals.ts'
import type { Context } from '../../shared/context.ts'
import { OutputFile } from '../../shared/output-file.ts'
import { requireNode, UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { requireLab } from '../../labs/resolve-lab.ts'
import { labsFolder } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { openInBrowser } from '../../shared/browser/open-browser.ts'
import { readSeeds } from '../sweep/seeds.ts'
import { renderArenaPage, isArenaPage } from './arena-page.ts'
import { bundleFiles } from './bundle-files.ts'
import { gameLabs } from './game-labs.ts'
import { playArena, type ArenaOptions } from './play-arena.ts'
import { displayName, type EnteredFile } from './players.ts'
import { readFiles } from './read-files.ts'
import { minPlayersWithoutBots, withBotOrigins, writeBots, type Bot } from './bots.ts'
import { showResult } from './show-result.ts'

export interface ArenaRequest {
  readonly lab: string | undefined
  readonly files: readonly string[]
  readonly seeds: string
  /**
   * Whether to add the built-in bots. By default, they join if there are fewer than {@link minPlayersWithoutBots}
   * files.
   */
  readonly bots?: boolean
  readonly onlyBots?: boolean
  readonly out?: string
  readonly json?: boolean
  readonly open?: boolean
}

/** Running more seeds than this would take hours. */
const maxSeeds = 1000

/** Implements `peerlab arena`, which runs several people's lab files in one network. */
export async function runArena(context: Context, request: ArenaRequest): Promise<void> {
  requireNode('The arena')
  const { out, err } = context
  const manifest = resolveGameLab(request.lab)
  const seeds = readSeeds(request.seeds)
  if (seeds.count > maxSeeds)
    throw new UsageError(`--seeds lists ${seeds.count} seeds, but the maximum is ${maxSeeds}.`)
  const page = request.json === true && request.out === undefined ? undefined : preparePageFile(manifest, request.out)
  exitOnSignals()
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-arena-'))
  process.once('exit', () => tryRemoveFolder(folder))
  const paths = request.files.length === 0 ? [join(labsFolder, manifest.id)] : request.files
  const { files: players, notes } = await readFiles(manifest, request.onlyBots === true ? [] : paths, folder)
  for (const note of notes) err.line(note)
  const bots = (request.bots ?? players.length < minPlayersWithoutBots) ? await writeBots(manifest, folder) : []
  let done = 0
  const progress = new BatchProgress(context, 'runs', () => ({ parts: seeds.count, done, before: 0, failed: 0 }))
  const result = await playFiles(manifest, [players, bots], {
    seeds: Array.from({ length: seeds.count }, (_, i) => seeds.at(i)),
    onPlayed: (played) => (done = played),
  }).finally(() => progress.end())
  if (request.json === true) out.line(JSON.stringify(result))
  else showResult(context, result)
  if (page === undefined) return
  page.write(await renderArenaPage(result))
  const line = `Replays and per-player details: ${formatArgument(page.path)}`
  if (request.json === true) err.line(line)
  else out.line(line)
  if (request.open === true) openInBrowser(context, page.path)
}

export async function playFiles(
  manifest: Manifest,
  [players, bots]: readonly [readonly EnteredFile[], readonly Bot[]],
  options: ArenaOptions,
): Promise<ArenaResult> {
  const files = [...players, ...bots]
  const scripts = await bundleFiles(manifest, files, options.concurrency)
  const entries = files.map((file, i) => ({
    name: displayName(file),
    isSample: i >= players.length,
    script: scripts[i]!,
  }))
  return withBotOrigins(await playArena(manifest.id, entries, options), bots)
}

function resolveGameLab(text: string | undefined): Manifest {
  const games = gameLabs()
  const hint =
    games.length === 0
      ? 'None of the labs here has a game. A lab defines one in contract/game.ts.'
      : `For example: npx peerlab arena ${games[0]!.id}\nLabs with a game: ${games.map(({ id }) => id).join(', ')}`
  if (text === undefined) throw new UsageError('Missing the name of a lab.', hint)
  const manifest = requireLab(text)
  if (games.some(({ id }) => id === manifest.id)) return manifest
  throw new UsageError(`Lab ${manifest.id} doesn't have an arena game.`, hint)
}

function preparePageFile({ id }: Manifest, requestedPath: string | undefined): OutputFile {
  const folder = join(workspaceRoot, '.peerlab', 'arena')
  if (requestedPath === undefined) mkdirSync(folder, { recursive: true })
  const example = `${id}.html`
  const file = new OutputFile(requestedPath ?? join(folder, example), { option: '--out', example })
  file.check()
  const existing = statSync(file.path, { throwIfNoEntry: false })
  if (existing?.isFile() === true && existing.size > 0 && !isArenaPage(readFileSync(file.path, 'latin1'))) {
    throw new UsageError(
      `${formatArgument(file.path)} already exists and isn't an arena page, so Peerlab won't overwrite it.`,
      'Choose another file with --out, or delete this one first.',
    )
  }
  return file
}
