import { findProgram } from '../../course/labs/program.ts'
import { Compiler } from '../../ui/labs/code/compiler.ts'
import type { Files, Lab } from '../../ui/labs/code/labs.ts'
import { changedFiles, splitFiles, type Work } from '../../ui/labs/code/work.ts'
import { downloadFile } from '../../ui/page/download-file.ts'
import { pack, type FilesByLab } from './lab-archive.ts'
import { strings } from './strings.ts'
import { syncStatus } from './workspace/connect.ts'

/** Downloads the files as one ZIP archive. Resolves to a warning if it lacks a file that they need, and otherwise ''. */
export async function download(name: string, labs: FilesByLab): Promise<string> {
  downloadFile(`${name}.zip`, pack(labs), 'application/zip')
  const warnings = await Promise.all(Object.entries(labs).map(([lab, files]) => describeMissing(lab, files)))
  return warnings.filter(Boolean).join(' ')
}

/** @param files starts with the lab's main file */
export async function describeMissing(lab: string, files: Files): Promise<string> {
  if (findProgram(Object.keys(files)[0]!, (path) => files[path]).unresolved.length === 0) return ''
  // Only the compiler can tell whether an import is used for more than its types.
  const compiler = new Compiler()
  const { missing = [] } = (await compiler.compile(files))!
  compiler.dispose()
  return missing.length === 0 ? '' : strings.files.missing(lab, missing)
}

export interface Loaded extends Pick<Work, 'files' | 'helpers'> {
  /** Names the helpers that were left out, or is empty. */
  readonly warning: string
}

/** Adds the files from an archive to a lab's work. A page that edits a workspace gets its helpers from the disk. */
export function addLoaded({ id, starter }: Pick<Lab, 'id' | 'starter'>, work: Work, loaded: Files): Loaded {
  const { own, helpers: added } = splitFiles(loaded, starter)
  const files = { ...work.files, ...own }
  const changed = Object.keys(changedFiles(work.helpers ?? {}, added))
  const kind = syncStatus(id)?.kind
  if (changed.length === 0) return { files, helpers: work.helpers, warning: '' }
  if (kind === 'linked' || kind === 'failed')
    return { files, helpers: work.helpers, warning: strings.files.helpersLeftOut(id, changed) }
  return { files, helpers: { ...work.helpers, ...added }, warning: '' }
}
