/** Tells which files in a lab's directory hold Rust or Go code. */
import { readdirSync, type Dirent } from 'node:fs'
import { join } from 'node:path'

/** A language whose code is compiled to WebAssembly. */
export type CompiledLanguage = 'rust' | 'go'
export type Language = 'ts' | CompiledLanguage

export const extensions = { rust: '.rs', go: '.go' } as const satisfies Record<CompiledLanguage, string>

/** The file in a lab directory that remembers the student's choice. It's committed, so that the grader sees it too. */
export const choiceFile = 'language.txt'

const maxDepth = 6

/** Lists the Rust and Go files in a directory, as sorted relative paths. */
export function listFiles(dir: string, prefix = '', depth = 0): string[] {
  let entries: Dirent[]
  try {
    entries = readdirSync(join(dir, prefix), { withFileTypes: true })
  } catch {
    return [] // The caller reports that the main file is missing.
  }
  const paths = entries.flatMap((entry) => {
    const path = prefix + entry.name
    if (entry.isFile()) return isLanguagePath(path) ? [path] : []
    const isSearched = entry.isDirectory() && depth < maxDepth && !isSkippedDirectory(entry.name)
    return isSearched ? listFiles(dir, `${path}/`, depth + 1) : []
  })
  return paths.sort()
}

export function languageOfFile(name: string): CompiledLanguage | undefined {
  return (['rust', 'go'] as const).find((language) => name.endsWith(extensions[language]))
}

/** Whether a directory holds build output, dependencies, or tool settings instead of a student's code. */
export function isSkippedDirectory(name: string): boolean {
  return name.startsWith('.') || ['target', 'vendor', 'node_modules'].includes(name)
}

/** Whether a path in a lab directory can affect a Rust or Go submission. */
export function isLanguagePath(path: string): boolean {
  if (path === choiceFile) return true
  return languageOfFile(path) !== undefined && !path.endsWith('_test.go') && !path.split('/').some(isSkippedDirectory)
}
