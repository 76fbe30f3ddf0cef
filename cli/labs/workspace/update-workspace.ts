import { existsSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { includesMessageBoard, messageBoard } from '../../../course/labs/message-board.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import type { Output } from '../../shared/output.ts'
import { releasedHistory } from '../../migrations/released-history.ts'
import { messageBoardFiles } from './message-board-files.ts'
import {
  applySync,
  mergeHistories,
  newVersionsDir,
  planSync,
  readHistory,
  writeHistory,
  type FileHistory,
  type Files,
  type SyncPlan,
} from './sync-files.ts'
import {
  findOwnVitestConfig,
  labFiles,
  starterFiles,
  vitestConfig,
  vitestConfigFile,
  workspaceFiles,
} from './workspace-files.ts'

/** Committed to a class repository by `peerlab class new`, which is the only command that changes it. */
export const classHistoryFile = '.peerlab-class.json'

/** Returns the repository from `class new` that contains an absolute path, which may not exist yet. */
export function findStudentRepository(path: string): string | undefined {
  const real = existsSync(path) ? realpathSync(path) : path
  if (existsSync(join(real, classHistoryFile))) return real
  return real === dirname(real) ? undefined : findStudentRepository(dirname(real))
}

const historyFile = '.peerlab/files.json'

/**
 * Adds missing files to a student's workspace and updates those that the student hasn't changed.
 *
 * @param lab Update only this lab.
 */
export function updateWorkspace(dir: string, lab?: Manifest): SyncPlan {
  const { files, history } = inspect(dir, lab)
  return updateFiles(dir, files, history)
}

/** Like {@link updateWorkspace}, for the given files. */
export function updateFiles(dir: string, files: Files, history = readHistory(join(dir, historyFile))): SyncPlan {
  const plan = planSync(dir, files, history, () => true)
  const extended = [...applySync(dir, files, history, plan)].filter(([path]) => files.has(path))
  const file = join(dir, historyFile)
  writeHistory(file, mergeHistories(readHistory(file), new Map(extended)))
  return plan
}

/** The IDs of the labs for which the installed package has files that this workspace hasn't received yet. */
export function outdatedLabs(dir: string): string[] {
  const { files, history } = inspect(dir)
  const { added, updated, kept } = planSync(dir, files, history)
  return labsOf([...added, ...updated, ...kept])
}

/**
 * The IDs of the labs that a student has pulled from a class repository without installing the repository's updated
 * package.
 */
export function uninstalledLabs(dir: string): string[] {
  const installed = [...readPackagedManifests(), messageBoard].map(({ id }) => id)
  return labsOf([...readHistory(join(dir, classHistoryFile)).keys()]).filter((id) => !installed.includes(id))
}

/** The IDs of the labs that contain these paths, sorted. */
export function labsOf(paths: readonly string[]): string[] {
  return [...new Set(paths.flatMap((path) => /^labs\/([^/]+)\//.exec(path)?.[1] ?? []))].sort()
}

export function printPlan(out: Output, { added, updated, kept }: SyncPlan): void {
  printPaths(out, 'Added:', added)
  printPaths(out, 'Updated:', updated)
  printPaths(out, `Kept your version of these files (Peerlab's latest version is in ${newVersionsDir}):`, kept)
}

export function printPaths(out: Output, heading: string, paths: readonly string[]): void {
  if (paths.length === 0) return
  out.line(heading)
  for (const path of paths) out.line(`  ${path}`)
}

function inspect(dir: string, only?: Manifest): { files: Files; history: FileHistory } {
  const all = readPackagedManifests()
  // The files of an author's own lab are the originals, not copies.
  const labs = (only === undefined ? all : [only]).filter(({ id }) => foldersOf(id).source !== join(dir, 'labs', id))
  const recorded = readHistory(join(dir, historyFile))
  if (existsSync(join(dir, classHistoryFile))) {
    const hasProject = only === undefined && includesMessageBoard(labs) && existsSync(join(dir, messageBoard.dir))
    const project = hasProject ? messageBoardFiles().filter(([path]) => !path.endsWith('.md')) : []
    // All other files arrive through git, so changing them here would make the student's next pull fail.
    return {
      files: new Map([...labs.filter(({ id }) => existsSync(join(dir, 'labs', id))).flatMap(starterFiles), ...project]),
      history: mergeHistories(readHistory(join(dir, classHistoryFile)), recorded),
    }
  }
  const files = new Map(only === undefined ? workspaceFiles(all, labs, dir) : labs.flatMap(labFiles))
  if (findOwnVitestConfig(dir) === undefined) files.set(vitestConfigFile, vitestConfig)
  return { files, history: mergeHistories(releasedHistory(dir, labs), recorded) }
}
