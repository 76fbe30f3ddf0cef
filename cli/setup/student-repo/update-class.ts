/**
 * Updates a class repository that students have already cloned. They get the update with `git pull`, so it must not
 * touch the files that they edit. Corrected starters reach them through the package instead; see `peerlab init`.
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { readText } from '../../../shared/read-text.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import { releasedHistory } from '../../compat/released-history.ts'
import {
  applySync,
  contentId,
  fileId,
  isUnmodified,
  mergeHistories,
  planSync,
  readHistory,
  writeHistory,
  type FileHistory,
  type Files,
  type SyncPlan,
} from '../../labs/workspace/sync-files.ts'
import { classHistoryFile, labsOf } from '../../labs/workspace/update-workspace.ts'
import { starterFiles } from '../../labs/workspace/workspace-files.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { isInstalled } from '../../shared/project.ts'
import { commitPaths, firstCommitFiles } from './class-git.ts'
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
    has(path) || labsOf([path]).every((id) => labs.some((lab) => lab.id === id))
  return { dir, labs, history: new Map([...history].filter(([path]) => isCurrent(path))) }
}

/** Writes and commits the files that have changed, except those that the instructor or students may have edited. */
export function updateClassRepository(repository: ClassRepository, latest: Files, message: string): ClassUpdate {
  const { dir, history: before } = repository
  const { files, heldBack } = withoutStudentFiles(repository, latest)
  const tarball = [...files.keys()].find(isTarball)
  const manifest = tarball === undefined ? undefined : withTarball(dir, tarball)
  const plan = planSync(dir, files, before, isTarball)
  const history = new Map(applySync(dir, files, before, plan))
  const isOurs = (path: string): boolean => isUnmodified(dir, path, history)
  // Unchanged files are included, in case an earlier run wrote them but couldn't commit.
  const paths = [...latest.keys()].filter(isOurs)
  // Even a package.json that the instructor has edited has to point to the new tarball.
  const isPatched =
    manifest !== undefined && !isOurs('package.json') && manifest !== readText(join(dir, 'package.json'))
  if (isPatched) {
    writeAtomically(join(dir, 'package.json'), manifest)
    paths.push('package.json')
  }
  const obsolete = [...before.keys()].filter((path) => !latest.has(path) && !isStudentFile(path) && isInside(path))
  const removed = obsolete.filter(isOurs)
  for (const path of removed) rmSync(join(dir, path))
  for (const path of obsolete) history.delete(path)
  writeHistory(join(dir, classHistoryFile), history)
  const commit = commitPaths(dir, [...paths, ...removed, classHistoryFile], message)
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
  return { files, heldBack }
}

const isStudentFile = (path: string): boolean => /^labs\/[^/]+\/[^/]+$/.test(path)

/** The history file is committed and anyone can edit it, so its paths may point outside the repository. */
const isInside = (path: string): boolean => !path.split(/[\\/]/).includes('..')
