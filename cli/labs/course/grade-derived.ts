/** Grades the code that `module check` derives from a lab: its starter and the edits of its solution. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { judgeTask, publicDraw, type SubjectFactory, type Verdict } from '@peerlab/engine/judging'
import { bundleLab } from '../../../compiler/labs/bundle.ts'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import type { Grader } from '../../grading/grader.ts'
import { contractOf } from '../../grading/lab/contract-of.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { bundleLoader } from '../../grading/lab/load-bundle.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { Status } from '../../grading/report.ts'
import { projectRoot } from '../../shared/project.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { withOrigins, type DerivedFiles } from '../starter/derived-file.ts'
import { messageWithout } from '../../grading/failure-details.ts'

type FileContents = readonly (readonly [name: string, text: string])[]

/** Tries an author's code in the sandbox, because nothing could stop an infinite loop in this process. */
export async function findTimeout(
  manifest: Manifest,
  files: DerivedFiles,
  grader: Grader,
  only?: string,
): Promise<string | undefined> {
  const hasLoop = [...files.values()].some(({ text }) => /\b(?:for|while)\s*\(/.test(text))
  if (foldersOf(manifest.id).root === projectRoot || !hasLoop) return undefined
  return await findInSandbox(manifest, files, grader, 'timed-out', only)
}

/**
 * Returns the message of the first task that ends with this status. Unlike a run in this process, the sandbox reports
 * the file and line of an error.
 */
export async function findInSandbox(
  manifest: Manifest,
  files: DerivedFiles,
  grader: Grader,
  status: Status,
  only?: string,
): Promise<string | undefined> {
  const tasks = manifest.tasks.filter(({ id }) => only === undefined || id === only)
  if (tasks.length === 0) return undefined
  const report = await withTempDir(textsOf(files), (folder) => grader.grade({ ...manifest, tasks }, { folder }))
  const failed = report.tasks.find((task) => task.status === status)
  return failed && withOrigins(messageWithout(failed, commandLabels), files)
}

/** Like {@link gradeInProcess}, but returns the reason if the code doesn't compile or load. */
export async function gradeDerived(
  manifest: Manifest,
  files: DerivedFiles,
  grader: Grader,
  only?: string,
): Promise<readonly Verdict[] | string> {
  try {
    return await gradeInProcess(manifest, textsOf(files), only)
  } catch (error) {
    if (error instanceof LabProblem) return withOrigins(error.message, files)
    const crash = await findInSandbox(manifest, files, grader, 'crashed', only)
    if (crash === undefined) throw error
    return crash
  }
}

/** A failure message ends with commands that run the file in `labs/`, which isn't the code that failed here. */
export const commandLabels = ['replay', 'debug', 'dashboard'] as const

const textsOf = (files: DerivedFiles): FileContents => Array.from(files, ([name, { text }]) => [name, text])

/**
 * Runs one task or all of the manifest's in this process. Starters and known-wrong solutions are trusted, and there are
 * more than 200 of them, so we skip the sandbox, which is several times slower.
 */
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
  const { code } = await withTempDir(texts, (dir) => bundleLab(dir, files[0]!))
  // Strip the source map, because it refers to a temporary file that no longer exists.
  const { load, dispose } = bundleLoader({ code: code.replace(/^\/\/# sourceMappingURL=.*$/m, '') })
  try {
    return await use(load)
  } finally {
    dispose()
  }
}

/** Writes the files to a temporary directory, which is removed after the callback finishes. */
async function withTempDir<T>(files: FileContents, use: (dir: string) => Promise<T>): Promise<T> {
  using dir = createTempFolder('course')
  for (const [name, text] of files) writeFileSync(join(dir.path, name), text)
  return await use(dir.path)
}
