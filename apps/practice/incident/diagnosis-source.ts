/** Reads and edits the answers in a lab's `diagnosis()`, so that the dashboard's forms and the file never disagree. */
import {
  declaredName,
  parseSource,
  readFields,
  writeFields,
  type LiteralFields,
  type SyntaxNode,
} from '../editor/object-literal.ts'

export type Answers = LiteralFields

/** Returns undefined unless `diagnosis` is a function declaration that returns an object literal. */
export function readAnswers(source: string): Answers | undefined {
  return readFields(source, findObject)
}

/** Sets some answers, adds the fields that are missing, and leaves all other text alone. */
export function writeAnswers(source: string, answers: Answers): string {
  return writeFields(source, findObject, answers)
}

/** Returns the part of the source that can affect a run. */
export function withoutAnswers(source: string): string {
  const { from = 0, to = 0 } = findObject(source) ?? {}
  return source.slice(0, from) + source.slice(to)
}

function findObject(source: string): SyntaxNode | undefined {
  const declaration = parseSource(source)
    .getChildren('ExportDeclaration')
    .map((each) => each.getChild('FunctionDeclaration'))
    .find((each) => declaredName(each, source) === 'diagnosis')
  return declaration?.getChild('Block')?.getChild('ReturnStatement')?.getChild('ObjectExpression') ?? undefined
}
