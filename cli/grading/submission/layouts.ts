/** Works out which other files belong with a lab's main file in Rust and Go. */
import { posix } from 'node:path'
import type { CodeFile } from '../../../course/labs/submission/code-file.ts'
import { isNameVariant, originalName } from '../../../course/labs/submission/name-variants.ts'
import { submissionLimits } from '../../../course/labs/submission/scan.ts'
import { neighborsOf, withOriginalNames, type Layout } from '../../../course/labs/submission/script-layouts.ts'
import type { Manifest } from '../lab/manifest.ts'
import { crateRoot, declaredModules, exportPattern, mainFileOf } from '../languages/language.ts'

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
  return !declarationsOf(a).isDisjointFrom(declarationsOf(b))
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
