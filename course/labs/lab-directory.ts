/** Reads the code in a student's copy of a lab. It runs none of it. */
import { realpathSync } from 'node:fs'
import { join, sep } from 'node:path'
import { fileKinds } from '../../shared/file-limits.ts'
import { isFile } from '../../shared/list-files.ts'
import { readText } from '../../shared/read-text.ts'
import { languageOfFile, listFiles, type Language } from './language-files.ts'
import type { Manifest } from './manifest.ts'
import { digestOf, unknownDigest } from './passes.ts'
import { findProgram, type Program } from './program.ts'

type LabCode = Pick<Manifest, 'files' | 'revision'>

/** Returns the digest of the code that a check would run, or {@link unknownDigest} if a file is unreadable. */
export function digestOfDirectory(dir: string, lab: LabCode, language: Language = 'ts'): string {
  try {
    if (language === 'ts') return digestOf(lab, readProgram(dir, lab).files)
    const paths = listFiles(dir).filter((path) => languageOfFile(path) === language)
    return digestOf(lab, Object.fromEntries(paths.map((path) => [path, readInside(dir, path) ?? ''])))
  } catch {
    return unknownDigest
  }
}

/** Returns the files that the student has added and imported, or none if one is unreadable. */
export function readHelpers(dir: string, lab: LabCode): Program['files'] {
  try {
    return Object.fromEntries(Object.entries(readProgram(dir, lab).files).filter(([path]) => !lab.files.includes(path)))
  } catch {
    return {}
  }
}

function readProgram(dir: string, { files }: LabCode): Program {
  return findProgram(files[0]!, (path) => readInside(dir, path))
}

/** Like the bundler, this doesn't follow an import or a link out of the lab's directory. */
function readInside(dir: string, path: string): string | undefined {
  const file = join(dir, path)
  const isInside = isFile(file) && realpathSync(file).startsWith(realpathSync(dir) + sep)
  return isInside ? readText(file, fileKinds.labCode) : undefined
}
