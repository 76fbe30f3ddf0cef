/** Reads and edits an object literal in a student's file, so that a form and the file never disagree. */
import { typescriptLanguage } from '@codemirror/lang-javascript'

/** A value is undefined if the student's code computes it. */
export type LiteralFields = { readonly [field: string]: string | number | undefined }

export type SyntaxNode = ReturnType<typeof typescriptLanguage.parser.parse>['topNode']

export type ObjectFinder = (source: string) => SyntaxNode | undefined

export function parseSource(source: string): SyntaxNode {
  return typescriptLanguage.parser.parse(source).topNode
}

export function declaredName(declaration: SyntaxNode | null, source: string): string {
  return textOf(declaration?.getChild('VariableDefinition'), source)
}

export function readFields(source: string, findObject: ObjectFinder): LiteralFields | undefined {
  const properties = findObject(source)?.getChildren('Property')
  return properties && Object.fromEntries(properties.map((each) => [nameOf(each, source), literalOf(each, source)]))
}

/** Sets some fields, adds those that are missing, and leaves all other text alone. */
export function writeFields(source: string, findObject: ObjectFinder, fields: LiteralFields): string {
  return Object.entries(fields).reduce((text, [name, value]) => {
    const object = findObject(text)
    if (object === undefined) return text
    const field = `${name}: ${typeof value === 'string' && /^[\w ,.:;=?-]*$/.test(value) ? `'${value}'` : JSON.stringify(value)}`
    const property = object.getChildren('Property').findLast((each) => nameOf(each, text) === name)
    return property === undefined
      ? `${text.slice(0, object.from + 1)}\n    ${field},${text.slice(object.from + 1)}`
      : text.slice(0, property.from) + field + text.slice(property.to)
  }, source)
}

const textOf = (node: SyntaxNode | null | undefined, source: string): string =>
  node ? source.slice(node.from, node.to) : ''
const nameOf = ({ firstChild }: SyntaxNode, source: string): string =>
  textOf(firstChild, source).replaceAll(/['"]/g, '')

function literalOf({ lastChild }: SyntaxNode, source: string): string | number | undefined {
  const text = textOf(lastChild, source)
  if (lastChild?.name === 'String') return text.slice(1, -1)
  return lastChild?.name === 'Number' ? Number(text.replaceAll('_', '')) : undefined
}
