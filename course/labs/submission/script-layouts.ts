/** Works out which of a submission's files make up a TypeScript lab. The grader and the practice site share these rules. */
import { groupBy } from '@peerlab/engine'
import { codeFile } from '../../../compiler/labs/source-rules.ts'
import type { Manifest } from '../manifest.ts'
import { findProgram } from '../program.ts'
import type { CodeFile } from './code-file.ts'
import { findUsedFiles, type FileMap, type HelperSources } from './helper-files.ts'
import { hasCodeExtension, isNamedAfter, isNameVariant, originalName } from './name-variants.ts'
import { submissionLimits } from './scan.ts'

type LabFiles = Pick<Manifest, 'files' | 'parts'>

/** One way to assemble a program from a submission's files. */
export interface Layout {
  /** The files that the program needs, starting with the main file. */
  readonly used: FileMap
  /** We store these too if they fit the limits. A class identifies an upload by a hash that includes them. */
  readonly neighbors?: FileMap
  /** A main file that we add, if renaming the student's would break its imports. */
  readonly entry?: { readonly path: string; readonly text: string }
  /** Returns this layout with the helpers that an upload has moved or renamed. */
  readonly withMovedHelpers?: () => Layout
}

/** Bounds the combinations in a lab with many files. It's more than we would run. */
const maxLayouts = 16

/** Returns a layout for each combination of the versions of the files that the main file imports. */
export function scriptLayouts(
  main: CodeFile,
  files: readonly CodeFile[],
  manifest: LabFiles,
  readLabs: () => readonly LabFiles[],
): Layout[] {
  // An earlier lab's own file has the same export as its part, but it isn't another version of that part.
  const ownFiles = manifest.files.filter((file) => manifest.parts?.[file] === undefined)
  const [expectedName, ...labFiles] = ownFiles as [string, ...string[]]
  const neighbors = withOriginalNames(neighborsOf(main, files, (path) => codeFile.test(path.toLowerCase())))
  const layoutWith = (each: FileMap, uploads: readonly CodeFile[] = []): Layout =>
    scriptLayout(main, { neighbors: each, uploads, labFiles: manifest.files })
  const { used } = layoutWith(neighbors)
  const usedFiles = new Set(used.values())
  // Another complete copy of the lab is a candidate of its own, so we don't borrow its files.
  const otherCopies = files.filter(({ name, folder }) => name === expectedName && folder !== main.folder)
  const canReplace = (file: CodeFile, path: string): boolean => {
    if (!labFiles.includes(path)) return originalName(file.path) === main.folder + path
    if (otherCopies.some(({ folder }) => file.path === folder + path)) return false
    return isVersionOf(file, path, readLabs) || (hasCodeExtension(file.name) && hasExportOf(file, used.get(path)))
  }
  const spare = files.filter((file) => !usedFiles.has(file)).slice(0, submissionLimits.searchedFiles)
  let combinations = [neighbors]
  for (const path of new Set([...labFiles, ...[...used.keys()].slice(1)])) {
    const versions = spare.filter((file) => canReplace(file, path)).slice(0, maxLayouts)
    combinations = combinations
      .flatMap((each) => [each, ...versions.map((version) => new Map(each).set(path, version))])
      .slice(0, maxLayouts)
  }
  return combinations.map((each) => ({ ...layoutWith(each), withMovedHelpers: () => layoutWith(each, files) }))
}

function hasExportOf(file: CodeFile, original: CodeFile | undefined): boolean {
  const [declaration] = /^export (?:class|function|const) \w+/m.exec(original?.textOrEmpty ?? '') ?? []
  return declaration !== undefined && new RegExp(`^${declaration}\\b`, 'm').test(file.textOrEmpty)
}

/** Whether a file is named after one of a lab's additional files, and isn't another lab's main file. */
export function isVersionOf({ name }: CodeFile, labFile: string, readLabs: () => readonly LabFiles[]): boolean {
  const expectedName = labFile.split('/').at(-1)!
  if (isNameVariant(name, expectedName)) return true
  if (!hasCodeExtension(name) || !isNamedAfter(name, expectedName)) return false
  return !readLabs().some(({ files }) => isNamedAfter(name, files[0]!) && files[0]!.includes(expectedName))
}

function scriptLayout(main: CodeFile, sources: HelperSources): Layout {
  const { neighbors, labFiles } = sources
  const expectedName = labFiles[0]!
  const used = findUsedFiles(main, sources)
  const renamed = findProgram(expectedName, (path) => (path === expectedName ? main : used.get(path))?.textOrEmpty)
  const breaksImports = main.name !== expectedName && (used.has(expectedName) || main.name in renamed.files)
  if (breaksImports && codeFile.test(main.name)) {
    return {
      used: new Map([...used].map(([path, file]) => [`src/${path}`, file])),
      entry: { path: expectedName, text: `export * from ${JSON.stringify(`./src/${main.name}`)}\n` },
    }
  }
  const helpers = [...used].filter(([path]) => path !== main.name && path !== expectedName)
  return { used: new Map([[expectedName, main], ...helpers]), neighbors }
}

/** Returns the other files in and below the main file's directory, by relative path. */
export function neighborsOf(main: CodeFile, files: readonly CodeFile[], isSource: (path: string) => boolean): FileMap {
  const below = files.filter((file) => file !== main && file.folder.startsWith(main.folder))
  const entries = below.map((file) => [file.path.slice(main.folder.length), file] as const)
  return new Map(entries.filter(([path]) => isSource(path)))
}

/** Canvas renames a resubmitted file to `helper-1.ts`, but the main file still imports `./helper`. */
export function withOriginalNames(files: FileMap): FileMap {
  const copies = [...groupBy(files.keys(), (path) => originalName(path))].filter(([name]) => !files.has(name))
  const newestOf = (paths: readonly string[]): CodeFile =>
    files.get(paths.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))[0]!)!
  return new Map([...files, ...copies.map(([name, paths]) => [name, newestOf(paths)] as const)])
}
