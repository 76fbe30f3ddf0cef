/** Finds the files that a TypeScript lab consists of, in a browser or in Node, without running or compiling them. */
import { findImports, type FoundImport } from '../../compiler/labs/find-imports.ts'
import { resolveImport, type LabImport } from '../../compiler/labs/source-rules.ts'

export interface Program {
  /**
   * The main file and everything that it imports, directly or not, by path within the lab's directory. That's every
   * file that the bundler reads, and those that are only imported for their types.
   */
  readonly files: { readonly [path: string]: string }
  /**
   * The relative imports that match no file, apart from those behind an `import type`. Compiling removes more imports
   * than that, so these only prove that a file is missing if `read` returns code whose types have been stripped.
   */
  readonly unresolved: readonly LabImport[]
}

/** @param read is called once for each path that an import could refer to, and returns undefined if there's no such file */
export function findProgram(main: string, read: (path: string) => string | undefined): Program {
  const texts = new Map([[main, read(main)]])
  const exists = (path: string): boolean => {
    if (!texts.has(path)) texts.set(path, read(path))
    return texts.get(path) !== undefined
  }
  const unresolved: LabImport[] = []
  // Each loop also visits the files that `exists` adds. The first leaves out what the code may not need to load.
  for (const includesOptional of [false, true]) {
    for (const [importer, text = ''] of texts) {
      for (const found of relativeImports(text).filter(({ isOptional }) => includesOptional || !isOptional)) {
        const labImport = { importer, specifier: found.specifier, isDynamic: false }
        if (resolveImport(labImport, exists) === undefined && !includesOptional) unresolved.push(labImport)
      }
    }
  }
  const files = [...texts].flatMap(([path, text]) => (text === undefined ? [] : [[path, text] as const]))
  return { files: Object.fromEntries(files), unresolved }
}

/** Choosing among a submission's files asks about the same texts many times. */
const importsByText = new Map<string, readonly FoundImport[]>()
const maxCachedTexts = 200

function relativeImports(text: string): readonly FoundImport[] {
  // Most labs have a single file, and tokenizing them all would slow `lab list`.
  if (!/['"`](?:\.|\\[.xu\r\n])/.test(text)) return []
  const imports =
    importsByText.get(text) ??
    findImports(text).filter(({ specifier, isDynamic }) => specifier.startsWith('.') && !isDynamic)
  if (importsByText.size >= maxCachedTexts) importsByText.clear()
  importsByText.set(text, imports)
  return imports
}
