import {
  parse,
  type AnyNode,
  type DoWhileStatement,
  type ForInStatement,
  type ForOfStatement,
  type ForStatement,
  type Node,
  type WhileStatement,
} from 'acorn'
import { LabProblem } from '../../course/labs/lab-file.ts'
import { stepName } from './sandbox/step-name.ts'

/**
 * The script with a count at the beginning of each function and of each turn of a loop, so that a limit of work is the
 * same on every machine. Lines stay where they are, for the source map.
 *
 * @param isLeftOut whether nothing is counted in a line; the first is 0
 */
export function countSteps(code: string, isLeftOut: (line: number) => boolean = () => false): string {
  if (/ǂ|\\u01c2|\\u\{0*1c2\}/i.test(code)) throw new LabProblem(`the letter ${stepName} is taken: use another`)
  const insertions: (readonly [at: number, text: string])[] = []
  const insert = (at: number, text: string): void => void insertions.push([at, text])
  visit(parse(code, { ecmaVersion: 'latest' }), insert)
  let counted = ''
  let done = 0
  let line = 0
  // What is inserted at one place keeps its order: an outer loop opens before an inner one.
  for (const [at, text] of insertions.sort(([a], [b]) => a - b)) {
    const before = code.slice(done, at)
    line += before.split('\n').length - 1
    counted += isLeftOut(line) ? before : before + text
    done = at
  }
  return counted + code.slice(done)
}

function visit(node: AnyNode, insert: (at: number, text: string) => void): void {
  const count = `${stepName}();`
  const { type } = node
  if (type === 'FunctionDeclaration' || type === 'FunctionExpression' || type === 'ArrowFunctionExpression') {
    const { body } = node
    if (body.type !== 'BlockStatement') {
      insert(body.start, `(${stepName}(),`)
      visit(body, insert)
      insert(body.end, ')')
      return visitAll(node.params, insert)
    }
    // Directives come first, or they are none.
    const directives = body.body.filter((statement) => 'directive' in statement)
    insert(directives.at(-1)?.end ?? body.start + 1, count)
  } else if (isLoop(node)) {
    const { body, ...head } = node
    insert(body.start, `{${count}`)
    visit(body, insert)
    insert(body.end, '}')
    return visitAll(Object.values(head), insert)
  }
  visitAll(Object.values(node), insert)
}

function isLoop(
  node: AnyNode,
): node is ForStatement | ForInStatement | ForOfStatement | WhileStatement | DoWhileStatement {
  return /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/.test(node.type)
}

function visitAll(values: readonly unknown[], insert: (at: number, text: string) => void): void {
  for (const value of values.flat()) if (isNode(value)) visit(value as AnyNode, insert)
}

function isNode(value: unknown): value is Node {
  return typeof (value as Partial<Node> | null)?.type === 'string'
}
