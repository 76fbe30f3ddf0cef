/** Finds the files that a TypeScript lab consists of, in a browser or in Node, without running or compiling them. */
import jsTokens from 'js-tokens'
import { resolveImport } from '../../compiler/labs/source-rules.ts'

export interface Program {
  /** The main file and everything that it imports, directly or not, by path within the lab's directory. */
  readonly files: { readonly [path: string]: string }
  /** The relative imports that match no file, as the student wrote them. */
  readonly missing: readonly string[]
}

/** @param read returns undefined if the lab has no such file */
export function findProgram(main: string, read: (path: string) => string | undefined): Program {
  const files: Record<string, string> = {}
  const missing = new Set<string>()
  const paths = new Set([main])
  for (const importer of paths) {
    const text = read(importer)
    if (text === undefined) continue
    files[importer] = text
    for (const specifier of relativeImports(text)) {
      const path = resolveImport({ importer, specifier, isDynamic: false }, (each) => read(each) !== undefined)
      if (path === undefined) missing.add(specifier)
      else paths.add(path)
    }
  }
  return { files, missing: [...missing] }
}

/** Works on tokens, so that it skips comments and accepts code with syntax errors. */
function relativeImports(text: string): string[] {
  if (!/['"`]\./.test(text)) return [] // Most labs have a single file, and tokenizing them all would slow `lab list`.
  const tokens = [...jsTokens(text)].filter(({ type }) => !/Space|Terminator|Comment/.test(type))
  return tokens.flatMap(({ type, value }, i) => {
    const previous = tokens[i - 1]?.value
    const isImport = previous === 'from' || previous === 'import' || tokens[i - 2]?.value === 'require'
    const isLiteral = type === 'StringLiteral' || type === 'NoSubstitutionTemplate'
    return isImport && isLiteral && value[1] === '.' ? value.slice(1, -1) : []
  })
}
