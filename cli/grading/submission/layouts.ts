/** Works out which other files belong with a lab's main file in each language. */
import { posix } from 'node:path'
import { codeFile } from '../../../compiler/labs/source-rules.ts'
import { findProgram } from '../../../course/labs/program.ts'
import { readPackagedManifests, type Manifest } from '../lab/manifest.ts'
import { crateRoot, declaredModules, exportPattern, mainFileOf, type SourceFile } from '../languages/language.ts'
import type { CodeFile } from './code-file.ts'
import { findUsedFiles, type FileMap, type HelperSources } from './helper-files.ts'
import { hasCodeExtension, isNamedAfter, isNameVariant, originalName } from './name-variants.ts'
import { submissionLimits } from './scan.ts'

/** One way to assemble a program from a submission's files. */
export interface Layout {
  /** The files that the program needs, starting with the main file. */
  readonly used: FileMap
  /** We store these too if they fit the limits. A class identifies an upload by a hash that includes them. */
  readonly neighbors?: FileMap
  /** A main file that we add, if renaming the student's would break its imports. */
  readonly entry?: SourceFile
  /** Returns this layout with the helpers that an upload has moved or renamed. */
  readonly withMovedHelpers?: () => Layout
}

/** Bounds the combinations in a lab with many files. It's more than we would run. */
const maxLayouts = 16

