import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { threadId } from 'node:worker_threads'
import { isInstalled, projectRoot } from './project.ts'
import { tidyUp } from './remove-folder.ts'
import { replacePath } from '../../shared/replace-path.ts'

/** Something that is built as a whole, and again when one of its sources has changed. */
export interface BuiltPart {
  readonly name: string
  /** Folders and files of the project. */
  readonly sources: readonly string[]
  /** A source counts as changed when its time or size has: quicker than to read all, but each checkout builds its own. */
  readonly byTime?: boolean
}

/**
 * An installed package ships with its builds, and a clone caches its own. Both directories must be two levels below the project
 * root, because the grader's bundles find their sources by relative paths and are copied from one to the other for packing.
 */
const builds = isInstalled ? join(projectRoot, 'stage', 'dist') : join(projectRoot, '.peerlab', 'cache')
/** So many builds of a part are kept: another process may still use an older one. */
const kept = 3
/** No build takes this long: the process that began one has ended, and its number is that of another. In ms. */
const longestBuild = 300_000

/**
 * The folder with a part as it is now. Where that is missing, `build` has to make the folder that it is given.
 *
 * @param begin called before that, and before the wait for another process that builds the part already
 */
export async function builtPart(
  part: BuiltPart,
  build: (folder: string) => Promise<void>,
  begin?: () => void,
): Promise<string> {
  const folder = folderOf(part)
  if (!existsSync(folder)) begin?.()
  // Two builds at once take twice as long.
  while (!existsSync(folder) && isUnderWay(folder)) await wait(100)
  if (existsSync(folder)) return folder
  const unfinished = startBuild(folder)
  try {
    await build(unfinished)
  } catch (error) {
    return discardBuild(unfinished, folder, error)
  }
  return finishBuild(part, unfinished, folder)
}

/** Like {@link builtPart}, for callers that can't await. It builds its own copy instead of waiting for another process. */
export function builtPartSync(part: BuiltPart, build: (folder: string) => void): string {
  const folder = folderOf(part)
  if (existsSync(folder)) return folder
  const unfinished = startBuild(folder)
  try {
    build(unfinished)
  } catch (error) {
    return discardBuild(unfinished, folder, error)
  }
  return finishBuild(part, unfinished, folder)
}

/** Creates a directory for this thread's build, so that other processes never use a partial one. */
function startBuild(folder: string): string {
  const unfinished = `${folder}.${process.pid}-${threadId}`
  mkdirSync(unfinished, { recursive: true })
  return unfinished
}

function finishBuild(part: BuiltPart, unfinished: string, folder: string): string {
  try {
    if (existsSync(folder)) tidyUp(unfinished)
    else replacePath(unfinished, folder)
  } catch (error) {
    return discardBuild(unfinished, folder, error)
  }
  pruneCache(part)
  return folder
}

/** Rethrows the error, unless another process has completed the same build in the meantime. */
function discardBuild(unfinished: string, folder: string, error: unknown): string {
  tidyUp(unfinished)
  if (!existsSync(folder)) throw error
  return folder
}

export function folderOf({ name, sources, byTime = false }: BuiltPart): string {
  if (isInstalled) return join(builds, name) // cli/setup/packaging has built them
  return join(builds, `${name}-${digestOf(sources, byTime ? stampOf : readFileSync)}`)
}

/** Of names, and of what `look` finds in each file. */
function digestOf(sources: readonly string[], look: (path: string) => string | Buffer): string {
  const hash = createHash('sha256')
  for (const file of sources.flatMap(filesIn).sort()) hash.update(`${file}\n`).update(look(join(projectRoot, file)))
  return hash.digest('hex').slice(0, 16)
}

function stampOf(path: string): string {
  const { mtimeMs, size } = statSync(path)
  return `${mtimeMs} ${size}\n`
}

/** The files of a folder of the project, or the file itself. */
function filesIn(path: string): readonly string[] {
  const stats = statSync(join(projectRoot, path), { throwIfNoEntry: false })
  if (stats === undefined || ['node_modules', 'dist'].includes(basename(path))) return []
  if (!stats.isDirectory()) return [path]
  return readdirSync(join(projectRoot, path)).flatMap((name) => filesIn(`${path}/${name}`))
}

interface CachedBuild {
  readonly path: string
  readonly ageMs: number
  /** The ID of the process that is building it, or undefined if the build is complete. */
  readonly pid: number | undefined
}

function listBuilds(): readonly CachedBuild[] {
  return (existsSync(builds) ? readdirSync(builds) : []).flatMap((name) => {
    const path = join(builds, name)
    const stats = statSync(path, { throwIfNoEntry: false })
    if (stats === undefined) return []
    const pid = /\.(\d+)-\d+$/.exec(name)?.[1]
    return [{ path, ageMs: Date.now() - stats.mtimeMs, pid: pid === undefined ? undefined : Number(pid) }]
  })
}

/** Removes this part's oldest builds, and any part's unfinished builds whose process has died. */
function pruneCache({ name }: BuiltPart): void {
  const all = listBuilds()
  const complete = all.filter(({ path, pid }) => pid === undefined && basename(path).startsWith(`${name}-`))
  const outdated = complete.toSorted((a, b) => a.ageMs - b.ageMs).slice(kept)
  // On a shared disk, a process on another machine looks dead from here, so we leave recent builds alone.
  const abandoned = all.filter(({ pid, ageMs }) => pid !== undefined && ageMs > longestBuild && !isAlive(pid))
  for (const { path } of [...outdated, ...abandoned]) tidyUp(path)
}

/** Whether any process, including this one, is building this directory now. */
function isUnderWay(folder: string): boolean {
  return listBuilds().some(
    ({ path, ageMs, pid }) =>
      path.startsWith(`${folder}.`) && pid !== undefined && ageMs < longestBuild && isAlive(pid),
  )
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}
