/** Grades the code that `module check` derives from a lab: its starter and the edits of its solution. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  judgeTask,
  publicDraw,
  SubjectError,
  SubjectGone,
  type SubjectFactory,
  type Verdict,
} from '@peerlab/engine/judging'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import { formatErrorLocation } from '../../../compiler/runtime/endless-loop.ts'
import type { Grader } from '../../grading/grader.ts'
import { contractOf } from '../../grading/lab/contract-of.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { loadScript } from '../../grading/lab/load-script.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { projectRoot } from '../../shared/project.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { withOrigins, type DerivedFiles } from '../starter/derived-file.ts'
import { messageWithout } from '../../grading/failure-details.ts'

type FileContents = readonly (readonly [name: string, text: string])[]

/** Tries an author's code in the sandbox, because a loop could exhaust this process's memory before the step limit. */
export async function findTimeout(
  manifest: Manifest,
  files: DerivedFiles,
  grader: Grader,
  only?: string,
): Promise<string | undefined> {
  const hasLoop = files.values().some(({ text }) => /\b(?:for|while)\s*\(/.test(text))
  if (foldersOf(manifest.id).root === projectRoot || !hasLoop) return undefined
  const tasks = manifest.tasks.filter(({ id }) => only === undefined || id === only)
  if (tasks.length === 0) return undefined
  const report = await withTempDir(textsOf(files), (folder) => grader.grade({ ...manifest, tasks }, { folder }))
  const failed = report.tasks.find((task) => task.status === 'timed-out')
  return failed && withOrigins(messageWithout(failed, commandLabels), files)
}

/** Like {@link gradeInProcess}, but returns the reason if the code doesn't compile, load, or finish. */
export async function gradeDerived(
  manifest: Manifest,
  files: DerivedFiles,
  only?: string,
): Promise<readonly Verdict[] | string> {
  try {
    return await gradeInProcess(manifest, textsOf(files), only)
  } catch (error) {
    if (error instanceof LabProblem || error instanceof SubjectGone) return withOrigins(error.message, files)
    if (!(error instanceof SubjectError)) throw error
    return withOrigins(`the file failed to load: ${error.message}${formatErrorLocation(error.failure)}`, files)
  }
}

/** A failure message ends with commands that run the file in `labs/`, which isn't the code that failed here. */
export const commandLabels = ['replay', 'debug', 'dashboard'] as const

const textsOf = (files: DerivedFiles): FileContents => Array.from(files, ([name, { text }]) => [name, text])

/** Runs one task or all of the manifest's in this process, because starters and known-wrong solutions are trusted. */
export async function gradeInProcess(
  manifest: Manifest,
  texts: FileContents,
  only?: string,
): Promise<readonly Verdict[]> {
  return await withLoadedCode(manifest, texts, (load) => judgeLab(manifest, load, only))
}

export async function judgeLab(manifest: Manifest, load: SubjectFactory, only?: string): Promise<readonly Verdict[]> {
  const verdicts: Verdict[] = []
  for (const task of (await contractOf(manifest.id)).tasks(publicDraw)) {
    const isSelected = only === undefined ? manifest.tasks.some(({ id }) => id === task.id) : task.id === only
    if (isSelected) verdicts.push(await judgeTask(task, load))
  }
  return verdicts
}

export async function withLoadedCode<T>(
  { files }: Manifest,
  texts: FileContents,
  use: (load: SubjectFactory) => Promise<T>,
): Promise<T> {
  return await use(await withTempDir(texts, (dir) => loadScript(dir, files[0]!)))
}

/** Writes the files to a temporary directory, which is removed after the callback finishes. */
async function withTempDir<T>(files: FileContents, use: (dir: string) => Promise<T>): Promise<T> {
  using dir = createTempFolder('course')
  for (const [name, text] of files) writeFileSync(join(dir.path, name), text)
  return await use(dir.path)
}
