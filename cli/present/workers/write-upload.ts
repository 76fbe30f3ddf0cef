import type { SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import { checkUpload } from '../../../stage/labs/uploaded-files.ts'
import { writeFiles } from '../../grading/languages/compiler.ts'
import type { SourceFile } from '../../grading/languages/index.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'

export const listUpload = (files: SubmittedFiles): SourceFile[] =>
  Object.entries(files).map(([path, text]) => ({ path, text }))

/** Writes a participant's files to a temporary directory. They may come from a saved session, so we check them again. */
export function writeUpload(files: SubmittedFiles): Disposable & { readonly path: string } {
  checkUpload(files)
  const folder = createTempFolder('upload')
  writeFiles(folder.path, listUpload(files))
  return folder
}
