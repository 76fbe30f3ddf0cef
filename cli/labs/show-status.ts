import { existsSync, realpathSync } from 'node:fs'
import { join, sep } from 'node:path'
import { labsFolder } from '../grading/lab/lab-folders.ts'
import { isExtra, readManifests, type Manifest } from '../grading/lab/manifest.ts'
import type { Context } from '../shared/context.ts'
import { workspaceRoot } from '../shared/project.ts'
import {
  changedLabLines,
  describeEnd,
  describeProgress,
  editedAtMs,
  goalOf,
  isComplete,
  labsInWorkspace,
  labToContinue,
  nextTask,
  passesCore,
} from './next-step.ts'
import { ProgressFile } from './progress.ts'
import { resolveLab } from './resolve-lab.ts'
import { spaced, wrap } from './watch/terminal-text.ts'

/** Implements `peerlab` without arguments, which says what to do next. Outside a workspace, it only returns false. */
export function showStatus({ out }: Context): boolean {
  const manifests = isInWorkspace() ? readManifests() : []
  const labs = labsInWorkspace(manifests).filter((lab) => !isExtra(lab))
  if (labs.length === 0) return false
  const progress = new ProgressFile()
  const isDone = (lab: Manifest): boolean => isComplete(lab, progress.bestOf(lab.id))
  const watched = resolveLab(undefined, progress)
  const lab = isDone(watched) ? labToContinue(manifests, progress) : watched
  const isNew = progress.last === undefined && !labs.some((each) => isStarted(each, progress))
  const watch = `npx peerlab lab watch${lab === watched ? '' : ` ${lab?.id}`}`
  const commands = [
    isNew ? 'To begin:' : 'To continue:',
    `  ${watch}    Check your code every time you save`,
    `  ${'npx peerlab practice'.padEnd(watch.length)}    Work on the labs in your browser`,
  ]
  const position = lab && (isNew ? `Start with ${lab.id}: ${goalOf(lab)}` : describePosition(lab, progress))
  const lines = spaced([
    [out.bold(`Peerlab: ${summarize(manifests, progress)}`)],
    wrap(position ?? describeEnd(manifests), out.columns),
    changedLabLines(
      manifests.filter(({ id }) => id !== lab?.id),
      progress,
    ),
    lab ? commands : [],
    ['Run "npx peerlab --help" to see all commands.'],
  ])
  out.line(lines.join('\n'))
  return true
}

/** Says how far the student is in the course, and in the lab that they're working on. */
export function describeStanding(manifests: readonly Manifest[], progress: ProgressFile): string {
  const summary = `Progress: ${summarize(manifests, progress)}`
  const lab = labToContinue(manifests, progress)
  if (lab === undefined || !isStarted(lab, progress)) return summary
  return `${summary}; ${lab.id} has ${describeProgress(lab, progress.bestOf(lab.id))}`
}

function isStarted(lab: Manifest, progress: ProgressFile): boolean {
  return editedAtMs(lab) > 0 || progress.bestOf(lab.id).passed.length > 0
}

function summarize(manifests: readonly Manifest[], progress: ProgressFile): string {
  const labs = labsInWorkspace(manifests).filter((lab) => !isExtra(lab))
  const done = labs.filter((lab) => isComplete(lab, progress.bestOf(lab.id))).length
  const coreDone = labs.filter((lab) => {
    const { passed } = progress.bestOf(lab.id)
    return passed.length > 0 && passesCore(lab, passed)
  }).length
  const total = `${labs.length} ${labs.length === 1 ? 'lab' : 'labs'}`
  return coreDone > done ? `core tasks done in ${coreDone} of ${total}` : `${done} of ${total} done`
}

function describePosition(lab: Manifest, progress: ProgressFile): string {
  const task = nextTask(lab, progress.bestOf(lab.id))!
  return `You're on ${lab.id}, task ${lab.tasks.indexOf(task) + 1} of ${lab.tasks.length}: ${task.title}`
}

function isInWorkspace(): boolean {
  if (!existsSync(labsFolder)) return false
  return (
    'PEERLAB_WORKSPACE' in process.env || join(process.cwd(), sep).startsWith(join(realpathSync(workspaceRoot), sep))
  )
}
