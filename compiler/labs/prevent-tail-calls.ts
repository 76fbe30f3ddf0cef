import { parse, type AnyNode } from 'acorn'
import { walk, withInsertions, type Insertion, type Shift } from '../syntax-tree.ts'

/**
 * Rewrites `return f()` as `return [f()][0]`, without moving any line. WebKit drops the caller's stack frame in a tail
 * call, so an error would lose the student's line, and infinite recursion would hang instead of overflowing the stack.
 */
export function preventTailCalls(script: string, shifts?: Shift[]): string {
  const insertions: Insertion[] = []
  try {
    walk(parse(script, { ecmaVersion: 'latest' }), (node) => {
      for (const { start, end } of tailCallsIn(returnedBy(node))) insertions.push([start, '['], [end, '][0]'])
    })
  } catch (error) {
    // The runtime has better messages for invalid syntax and excessive nesting.
    if (error instanceof SyntaxError || error instanceof RangeError) return script
    throw error
  }
  return withInsertions(script, insertions, undefined, shifts)
}

function returnedBy(node: AnyNode): AnyNode | undefined {
  if (node.type === 'ReturnStatement') return node.argument ?? undefined
  return node.type === 'ArrowFunctionExpression' ? node.body : undefined
}

function tailCallsIn(node: AnyNode | undefined): AnyNode[] {
  switch (node?.type) {
    case 'CallExpression':
    case 'TaggedTemplateExpression':
      return [node]
    case 'ChainExpression':
      return tailCallsIn(node.expression)
    case 'ConditionalExpression':
      return [node.consequent, node.alternate].flatMap(tailCallsIn)
    case 'LogicalExpression':
      return tailCallsIn(node.right)
    case 'SequenceExpression':
      return tailCallsIn(node.expressions.at(-1))
    default:
      return []
  }
}
