/**
 * Updates a class repository that students have already cloned. They get the update with `git pull`, so it must not
 * touch the files that they edit. Corrected starters reach them through the package instead; see `peerlab init`.
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { isTestFile } from '../../../compiler/labs/source-rules.ts'
import { messageBoard } from '../../../course/labs/message-board.ts'
import { readText } from '../../../shared/read-text.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import { releasedHistory } from '../../migrations/released-history.ts'
import {
  applySync,
  contentId,
  fileId,
  isUnmodified,
  mergeHistories,
  parseHistory,
  planSync,
  readHistory,
  writeHistory,
  type FileHistory,
  type Files,
  type SyncPlan,
} from '../../labs/workspace/sync-files.ts'
import { boardStarters } from '../../labs/workspace/message-board-files.ts'
import { classHistoryFile, labsOf } from '../../labs/workspace/update-workspace.ts'
import { starterFiles } from '../../labs/workspace/workspace-files.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { isInstalled } from '../../shared/project.ts'
import { agentsFile } from './agents-file.ts'
import { commitPaths, committedText, firstCommitFiles } from './class-git.ts'
import { workflowFile } from './student-files.ts'
import { isTarball, withTarball } from './student-package.ts'

/** A student repository that an earlier run of `peerlab class new` created. */
export interface ClassRepository {
  readonly dir: string
  /** The labs that students already have. */
  readonly labs: readonly Manifest[]
  readonly history: FileHistory
}

export interface ClassUpdate extends SyncPlan {
  /** Unmodified files that Peerlab no longer provides. */
  readonly removed: readonly string[]
  /** Starter files that have a new version, but that students may have edited. */
  readonly heldBack: readonly string[]
  readonly commit: ReturnType<typeof commitPaths>
}

/**
 * Returns undefined if the directory isn't a class repository. Throws if this installation can't update the repository.
 */
export function openClassRepository(dir: string): ClassRepository | undefined {
  const has = (path: string): boolean => existsSync(join(dir, path))
  const known = readManifests()
  const labs = known.filter(({ id }) => has(`labs/${id}/manifest.json`))
  const recorded = has(classHistoryFile) ? readHistory(join(dir, classHistoryFile)) : firstCommitFiles(dir)
  const isClass = has(classHistoryFile) || recorded.has(workflowFile) || (has(workflowFile) && labs.length > 0)
  if (!isClass) return undefined
  if (has('engine/lab.ts') === isInstalled) {
    const origin = isInstalled ? 'a clone of Peerlab' : 'an installed Peerlab package'
    throw new UsageError(`${dir} was created from ${origin}.`, `To update it, run this command from ${origin}.`)
  }
  const unknown = labsOf([...recorded.keys()]).find(
    (id) => has(`labs/${id}/manifest.json`) && !labs.some((lab) => lab.id === id),
  )
  if (unknown !== undefined) {
    throw new UsageError(
      `${dir} contains the lab "${unknown}", which isn't installed here.`,
      "Run this command in a directory where that lab's module is installed.",
    )
  }
  const history = has(classHistoryFile) ? recorded : mergeHistories(releasedHistory(dir, labs), recorded)
  // Forget the labs that the instructor has deleted, so that they can be added again. Any files that remain, such as
  // checks that the pages import, still get updates.
  const isCurrent = (path: string): boolean =>
    has(path) || isInMessageBoard(path) || labsOf([path]).every((id) => labs.some((lab) => lab.id === id))
  return { dir, labs, history: new Map([...history].filter(([path]) => isCurrent(path))) }
}

