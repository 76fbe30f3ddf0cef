import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { threadId } from 'node:worker_threads'
import { isInstalled, projectRoot } from './project.ts'
import { tidyUp } from './remove-folder.ts'
import { replacePath } from '../shared/replace-path.ts'

/** Something that is built as a whole, and again when one of its sources has changed. */
export interface BuiltPart {
  readonly name: string
  /** Folders and files of the project. */
  readonly sources: readonly string[]
  /** A source counts as changed when its time or size has: quicker than to read all, but each checkout builds its own. */
  readonly byTime?: boolean
}

const builds = join(projectRoot, 'stage', 'dist')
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
  const unfinished = `${folder}.${process.pid}-${threadId}`
  try {
    mkdirSync(unfinished, { recursive: true })
    await build(unfinished)
    if (!existsSync(folder)) replacePath(unfinished, folder)
  } catch (error) {
    // Two processes may have built the same at once.
    if (!existsSync(folder)) throw error
  } finally {
    tidyUp(unfinished)
  }
  forgetOld(part)
  return folder
}

export function folderOf({ name, sources, byTime = false }: BuiltPart): string {
  if (isInstalled) return join(builds, name) // cli/packaging has built them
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

/** Removes the oldest builds of a part. */
export function forgetOld({ name }: Pick<BuiltPart, 'name'>): void {
  const all = readdirSync(builds)
    .filter((each) => each.startsWith(`${name}-`) && !each.includes('.'))
    .map((each) => ({ path: join(builds, each), time: statSync(join(builds, each)).mtimeMs }))
    .sort((a, b) => b.time - a.time)
  for (const { path } of all.slice(kept)) tidyUp(path)
}

/** Whether another process, or somebody else in this one, builds it now. */
function isUnderWay(folder: string): boolean {
  const unfinished = `${basename(folder)}.`
  const names = existsSync(builds) ? readdirSync(builds).filter((name) => name.startsWith(unfinished)) : []
  return names.some((name) => {
    const began = statSync(join(builds, name), { throwIfNoEntry: false })?.birthtimeMs ?? 0
    return Date.now() - began < longestBuild && isAlive(Number.parseInt(name.slice(unfinished.length)))
  })
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}
