import type { parse } from '@babel/parser'

type Program = ReturnType<typeof parse>['program']

/** The fields of Babel's syntax tree that we read. */
interface SyntaxNode {
  readonly type?: string
  readonly name?: string
  readonly value?: unknown
  readonly source?: SyntaxNode | null
  readonly expression?: SyntaxNode
  readonly callee?: SyntaxNode
  readonly arguments?: readonly SyntaxNode[]
  readonly start: number
  readonly loc: { readonly start: { readonly line: number; readonly column: number } }
}

export interface FoundImport {
  readonly specifier: string
  readonly isDynamic: boolean
  /** The specifier's position. Lines and columns start at 1, and `at` is its offset in the file. */
  readonly line: number
  readonly column: number
  readonly at: number
}

/** Finds each import, re-export, `import()`, and `require()` whose specifier is a string literal, in source order. */
export function findImports(program: Program): readonly FoundImport[] {
  const found: FoundImport[] = []
  // A long chain of operators produces a deep syntax tree, so recursion could overflow the stack.
  const pending: object[] = [program]
  while (pending.length > 0) {
    const node = pending.pop() as SyntaxNode
    for (const child of Object.values(node)) if (typeof child === 'object' && child !== null) pending.push(child)
    const literal = specifierOf(node)
    if (literal?.type !== 'StringLiteral') continue
    const { line, column } = literal.loc.start
    const isDynamic = node.type === 'ImportExpression' || node.callee?.type === 'Import'
    found.push({ specifier: literal.value as string, isDynamic, line, column: column + 1, at: literal.start })
  }
  return found.sort((a, b) => a.at - b.at)
}

function specifierOf(node: SyntaxNode): SyntaxNode | null | undefined {
  if (node.callee?.type === 'Import' || node.callee?.name === 'require') return node.arguments?.[0]
  return node.type === 'TSExternalModuleReference' ? node.expression : node.source
}
