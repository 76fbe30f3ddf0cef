/** Recognizes Rust and Go work in a submission. */
import type { Manifest } from '../../grading/lab/manifest.ts'
import { choiceFile, languageOfFile, languagesOf, mainFileOf, rootFilesOf } from '../../grading/languages/language.ts'
import { projectFiles } from '../../../course/labs/submission/scan.ts'
import type { SubmittedFile } from './lab-submission.ts'

/** Whether this is the main file of one of the labs, in any language. */
export function isMainFile(name: string, manifests: readonly Manifest[]): boolean {
  const language = languageOfFile(name) ?? 'ts'
  return manifests.some((manifest) => mainFileOf(manifest, language) === name)
}

/** Whether a directory with this name is part of one student's Rust or Go project, rather than a submission. */
export function isProjectFolder(name: string): boolean {
  return ['rust', 'go', 'src'].includes(name)
}

/** Whether an entry with this name shows that its directory contains Rust or Go work. */
export function marksProject(name: string): boolean {
  return [choiceFile, 'rust', 'go', ...projectFiles].includes(name)
}

/** Returns the path of the main file among the files that we stored for a lab. */
export function mainFileOfSubmission(manifest: Manifest, files: readonly SubmittedFile[]): string {
  const candidates = languagesOf(manifest).flatMap((language) => rootFilesOf(manifest, language))
  return candidates.find((name) => files.some(({ path }) => path === name)) ?? manifest.files[0]!
}
