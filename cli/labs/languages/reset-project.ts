import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { languageOfFile, listFiles, rootFilesOf, type CompiledLanguage } from '../../grading/languages/language.ts'
import { writeProject } from './use-language.ts'

/**
 * Replaces a project's code with the starter, and returns the backup's directory. The student's other source files move
 * to the backup too, because they wouldn't compile with the starter.
 *
 * @param backUp Copies files from the lab directory, and returns their new directory.
 */
export function resetProject(
  manifest: Manifest,
  language: CompiledLanguage,
  backUp: (files: string[]) => string,
): string {
  const dir = foldersOf(manifest.id).work
  const isCode = (path: string): boolean =>
    path.startsWith(language === 'rust' ? 'rust/src/' : 'go/') ||
    rootFilesOf(manifest, language).includes(path.split('/').at(-1)!)
  const files = listFiles(dir).filter((path) => languageOfFile(path) === language && isCode(path))
  const backup = backUp(files)
  for (const file of files) rmSync(join(dir, file))
  writeProject(manifest, language)
  return backup
}