/** Returns a layout for each combination of the versions of the files that the main file imports. */
export function scriptLayouts(main: CodeFile, files: readonly CodeFile[], manifest: Manifest): Layout[] {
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
    return isVersionOf(file, path) || (hasCodeExtension(file.name) && hasExportOf(file, used.get(path)))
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
export function isVersionOf({ name }: CodeFile, labFile: string): boolean {
  const expectedName = posix.basename(labFile)
  if (isNameVariant(name, expectedName)) return true
  if (!hasCodeExtension(name) || !isNamedAfter(name, expectedName)) return false
  return !readPackagedManifests().some(({ files }) => isNamedAfter(name, files[0]!) && files[0]!.includes(expectedName))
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

/** A crate consists of the modules that its root declares, directly or not. */
export function rustLayouts(main: CodeFile, files: readonly CodeFile[], manifest: Manifest): Layout[] {
  const expectedName = mainFileOf(manifest, 'rust')
  const available = withOriginalNames(neighborsOf(main, files, (path) => path.endsWith('.rs')))
  const isNameTaken = declaredModules(main.textOrEmpty).includes(posix.basename(expectedName, '.rs'))
  const used = new Map([[isNameTaken ? crateRoot : expectedName, main]])
  for (const [parent, file] of used) {
    const dir = file === main ? '' : parent.replace(/(?:\/mod)?\.rs$/, '/')
    const paths = declaredModules(file.textOrEmpty).flatMap((name) => [`${dir}${name}.rs`, `${dir}${name}/mod.rs`])
    for (const path of paths) if (available.has(path) && !used.has(path)) used.set(path, available.get(path)!)
  }
  // The grader would take any of these for the crate's root.
  const isRoot = (file: CodeFile): boolean =>
    file.name === crateRoot || isNameVariant(file.name, expectedName) || exportPattern('rust').test(file.textOrEmpty)
  const isModule = ([path, file]: readonly [string, CodeFile]): boolean => /^[\w/]+\.rs$/.test(path) && !isRoot(file)
  return [{ used, neighbors: new Map([...available].filter(isModule)) }]
}

/**
 * Go compiles every file in a directory, so a single stray draft breaks the package. Besides the whole package, we
 * therefore offer just the files that the program refers to, starting from either end in case two of them conflict.
 */
export function goLayouts(main: CodeFile, files: readonly CodeFile[], manifest: Manifest): Layout[] {
  const expectedName = mainFileOf(manifest, 'go')
  const exportsNode = (file: CodeFile): boolean => exportPattern('go').test(file.textOrEmpty)
  const helpers = [...neighborsOf(main, files, (path) => /^[^_][^/]*(?<!_test)\.go$/.test(path)).values()]
    .filter((file) => !(exportsNode(main) && exportsNode(file)) && !conflicts(main, file))
    .slice(0, submissionLimits.files)
  const isConsistent = helpers.every((a) => helpers.every((b) => a === b || !conflicts(a, b)))
  const packages = [
    ...(isConsistent ? [helpers] : []),
    referencedFiles(main, helpers),
    referencedFiles(main, helpers.toReversed()),
  ]
  return packages.map((members) => {
    const used = new Map([[expectedName, main]])
    for (const file of members) {
      // Platforms rename a resubmitted `table.go` to `table (1).go`, but they don't rename the files in a project.
      const isRenamed = !/(?:^|\/)go\/$/.test(main.folder) && /[-\s(]/.test(file.name)
      const name = (isRenamed ? originalName(file.name) : file.name).replace(/[^\w.-]/g, '_')
      used.set(used.has(name) ? `${used.size}_${name}` : name, file)
    }
    return { used }
  })
}

function referencedFiles(main: CodeFile, helpers: readonly CodeFile[]): CodeFile[] {
  const members = [main]
  const words = new Set(['main'])
  // An exported method may implement an interface, so the program can need it without naming it.
  const isReferenced = (name: string): boolean =>
    name
      .replace(/\.[A-Z].*/, '')
      .split('.')
      .every((part) => words.has(part))
  for (const member of members) {
    for (const word of member.textOrEmpty.replace(/^[ \t]*\/\/.*/gm, '').split(/\W+/)) words.add(word)
    for (const helper of helpers) {
      const isNeeded = /^func init\(/m.test(helper.textOrEmpty) || [...declarationsOf(helper)].some(isReferenced)
      if (isNeeded && !members.some((other) => other === helper || conflicts(other, helper))) members.push(helper)
    }
  }
  return members.slice(1)
}

function conflicts(a: CodeFile, b: CodeFile): boolean {
  return [...declarationsOf(a)].some((name) => declarationsOf(b).has(name))
}

const declarationCache = new WeakMap<CodeFile, ReadonlySet<string>>()

/** Returns the top-level names in a Go file. A method is named `Type.method`. */
function declarationsOf(file: CodeFile): ReadonlySet<string> {
  const cached = declarationCache.get(file)
  if (cached !== undefined) return cached
  const names = new Set<string>()
  let isInGroup = false
  for (const line of file.textOrEmpty.replace(/^\/\*[^]*?(?:\*\/|$(?![^]))/gm, '').split('\n')) {
    const method = /^func \((?:\w+ )?\*?(\w+)\b[^)]*\) (\w+)/.exec(line)?.slice(1).join('.')
    const name = method ?? (isInGroup ? /^\t(\w+)/ : /^(?:func|type|var|const) (\w+)/).exec(line)?.[1]
    if (name !== undefined && name !== 'init' && name !== '_') names.add(name)
    if (/^\S/.test(line)) isInGroup = /^(?:type|var|const) \(/.test(line)
  }
  declarationCache.set(file, names)
  return names
}

/** Returns the other files in and below the main file's directory, by relative path. */
function neighborsOf(main: CodeFile, files: readonly CodeFile[], isSource: (path: string) => boolean): FileMap {
  const below = files.filter((file) => file !== main && file.folder.startsWith(main.folder))
  const entries = below.map((file) => [file.path.slice(main.folder.length), file] as const)
  return new Map(entries.filter(([path]) => isSource(path)))
}

/** Canvas renames a resubmitted file to `helper-1.ts`, but the main file still imports `./helper`. */
function withOriginalNames(files: FileMap): FileMap {
  const copies = [...Map.groupBy(files.keys(), (path) => originalName(path))].filter(([name]) => !files.has(name))
  const newestOf = (paths: readonly string[]): CodeFile =>
    files.get(paths.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))[0]!)!
  return new Map([...files, ...copies.map(([name, paths]) => [name, newestOf(paths)] as const)])
}