/** Writes and commits the files that have changed, except those that the instructor or students may have edited. */
export function updateClassRepository(repository: ClassRepository, latest: Files, message: string): ClassUpdate {
  const { dir, history: before } = repository
  const { files, heldBack } = withoutStudentFiles(repository, latest)
  const tarball = files.keys().find(isTarball)
  const manifest = tarball === undefined ? undefined : withTarball(dir, tarball)
  // A deleted AGENTS.md is among the files only if the instructor has asked for it again.
  const plan = planSync(dir, files, before, (path) => isTarball(path) || path === agentsFile)
  const history = new Map(applySync(dir, files, before, plan))
  const isOurs = (path: string): boolean => isUnmodified(dir, path, history)
  // Unchanged files are included, in case an earlier run wrote them but couldn't commit.
  const paths = [...latest.keys()].filter(isOurs)
  // Even a package.json that the instructor has edited has to point to the new tarball.
  const isPatched =
    manifest !== undefined && !isOurs('package.json') && manifest !== readText(join(dir, 'package.json'))
  if (isPatched) writeAtomically(join(dir, 'package.json'), manifest)
  if (tarball !== undefined && !committedText(dir, 'package.json')?.includes(`file:${tarball}`))
    paths.push('package.json')
  const isObsolete = (path: string): boolean => !latest.has(path) && !isStudentFile(path) && isInside(path)
  const obsolete = [...before.keys()].filter(isObsolete)
  const removed = obsolete.filter(isOurs)
  for (const path of removed) rmSync(join(dir, path))
  for (const path of obsolete) history.delete(path)
  writeHistory(join(dir, classHistoryFile), history)
  // An earlier run may have removed some of these, and been interrupted before it could commit.
  const gone = [...obsolete, ...committedPaths(repository).filter(isObsolete)].filter((path) => !fileId(dir, path))
  const commit = commitPaths(dir, [...paths, ...gone, classHistoryFile], message)
  const kept = plan.kept.filter((path) => !(isPatched && path === 'package.json'))
  const updated = isPatched ? [...plan.updated, 'package.json'] : plan.updated
  return { added: plan.added, updated, kept, removed, heldBack, commit }
}

/** Lists the labs and files that an instructor may care about, and replaces Peerlab's source files with a count. */
export function summarizePaths(paths: readonly string[]): string[] {
  const pathsByLab = Map.groupBy(paths, (path) => labsOf([path])[0])
  const others = pathsByLab.get(undefined) ?? []
  const named = others.filter((path) => !path.includes('/') || path === workflowFile)
  const internal = others.length - named.length
  return [
    ...[...pathsByLab].flatMap(([lab, labPaths]) =>
      lab === undefined
        ? []
        : labPaths.length === 1
          ? labPaths
          : [`labs/${lab} (${formatCount(labPaths.length, 'files')})`],
    ),
    ...named,
    ...(internal === 0 ? [] : [`${formatCount(internal, 'files')} that Peerlab uses internally`]),
  ]
}

/** The files that we had provided as of the latest commit, except in labs that the instructor has deleted since. */
function committedPaths({ dir, labs }: ClassRepository): string[] {
  const committed = committedText(dir, classHistoryFile)
  const history = committed === undefined ? firstCommitFiles(dir) : parseHistory(committed)
  return [...(history?.keys() ?? [])].filter((path) => labsOf([path]).every((id) => labs.some((lab) => lab.id === id)))
}

function withoutStudentFiles(
  { dir, labs, history }: ClassRepository,
  latest: Files,
): { files: Files; heldBack: string[] } {
  const files = new Map(latest)
  const heldBack: string[] = []
  for (const lab of labs) {
    const manifestPath = `labs/${lab.id}/manifest.json`
    for (const [path, starter] of starterFiles(lab)) {
      const current = fileId(dir, path)
      if (current === contentId(starter)) continue
      // Students may have created a missing file themselves, but without a package in the repository, we can only
      // deliver the file through git.
      if (!isInstalled && !history.has(path) && current === undefined) continue
      files.delete(path)
      const distributedId = history.get(path)?.at(-1)
      if (distributedId === contentId(starter)) continue
      // A test file that's new to the class isn't worth a warning, because `peerlab init` adds it after the next install.
      if (distributedId === undefined && isTestFile(path)) continue
      heldBack.push(path)
      // The manifest must keep identifying the starter code that students have, or grading would mistake that code for
      // their work.
      if (distributedId === undefined) continue
      files.set(
        manifestPath,
        Buffer.from(files.get(manifestPath)!).toString().replace(contentId(starter), distributedId),
      )
    }
  }
  // Students may edit any of the project's code, so it reaches them through the package. Without one, we can only
  // deliver the provided code through git.
  const isDistributed = history.keys().some(isInMessageBoard)
  for (const [path, content] of latest) {
    if (!isDistributed || !isInMessageBoard(path) || path.endsWith('.md')) continue
    if (!isInstalled && !(path.slice(messageBoard.dir.length + 1) in boardStarters)) continue
    files.delete(path)
    if (history.get(path)?.at(-1) !== contentId(content)) heldBack.push(path)
  }
  return { files, heldBack }
}

const isInMessageBoard = (path: string): boolean => path.startsWith(`${messageBoard.dir}/`)

const isStudentFile = (path: string): boolean => /^labs\/[^/]+\/[^/]+$/.test(path) || isInMessageBoard(path)

/** The history file is committed and anyone can edit it, so its paths may point outside the repository. */
const isInside = (path: string): boolean => !path.split(/[\\/]/).includes('..')
