/** The facts behind what a question says about an upload's code. No grade or time depends on them. */
import { posix } from 'node:path'
import { findProgram } from '../../../course/labs/program.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { rootFilesOf } from '../../grading/languages/language.ts'
import { contentHash, type LabSubmission, type SubmittedFile } from '../submissions/lab-submission.ts'

/** Compares the code that two uploads of a lab run. Their hashes also cover the files that only lie beside it. */
export function haveSameProgram(a: LabSubmission, b: LabSubmission): boolean {
  return contentHash({ files: programFiles(a) }) === contentHash({ files: programFiles(b) })
}

/** Whether an upload imports a file that it has under another path, or had files outside its directory, which we don't store. */
export function mayLackMovedHelper(upload: LabSubmission): boolean {
  const used = programFiles(upload)
  const isImported = ({ path }: SubmittedFile): boolean =>
    used.some(({ text }) => text.toLowerCase().includes(`/${posix.parse(path).name.toLowerCase()}`))
  return upload.skipped !== undefined || upload.files.some((file) => !used.includes(file) && isImported(file))
}

function programFiles({ lab, files }: LabSubmission): readonly SubmittedFile[] {
  const manifest = findManifest(lab)
  const read = (path: string): string | undefined => files.find((file) => file.path === path)?.text
  if (read(manifest.files[0]!) !== undefined) {
    const imported = manifest.files.flatMap((main) => Object.keys(findProgram(main, read).files))
    return files.filter(({ path }) => imported.includes(path))
  }
  // A Rust crate can't use a module that no other file names. In Go, we only store the package's own files.
  const isNamed = (module: SubmittedFile): boolean =>
    files.some((file) => file !== module && file.text.includes(posix.basename(module.path, '.rs')))
  const roots = rootFilesOf(manifest, 'rust')
  return files.filter((file) => !file.path.endsWith('.rs') || roots.includes(file.path) || isNamed(file))
}
