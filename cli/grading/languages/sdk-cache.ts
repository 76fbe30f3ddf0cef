import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, statSync, utimesSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { entriesIn } from '../../../shared/list-files.ts'
import { replacePath } from '../../../shared/replace-path.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { isSkippedDirectory, sdkDir, type CompiledLanguage, type SourceFile } from './language.ts'

export interface SdkBuild {
  readonly language: CompiledLanguage
  /** Identifies the compiler, and any of our settings that affect the libraries. */
  readonly toolchainId: string
  /** Called before a build, or before waiting for another process's build. */
  readonly onCacheMiss: () => void
  /**
   * Fills `output` with the compiled libraries.
   *
   * @param scratch A directory that's kept between builds with this toolchain, and that only one build uses at a time.
   */
  build(files: readonly SourceFile[], output: string, scratch: string): Promise<void>
}

/** The holder of a lock touches it regularly, so a lock that's older than this belongs to a process that has died. */
const staleLockMs = 15_000

/** Returns the directory with the compiled SDK, and builds it if this machine hasn't yet done so with this toolchain. */
export async function cachedSdk({ language, toolchainId, onCacheMiss, build }: SdkBuild): Promise<string> {
  const files = readSdk(join(sdkDir, language))
  const scratch = join(cacheDir(), `${language}-${digest(toolchainId)}`)
  const finished = join(scratch, `sdk-${digest(JSON.stringify(files))}`)
  if (existsSync(finished)) return finished
  onCacheMiss()
  mkdirSync(scratch, { recursive: true })
  await withLock(join(scratch, 'lock'), async () => {
    if (existsSync(finished)) return
    // Other processes don't take the lock to read, so the directory must appear all at once.
    const output = mkdtempSync(join(scratch, 'unfinished-'))
    try {
      await build(files, output, scratch)
      if (!existsSync(finished)) replacePath(output, finished)
    } finally {
      tryRemoveFolder(output)
    }
  })
  return finished
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}

let privateCache: string | undefined

/** It's outside every workspace, so that Cargo never finds a student's configuration in a parent directory. */
function cacheDir(): string {
  const { PEERLAB_CACHE, XDG_CACHE_HOME, LOCALAPPDATA } = process.env
  const dir = resolve(PEERLAB_CACHE || join(XDG_CACHE_HOME || LOCALAPPDATA || join(homedir(), '.cache'), 'peerlab'))
  try {
    mkdirSync(dir, { recursive: true })
    return dir
  } catch {
    // Some grading platforms have no writable home directory.
    return (privateCache ??= mkdtempSync(join(tmpdir(), 'peerlab-sdk-')))
  }
}

function readSdk(root: string, prefix = ''): SourceFile[] {
  const entries = entriesIn(join(root, prefix))
  return entries.flatMap((entry) => {
    const path = prefix + entry.name
    if (entry.isDirectory()) return isSkippedDirectory(entry.name) ? [] : readSdk(root, `${path}/`)
    const isBuilt = /\.(?:rs|go|mod|toml)$/.test(path) && !/(?:_test\.go|tests\.rs)$/.test(path)
    return isBuilt ? [{ path, text: readFileSync(join(root, path), 'utf8') }] : []
  })
}

export async function withLock(lock: string, work: () => Promise<void>): Promise<void> {
  while (!tryLock(lock)) await wait(200)
  const heartbeat = setInterval(() => {
    if (existsSync(lock)) utimesSync(lock, new Date(), new Date())
  }, staleLockMs / 10)
  try {
    await work()
  } finally {
    clearInterval(heartbeat)
    tryRemoveFolder(lock)
  }
}

function tryLock(lock: string): boolean {
  try {
    mkdirSync(lock)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    const touchedAt = statSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? Infinity
    if (Date.now() - touchedAt > staleLockMs) tryRemoveFolder(lock)
    return false
  }
}
