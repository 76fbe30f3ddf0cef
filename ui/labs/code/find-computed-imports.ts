import type { AnyNode } from 'acorn'
import type { parse } from '@babel/parser'
import type { CompileError } from './compile-error.ts'
import { walk } from '../../../compiler/syntax-tree.ts'

type Program = ReturnType<typeof parse>['program']

/** Finds each `require()` or `import()` whose path depends on a variable or a call, which the bundler rejects. */
export function findComputedImports(program: Program): Omit<CompileError, 'file' | 'message'>[] {
  const calls: Extract<AnyNode, { type: 'CallExpression' }>[] = []
  const requires: AnyNode[] = []
  // Babel's nodes match Acorn's in everything that we read here.
  walk(program as unknown as AnyNode, (node) => {
    if (node.type === 'CallExpression') calls.push(node)
    if (node.type === 'Identifier' && node.name === 'require') requires.push(node)
  })
  // Any other use of the name may be the student's own function.
  const isBuiltIn = requires.every((node) => calls.some(({ callee }) => callee === node))
  return calls
    .filter(({ callee }) => (callee.type as string) === 'Import' || (isBuiltIn && requires.includes(callee)))
    .filter(({ arguments: [path, ...rest] }) => path !== undefined && rest.length === 0 && isComputed(path))
    .map(({ start, loc }) => ({ line: loc!.start.line, column: loc!.start.column + 1, at: start }))
}

function isComputed(node: AnyNode): boolean {
  if (node.type === 'TemplateLiteral') return node.expressions.some(isComputed)
  if (node.type === 'BinaryExpression') return isComputed(node.left) || isComputed(node.right)
  if (node.type === 'ConditionalExpression') return isComputed(node.consequent) || isComputed(node.alternate)
  return node.type === 'Identifier' || node.type === 'CallExpression'
}
