import { existsSync, statSync } from 'node:fs'
import { relative } from 'node:path'
import { describeMedal, medalOf } from '../../course/labs/challenges.ts'
import { liveCommand } from '../../course/labs/live-command.ts'
import { describeOutdated } from '../../course/labs/passes.ts'
import { isUntouchedLab } from '../../course/labs/untouched.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { isExtra, maxPoints, type Manifest, type ManifestTask } from '../grading/lab/manifest.ts'
import { formatNames } from '../shared/format-names.ts'
import { isInstalled, workspaceRoot } from '../shared/project.ts'
import { labLanguage, mainFilePath } from './languages/lab-language.ts'
import { outdatedPasses } from './outdated.ts'
import type { LabProgress, ProgressFile } from './progress.ts'

const warmUp = '00-hello'

export function isComplete({ tasks }: Manifest, { passed }: LabProgress): boolean {
  return tasks.every(({ id }) => passed.includes(id))
}

/** Returns the first task that hasn't passed yet. */
export function nextTask({ tasks }: Manifest, { passed }: LabProgress): ManifestTask | undefined {
  return tasks.find(({ id }) => !passed.includes(id))
}

/** Returns the labs that have a directory in the workspace. The others are installed but haven't been copied. */
export function labsInWorkspace(manifests: readonly Manifest[]): Manifest[] {
  return manifests.filter(({ id }) => existsSync(foldersOf(id).work))
}

/** Returns the workspace's first incomplete lab in course order, skipping challenges and other extras. */
export function nextLab(manifests: readonly Manifest[], progress: ProgressFile): Manifest | undefined {
  return labsInWorkspace(manifests).find(
    (manifest) => !isExtra(manifest) && !isComplete(manifest, progress.bestOf(manifest.id)),
  )
}

/** When the lab's main file was saved, in ms since the epoch. It's 0 for a starter or a missing file. */
export function editedAtMs(manifest: Manifest): number {
  if (isUntouchedLab(workspaceRoot, manifest.id)) return 0
  return statSync(mainFilePath(manifest, labLanguage(manifest)), { throwIfNoEntry: false })?.mtimeMs ?? 0
}

/**
 * Students don't always go in order, so this prefers the most recently edited lab that's incomplete, and then follows
 * the most recently edited one that's complete.
 */
export function labToContinue(manifests: readonly Manifest[], progress: ProgressFile): Manifest | undefined {
  const edits = manifests.map((manifest) => ({ manifest, time: editedAtMs(manifest) })).filter(({ time }) => time > 0)
  const newestFirst = edits.sort((a, b) => b.time - a.time).map(({ manifest }) => manifest)
  const isDone = (manifest: Manifest): boolean => isComplete(manifest, progress.bestOf(manifest.id))
  // A lab that was completed on the practice site may have no edited file.
  const lastComplete = newestFirst.find(isDone) ?? manifests.findLast(isDone)
  if (lastComplete === undefined) return nextLab([...newestFirst, ...manifests], progress)
  const inProgress = newestFirst.filter(({ id }, index) => id !== warmUp || index === 0)
  return nextLab(inProgress, progress) ?? labAfter(lastComplete, manifests, progress)
}

/** The line that follows a list of labs. */
export function describeNextStep(manifests: readonly Manifest[], progress: ProgressFile): string {
  const lab = labToContinue(manifests, progress)
  return lab === undefined ? describeEnd(manifests) : `Next: npx peerlab lab watch ${lab.id}`
}

/** Returns the first incomplete lab after this one, or else an earlier one other than the warm-up. */
export function labAfter(
  { id, challengeOf = id }: Manifest,
  manifests: readonly Manifest[],
  progress: ProgressFile,
): Manifest | undefined {
  const index = manifests.findIndex((manifest) => manifest.id === challengeOf)
  const earlier = manifests.slice(0, index).filter((manifest) => manifest.id !== warmUp)
  return nextLab([...manifests.slice(index + 1), ...earlier], progress)
}

/** Returns the title without its topic, such as `send your first message`. */
export function goalOf({ title }: Manifest): string {
  return title.replace(/^[^:]*: /, '')
}

/** The message for a workspace that has no incomplete lab. */
export function describeEnd(manifests: readonly Manifest[]): string {
  const present = labsInWorkspace(manifests)
  if (present.length === manifests.length) return "You've completed every lab."
  const state = present.length === 0 ? 'This directory has no labs.' : "You've completed every lab in this directory."
  return isInstalled ? `${state} To add the other installed labs, run: npx peerlab init` : state
}

/** Returns the labs whose core tasks have passed, but on code that has changed since. */
export function findChangedLabs(manifests: readonly Manifest[], progress: ProgressFile): Manifest[] {
  return labsInWorkspace(manifests).filter((lab) => {
    const passes = progress.of(lab.id)
    return passesCore(lab, passes.passed) && outdatedPasses(lab, passes)?.reason === 'changed'
  })
}

/** Returns a line that names the labs from {@link findChangedLabs} and offers a check, or no line if there are none. */
export function changedLabLines(manifests: readonly Manifest[], progress: ProgressFile): string[] {
  const ids = findChangedLabs(manifests, progress).map(({ id }) => id)
  if (ids.length === 0) return []
  return [`Changed since the last check: ${formatNames(ids)}. Run: npx peerlab lab check ${ids[0]}`]
}

/** Returns a summary such as `7 of 10 tasks, 60 of 100 points`, with a remark if it's out of date. */
export function describeProgress(manifest: Manifest, progress: LabProgress): string {
  const score = describeScore(manifest, progress)
  const outdated = outdatedPasses(manifest, progress)
  return outdated === undefined ? score : `${score} (${describeOutdated(outdated.reason)})`
}

export function describeScore(manifest: Manifest, { passed }: LabProgress): string {
  if (manifest.challengeOf !== undefined) return describeMedal(medalOf(passed))
  const done = manifest.tasks.filter(({ id }) => passed.includes(id))
  const tasks = `${done.length} of ${manifest.tasks.length} ${manifest.tasks.length === 1 ? 'task' : 'tasks'}`
  if (!manifest.graded) return `${tasks}, not graded`
  return `${tasks}, ${done.reduce((sum, { points }) => sum + points, 0)} of ${maxPoints(manifest)} points`
}

/** Returns the path of the lab's main file. It's relative if the file is under the current directory. */
export function fileToEdit(manifest: Manifest, language = labLanguage(manifest)): string {
  const path = mainFilePath(manifest, language)
  const relativePath = relative(process.cwd(), path)
  return relativePath.startsWith('..') ? path : relativePath
}

/** Whether the student may move on to the next lab. */
export function passesCore({ tasks }: Manifest, passed: readonly string[]): boolean {
  return tasks.every(({ id, tier }) => tier !== 'core' || passed.includes(id))
}

/** Returns the invitation to the lab's live run once the core passes, and otherwise no lines. */
export function liveRunLines(manifest: Manifest, passed: readonly string[]): string[] {
  const command = liveCommand(manifest.id)
  return command !== undefined && passesCore(manifest, passed) ? [`Now talk to a real node: ${command}`] : []
}
