/** Finds the files that a main file imports, even if an upload has changed their paths. */
import { groupBy } from '@peerlab/engine'
import { codeFile, isTestFile, resolveImport, type LabImport } from '../../../compiler/labs/source-rules.ts'
import { findProgram } from '../program.ts'
import type { CodeFile } from './code-file.ts'
import { foldCase, formerNames } from './name-variants.ts'
import { submissionLimits } from './scan.ts'

/** Files by the path that they have during grading. */
export type FileMap = ReadonlyMap<string, CodeFile>

export interface HelperSources {
  /** The files that an import can match exactly. */
  readonly neighbors: FileMap
  /** The files that may take the place of a missing one. */
  readonly uploads: readonly CodeFile[]
  /** The lab's own files are never missing, because their starters stand in for them. */
  readonly labFiles: readonly string[]
}

const maxPathBytes = 200
/** Valid on every operating system, and not hidden. */
export const safeFileName = /^[^.\\/:*?"<>|\p{C}][^\\/:*?"<>|\p{C}]{0,99}$/u

/**
 * Returns the main file, and each file that it imports under the path that the import expects. If an import matches no
 * file, and only one upload can be that file, that upload takes its place.
 */
export function findUsedFiles(main: CodeFile, { neighbors, uploads, labFiles }: HelperSources): FileMap {
  const available = new Map(neighbors).set(main.name, main)
  const used = new Map<string, CodeFile>()
  let length = 0
  function read(path: string): string | undefined {
    const file = available.get(path)
    // A program that's over the limits won't be graded, so there's no need to find the rest of it.
    if (file === undefined || used.size > submissionLimits.files || length > submissionLimits.bytes) return undefined
    if (used.has(path)) return '' // We've already followed its imports.
    used.set(path, file)
    length += file.textOrEmpty.length
    return file.textOrEmpty
  }

  let { unresolved } = findProgram(main.name, read)
  if (unresolved.length === 0 || uploads.length === 0) return used
  const names = uploads.flatMap((file) => formerNames(file.name).map((name) => ({ name, file })))
  const byName = groupBy(names, ({ name }) => name)
  const byPath = groupBy(new Map(neighbors).set(labFiles[0]!, main), ([path]) => foldCase(path))

  function findMatches(path: string): CodeFile[] {
    // A case-insensitive disk finds this one, whatever else there is.
    const samePath = byPath.get(foldCase(path))
    if (samePath !== undefined) return [...new Set(samePath.map(([, file]) => file))]
    const named = (byName.get(foldCase(path.split('/').at(-1)!)) ?? []).map(({ file }) => file)
    const taken = new Set(used.values())
    const spare = named.filter((file) => !taken.has(file))
    const nearby = spare.filter(({ folder }) => folder.startsWith(main.folder))
    return nearby.length > 0 ? nearby : spare
  }

  /** Returns the imports that are left to resolve. */
  function restore(labImport: LabImport): readonly LabImport[] {
    if (resolveImport(labImport, (path) => available.has(path) || labFiles.includes(path)) !== undefined) return []
    const path = resolveImport(labImport, (each) => isSafePath(each) && findMatches(each).length > 0)
    if (path === undefined) return []
    const [match, ...others] = findMatches(path)
    if (others.length > 0) return [labImport]
    available.set(path, match!)
    return findProgram(path, read).unresolved
  }

  // One match can settle another, as when `base-58.ts` turns out not to be a second upload of `base.ts`.
  for (let count = 0; count < used.size;) {
    count = used.size
    unresolved = unresolved.slice(0, submissionLimits.files).flatMap(restore)
  }
  return used
}

/** Whether the practice site may save a helper here, which must not replace the lab's checks or configure a tool. */
export function isHelperPath(path: string): boolean {
  const reserved = /^contract\/|(?:^|\/)(?:node_modules\/|(?:manifest|package|[jt]sconfig)\.json$)|\.config\.\w+$/
  return isSafePath(path) && codeFile.test(path) && !isTestFile(foldCase(path)) && !reserved.test(foldCase(path))
}

/** Whether a relative path stays inside its directory, and has only names that match {@link safeFileName}. */
export const isPlainPath = (path: string): boolean => path.split('/').every((name) => safeFileName.test(name))

/** The path comes from the student's code, and we're about to create it. */
export function isSafePath(path: string): boolean {
  const names = path.split('/')
  const collidesWithFile = names.slice(0, -1).some((name) => codeFile.test(foldCase(name)))
  return new TextEncoder().encode(path).length <= maxPathBytes && isPlainPath(path) && !collidesWithFile
}
