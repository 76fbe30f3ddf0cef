import { mkdirSync, mkdtempSync, readFileSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ArenaResult } from '@peerlab/engine/judging'
import { BatchProgress } from '../../shared/batch/progress.ts'
import { exitOnSignals } from '../../shared/batch/stop-signals.ts'
import type { Context } from '../../shared/context.ts'
import { OutputFile } from '../../shared/output-file.ts'
import { WrongUse } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { namedLab } from '../../labs/asked-lab.ts'
import { labsFolder } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { tidyUp } from '../../shared/remove-folder.ts'
import { showInBrowser } from '../../shared/browser/open-browser.ts'
import { readSeeds } from '../sweep/seeds.ts'
import { arenaPage, isArenaPage } from './arena-page.ts'
import { bundleFiles } from './bundle-files.ts'
import { gameLabs } from './game-labs.ts'
import { playArena } from './play-arena.ts'
import type { EnteredFile } from './players.ts'
import { readFiles } from './read-files.ts'
import { company, writeSamples } from './sample-files.ts'
import { showResult } from './show-result.ts'

export interface ArenaRequest {
  readonly lab: string | undefined
  readonly files: readonly string[]
  readonly seeds: string
  /** Undefined: they join where fewer than {@link company} files play. */
  readonly samples?: boolean
  readonly onlySamples?: boolean
  readonly page?: string
  readonly json?: boolean
  readonly open?: boolean
}

/** More would take hours. */
const mostSeeds = 1000

/** `peerlab arena`: files from different people in one network. */
export async function runArena(context: Context, request: ArenaRequest): Promise<void> {
  const { out, err } = context
  const manifest = gameOf(request.lab)
  const seeds = readSeeds(request.seeds)
  if (seeds.count > mostSeeds) throw new WrongUse(`--seeds has ${seeds.count} seeds; ${mostSeeds} are the most.`)
  exitOnSignals()
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-arena-'))
  process.once('exit', () => tidyUp(folder))
  const paths = request.files.length === 0 ? [join(labsFolder, manifest.id)] : request.files
  const { files: own, notes } = await readFiles(manifest, request.onlySamples === true ? [] : paths, folder)
  const page = request.json === true && request.page === undefined ? undefined : pageFile(manifest, request.page)
  for (const note of notes) err.line(note)
  const samples = (request.samples ?? own.length < company) ? await writeSamples(manifest, folder) : []
  const result = await play(
    context,
    manifest,
    [own, samples],
    Array.from({ length: seeds.count }, (_, i) => seeds.at(i)),
  )
  if (request.json === true) out.line(JSON.stringify(result))
  else showResult(context, result)
  if (page === undefined) return
  page.write(await arenaPage(result))
  const line = `The runs, and who did what in them: ${formatArgument(page.path)}`
  if (request.json === true) err.line(line)
  else out.line(line)
  if (request.open === true) showInBrowser(context, page.path)
}

async function play(
  context: Context,
  { id }: Manifest,
  [own, samples]: readonly [readonly EnteredFile[], readonly EnteredFile[]],
  seeds: readonly number[],
): Promise<ArenaResult> {
  let done = 0
  const progress = new BatchProgress(context, 'runs', () => ({ parts: seeds.length, done, before: 0, failed: 0 }))
  try {
    const files = [...own, ...samples]
    const scripts = await bundleFiles(files)
    const entries = files.map(({ name }, i) => ({ name, isSample: i >= own.length, script: scripts[i]! }))
    return await playArena(id, entries, { seeds, onPlayed: (played) => void (done = played) })
  } finally {
    progress.end()
  }
}

function gameOf(text: string | undefined): Manifest {
  const games = gameLabs()
  const wayOut = `For example: npx peerlab arena ${games[0]!.id}\nThe games are ${games.map(({ id }) => id).join(', ')}.`
  if (text === undefined) throw new WrongUse('Which game? An arena needs the name of a lab.', wayOut)
  const manifest = namedLab(text)
  if (games.some(({ id }) => id === manifest.id)) return manifest
  throw new WrongUse(`The lab ${manifest.id} has no game.`, wayOut)
}

function pageFile({ id }: Manifest, asked: string | undefined): OutputFile {
  const folder = join(workspaceRoot, '.peerlab', 'arena')
  if (asked === undefined) mkdirSync(folder, { recursive: true })
  const example = `${id}.html`
  const file = new OutputFile(asked ?? join(folder, example), { option: '--page', example })
  file.check()
  const existing = statSync(file.path, { throwIfNoEntry: false })
  if (existing?.isFile() === true && existing.size > 0 && !isArenaPage(readFileSync(file.path, 'latin1'))) {
    throw new WrongUse(
      `${formatArgument(file.path)} already exists and isn't an arena page, so Peerlab won't overwrite it.`,
      'Choose another file with --page, or delete this one first.',
    )
  }
  return file
}
