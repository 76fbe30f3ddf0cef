import jsTokens, { type Token } from 'js-tokens'

export interface FoundImport {
  readonly specifier: string
  /** Whether it's an `import()`. */
  readonly isDynamic: boolean
  /** Set if the code may well load without it: it's an `import type`, or only a guess at what `require` gets. */
  readonly isOptional: boolean
}

type PlacedToken = Token & { readonly at: number }

/**
 * Finds each import, re-export, `import()`, and `require()` with a constant specifier, in source order. It works on
 * tokens, because a parser rejects code with syntax errors, and a short pathological file can keep one busy for hours.
 */
export function findImports(text: string): FoundImport[] {
  const tokens = tokenize(text)
  const valueAt = (i: number): string | undefined => tokens[i]?.value
  const isCallOf = (name: string, argument: number): boolean =>
    valueAt(argument - 2) === name &&
    valueAt(argument - 1) === '(' &&
    isLiteral(tokens[argument]) &&
    [')', ','].includes(valueAt(argument + 1)!) &&
    !['.', '?.'].includes(valueAt(argument - 3)!)
  const endsClause = (i: number): boolean =>
    valueAt(i) === 'from' &&
    (['}', '*'].includes(valueAt(i - 1)!) || ['import', 'type', 'as'].includes(valueAt(i - 2)!))
  // The bundler evaluates constant expressions, as in `require(isFast ? './a' : './b')`, so any string could be a path.
  const hasComputedRequire = tokens.some(({ value }, i) => value === 'require' && !isCallOf('require', i + 2))

  const found: FoundImport[] = []
  let isTypeOnly = false
  for (const [i, token] of tokens.entries()) {
    const { type, value, at } = token
    if (value === 'import' || value === 'export')
      isTypeOnly = valueAt(i + 1) === 'type' && !['from', ','].includes(valueAt(i + 2)!)
    if (!isLiteral(token)) continue
    const specifier = unquote(text.slice(at, at + value.length))
    const isDynamic = isCallOf('import', i)
    const isStatement = type === 'StringLiteral' && (valueAt(i - 1) === 'import' || endsClause(i - 1))
    if (isStatement || isDynamic || isCallOf('require', i)) {
      found.push({ specifier, isDynamic, isOptional: isStatement && isTypeOnly })
    } else if (hasComputedRequire) {
      const isAppended = valueAt(i - 1) === '+' && isLiteral(tokens[i - 2])
      const prefix = isAppended ? found.pop()!.specifier : ''
      found.push({ specifier: prefix + specifier, isDynamic, isOptional: true })
    }
  }
  return found
}

/** Leaves out white space and comments. */
function tokenize(text: string): PlacedToken[] {
  const tokens: PlacedToken[] = []
  let at = 0
  // A JavaScript tokenizer would take the slash in `size! / 2` for the start of a regular expression.
  for (const token of jsTokens(text.replaceAll(/(?<=[\w$)\]])!(?=\s*\/)/g, ' '))) {
    if (!/Space|Terminator|Comment/.test(token.type)) tokens.push({ ...token, at })
    at += token.value.length
  }
  return tokens
}

function isLiteral(token: Token | undefined): boolean {
  return token?.type === 'StringLiteral' || token?.type === 'NoSubstitutionTemplate'
}

const escapeSequence = /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|u\{([\da-fA-F]{1,5})\}|\r?\n|([^bfnrtv]))/g

function unquote(literal: string): string {
  return literal.slice(1, -1).replace(escapeSequence, (_, byte?: string, unit?: string, point?: string, other = '') => {
    const hex = byte ?? unit ?? point
    return hex === undefined ? String(other) : String.fromCodePoint(Number.parseInt(hex, 16))
  })
}
