import { parse, type AnyNode } from 'acorn'
import { instrumentLoops, isFunction, walk, withInsertions, type Insertion, type Shift } from '../syntax-tree.ts'
import { stepCounterName } from '../runtime/step-name.ts'

/**
 * Instruments a script with a counter call at the start of every function, initializer, and loop iteration, so that the
 * step limit is the same on every machine.
 *
 * @param isExcluded Whether to leave a zero-based line uninstrumented.
 * @param shifts Collects the counters' positions, because they move the columns in the script's source map.
 */
export function countSteps(code: string, isExcluded?: (line: number) => boolean, shifts?: Shift[]): string {
  if (/ǂ|\\u01c2|\\u\{0*1c2\}/i.test(code))
    throw new SyntaxError(`the character ${stepCounterName} is reserved by the grader, so use a different name`)
  const program = parse(code, { ecmaVersion: 'latest' })
  const inLoops = instrumentLoops(program, () => ({ perIteration: `${stepCounterName}();` }))
  // Expressions go first, because one that ends a statement has to close before the statement does.
  return withInsertions(
    code,
    [...instrumentFunctions(program), ...inLoops, ...rebindInWith(program)],
    isExcluded,
    shifts,
  )
}

function instrumentFunctions(program: AnyNode): Insertion[] {
  const insertions: Insertion[] = []
  walk(program, (node) => {
    const initializer = initializerOf(node)
    if (initializer) insertions.push(...countInitializer(initializer))
    if (!('params' in node)) return
    const { body } = node
    if (body.type === 'BlockStatement') {
      // Insert after any directives, because 'use strict' only takes effect at the start of a function.
      const lastDirective = body.body.findLast((statement) => 'directive' in statement)
      insertions.push([lastDirective?.end ?? body.start + 1, `${stepCounterName}();`])
    } else insertions.push(...countExpression(body))
  })
  return insertions
}

/** Fields, default values, and a parameter's computed keys run before any function body, so they could recurse for free. */
function initializerOf(node: AnyNode): AnyNode | null | undefined {
  if (node.type === 'PropertyDefinition') return node.value
  if (node.type === 'AssignmentPattern') return node.right
  return node.type === 'Property' && node.computed ? node.key : undefined
}

/** An anonymous function or class takes its name from the field or parameter, unless we wrap it. */
function countInitializer(node: AnyNode): Insertion[] {
  if (node.type === 'Literal' || isFunction(node)) return []
  if (node.type === 'ClassExpression') return [[node.body.start + 1, `static{${stepCounterName}()}`]]
  return countExpression(node)
}

function countExpression({ start, end }: AnyNode): Insertion[] {
  return [
    [start, `(${stepCounterName}(),`],
    [end, ')'],
  ]
}

/** The object in a `with` statement can shadow any name, so its body gets the counter from a literal's prototype. */
function rebindInWith(program: AnyNode): Insertion[] {
  const insertions: Insertion[] = []
  walk(program, (node) => {
    if (node.type !== 'WithStatement') return
    insertions.push([node.body.start, `{const ${stepCounterName}=true.${stepCounterName};`], [node.body.end, '}'])
  })
  return insertions
}
