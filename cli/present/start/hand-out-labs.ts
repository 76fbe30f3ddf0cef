import { isPlainPath } from '../../../course/labs/submission/helper-files.ts'
import type { LabFiles } from '../../../stage/protocol/lab-files.ts'
import { prepareHandout } from '../../class/handout/handout.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { readManifestsFor, type Manifest } from '../../grading/lab/manifest.ts'
import { withoutAnswers } from '../../labs/withhold-answers.ts'
import { taskFile } from '../../labs/workspace/workspace-files.ts'
import type { ModuleFiles } from '../../labs/workspace/module-files.ts'
import { messageOf } from '../../../shared/contain.ts'
import { CliError, UsageError } from '../../shared/failure.ts'
import { projectRoot } from '../../shared/project.ts'

export type HandoutResult = Pick<LabFiles, 'files'> | { readonly problem: string }

/** Returns the files that `class new` would give students for these labs, or why it would refuse to. */
export function handOutLabs(labs: readonly string[], { answers }: { readonly answers: boolean }): HandoutResult {
  const manifests = readManifestsFor(labs).filter(({ id }) => foldersOf(id).root !== projectRoot)
  try {
    const files = [...selectFiles(manifests), ...manifests.flatMap(taskFile)].map(([path, content]) => {
      const shown = answers ? content : withoutAnswers(path, content)
      return [path, Buffer.from(shown).toBase64()] as const
    })
    return { files: Object.fromEntries(files) }
  } catch (error) {
    return { problem: [messageOf(error), error instanceof CliError ? error.fix : ''].join('\n').trim() }
  }
}

/** A debrief may show the solution on purpose, and the lab works without the slides. */
function selectFiles(manifests: readonly Manifest[]): ModuleFiles {
  try {
    return prepareFiles(manifests, true)
  } catch {
    return prepareFiles(manifests, false)
  }
}

function prepareFiles(manifests: readonly Manifest[], includesSlides: boolean): ModuleFiles {
  const options = { includesSlides, includesSolutions: false, omitsNotes: true, hasOverride: false }
  const { files } = prepareHandout(manifests, options)
  const invalid = files.keys().find((path) => !isPlainPath(path))
  if (invalid !== undefined) throw new UsageError(`"${invalid}" isn't a valid path on every system.`, 'Rename it.')
  return files
}
