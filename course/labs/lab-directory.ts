/** Reads the code in a student's copy of a lab. It runs none of it. */
import { realpathSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { fileKinds } from '../../shared/file-limits.ts'
import { isFile } from '../../shared/list-files.ts'
import { readLabText } from '../../compiler/labs/lab-file.ts'
import { readText } from '../../shared/read-text.ts'
import { languageOfFile, listFiles, type Language } from './language-files.ts'
import type { Manifest } from './manifest.ts'
import { digestOf, unknownDigest } from './passes.ts'
import { findProgram, type Program } from './program.ts'

type LabCode = Pick<Manifest, 'files' | 'revision'>

/** Returns the digest of the code that a check would run, or {@link unknownDigest} if a file is unreadable. */
export function digestOfDirectory(dir: string, lab: LabCode, language: Language = 'ts'): string {
  try {
    if (language === 'ts') return digestOf(lab, readProgram(dir, lab.files[0]!))
    const paths = listFiles(dir).filter((path) => languageOfFile(path) === language)
    return digestOf(lab, Object.fromEntries(paths.map((path) => [path, readInside(dir, path) ?? ''])))
  } catch {
    return unknownDigest
  }
}

/** Returns the files that the student has added and imported, or none if one is unreadable. */
export function readHelpers(dir: string, lab: LabCode): Program['files'] {
  try {
    return Object.fromEntries(
      Object.entries(readProgram(dir, lab.files[0]!)).filter(([path]) => !lab.files.includes(path)),
    )
  } catch {
    return {}
  }
}

/** Returns each path that the lab's imports could refer to, so that a watcher also notices when one appears. */
export function listImportedPaths(dir: string): string[] {
  const paths: string[] = []
  try {
    const { files } = JSON.parse(readText(join(dir, 'manifest.json'))) as Manifest
    readProgram(dir, files[0]!, (path) => paths.push(join(dir, path)))
  } catch {
    // An unreadable helper is already among the paths, so the watcher notices when it's fixed.
  }
  return paths
}

function readProgram(dir: string, main: string, onRead?: (path: string) => void): Program['files'] {
  const read = (path: string): string | undefined => {
    onRead?.(path)
    return readInside(dir, path)
  }
  const files = new Map(Object.entries(findProgram(main, read).files))
  // The bundler resolves a linked helper's imports from where the link points.
  for (const path of files.keys()) {
    const target = relative(realpathSync(dir), realpathSync(join(dir, path))).replaceAll(sep, '/')
    if (path === main || dirname(target) === dirname(path)) continue
    for (const [each, text] of Object.entries(findProgram(target, read).files))
      if (each !== target) files.set(each, text)
  }
  return Object.fromEntries(files)
}

/** Like the bundler, this doesn't follow an import or a link out of the lab's directory. */
function readInside(dir: string, path: string): string | undefined {
  const file = join(dir, path)
  const isInside = isFile(file) && realpathSync(file).startsWith(realpathSync(dir) + sep)
  return isInside ? readLabText(file, fileKinds.labCode) : undefined
}
