import { createRequire } from 'node:module'
import type * as Esbuild from 'esbuild'
import { normalizedTokens } from './tokens.ts'

/** Formatters add and remove parentheses, and the leading operator of a union or intersection type. */
const optionalTokens = new Set(['(', ')', '|', '&'])

/** Whether untrusted TypeScript differs from the original only in its comments and in what a formatter changes. */
export function isSameCode(text: string, original: string): boolean {
  if (isSameSequence(normalizedTokens(text), normalizedTokens(original))) return true
  // No formatter triples a file, and the limit keeps a file full of parentheses away from the compiler.
  if (text.length > 3 * original.length || !isSameSequence(roughCharacters(text), roughCharacters(original)))
    return false
  // The remaining differences can change the meaning, as in `(a + b) * c`, so the compiler decides.
  try {
    return minify(text) === minify(original)
  } catch {
    return false
  }
}

/** Also ignores quotes, escapes, the case of numbers, and a line break that splits `>>` into two tokens. */
function* roughCharacters(text: string): Generator<string> {
  for (const token of normalizedTokens(text)) {
    if (!optionalTokens.has(token)) yield* token.replace(/['"\\]/g, '').toLowerCase()
  }
}

function isSameSequence(a: Iterable<string>, b: Iterator<string>): boolean {
  for (const token of a) if (token !== b.next().value) return false
  return b.next().done === true
}

function minify(text: string): string {
  // Few commands get this far, so the others don't wait for esbuild to load.
  const { transformSync } = createRequire(import.meta.url)('esbuild') as typeof Esbuild
  return transformSync(text, { loader: 'ts', minifySyntax: true, minifyWhitespace: true, legalComments: 'none' }).code
}
