import { findProgram } from '../../course/labs/program.ts'
import type { Files } from '../../ui/labs/code/labs.ts'
import { downloadFile } from '../../ui/page/download-file.ts'
import { pack, type FilesByLab } from './lab-archive.ts'
import { strings } from './strings.ts'

/** Downloads the files as one ZIP archive. Returns a warning if it lacks a file that they import, and otherwise ''. */
export function download(name: string, labs: FilesByLab): string {
  downloadFile(`${name}.zip`, pack(labs), 'application/zip')
  return Object.entries(labs)
    .flatMap(([lab, files]) => describeMissing(lab, files) || [])
    .join(' ')
}

/** @param files starts with the lab's main file */
export function describeMissing(lab: string, files: Files): string {
  const { missing } = findProgram(Object.keys(files)[0]!, (path) => files[path])
  return missing.length === 0 ? '' : strings.files.missing(lab, missing)
}
