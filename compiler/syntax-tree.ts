/** Helpers for reading and editing the syntax trees that Acorn produces. */
import type { AnyNode, Function as FunctionNode, Node, Pattern, Position } from 'acorn'

/** A source map attributes the text to `origin`, or else to the place where it's inserted. */
export type Insertion = readonly [offset: number, text: string, origin?: Position | undefined]

/** The zero-based position of an insertion in the unedited source, and the length of its text. */
export interface Shift {
  readonly line: number
  readonly column: number
  readonly length: number
}

export type Loop = Extract<AnyNode, { readonly type: `${'For' | 'ForIn' | 'ForOf' | 'While' | 'DoWhile'}Statement` }>

/** JavaScript's line terminators, which source maps and stack traces also count. */
const lineTerminator = /\r\n|[\n\r\u2028\u2029]/

/** Statements to add to a loop. */
export interface LoopProbe {
  /** Runs before the loop, in a block that encloses it. */
  readonly setup?: string
  /** Runs at the start of every iteration. */
  readonly perIteration: string
}

/** Returns the insertions that instrument each loop for which `probeFor` returns a probe. */
export function instrumentLoops(program: AnyNode, probeFor: (loop: Loop) => LoopProbe | undefined): Insertion[] {
  const insertions: Insertion[] = []
  const visit = (node: AnyNode, statement: AnyNode): void => {
    const probe = isLoop(node) ? probeFor(node) : undefined
    const { body } = node as Loop
    if (probe?.setup !== undefined) insertions.push([statement.start, `{${probe.setup}`])
    if (probe !== undefined) insertions.push([body.start, `{${probe.perIteration}`, node.loc?.start])
    // A label has to stay next to its loop, so the setup block opens before the label.
    for (const child of childrenOf(node)) visit(child, node.type === 'LabeledStatement' ? statement : child)
    if (probe !== undefined) insertions.push([body.end, '}'])
    if (probe?.setup !== undefined) insertions.push([node.end, '}'])
  }
  visit(program, program)
  return insertions
}

/**
 * Insertions at the same offset keep their order.
 *
 * @param isExcluded Whether to leave a zero-based line unchanged.
 * @param shifts Collects the insertions that were made, in source order, for `shiftColumns`.
 */
export function withInsertions(
  source: string,
  insertions: readonly Insertion[],
  isExcluded?: (line: number) => boolean,
  shifts?: Shift[],
): string {
  let edited = ''
  let copiedUpTo = 0
  let line = 0
  let column = 0
  for (const [offset, text] of insertions.toSorted(([a], [b]) => a - b)) {
    const before = source.slice(copiedUpTo, offset)
    const lines = before.split(lineTerminator)
    line += lines.length - 1
    column = lines.length === 1 ? column + before.length : lines.at(-1)!.length
    const inserted = isExcluded?.(line) ? '' : text
    shifts?.push({ line, column, length: inserted.length })
    edited += before + inserted
    copiedUpTo = offset
  }
  return edited + source.slice(copiedUpTo)
}

export function childrenOf(node: AnyNode): AnyNode[] {
  return Object.values(node)
    .flat()
    .filter((child): child is AnyNode => typeof (child as Partial<Node> | null)?.type === 'string')
}

export function walk(node: AnyNode, visit: (node: AnyNode) => void): void {
  visit(node)
  for (const child of childrenOf(node)) walk(child, visit)
}

/** Returns the variables that a pattern binds. */
export function namesIn(pattern: Pattern | null): string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name]
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn)
    case 'ObjectPattern':
      return pattern.properties.flatMap((property) => namesIn(property.type === 'Property' ? property.value : property))
    case 'AssignmentPattern':
      return namesIn(pattern.left)
    case 'RestElement':
      return namesIn(pattern.argument)
    default:
      return []
  }
}

export function isPropertyName(child: AnyNode, parent: AnyNode): boolean {
  if (parent.type === 'MemberExpression') return !parent.computed && parent.property === child
  return parent.type === 'Property' && !parent.computed && parent.key === child && parent.value !== child
}

export function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return /^(?:Function(?:Declaration|Expression)|ArrowFunctionExpression)$/.test(node.type)
}

function isLoop(node: AnyNode): node is Loop {
  return /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/.test(node.type)
}
