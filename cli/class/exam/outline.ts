import { parse } from '@babel/parser'

/** Offsets into a file's text. */
export interface Span {
  readonly start: number
  readonly end: number
}

export interface FunctionSpan extends Span {
  readonly name: string | undefined
  /** The offset just after the body's opening brace. */
  readonly bodyStart: number
}

/** The parts of a TypeScript file that matter to an exam. */
export interface Outline {
  readonly imports: string[]
  /** Comments, types, and imports from packages, none of which a student needs in order to trace a run. */
  readonly clutter: Span[]
  /** Methods and top-level functions. */
  readonly functions: FunctionSpan[]
  /** Short statements that can be skipped without leaving a name undeclared. They don't overlap. */
  readonly statements: Span[]
}

/** The parts of Babel's syntax tree that we read. */
interface SyntaxNode extends Span {
  readonly type: string
  readonly kind?: string
  readonly id?: { readonly name: string } | null
  readonly body?: SyntaxNode
  readonly value?: SyntaxNode | null
  readonly declaration?: SyntaxNode | null
  readonly alternate?: SyntaxNode | null
  readonly source?: { readonly value: string } | null
}

const maxStatementLength = 130

/** Returns undefined if the file has a syntax error, or is nested deeply enough to overflow the stack. */
export function outlineFile(text: string): Outline | undefined {
  try {
    return parseOutline(text)
  } catch {
    return undefined
  }
}

function parseOutline(text: string): Outline {
  const { program, comments } = parse(text, {
    sourceType: 'module',
    attachComment: false,
    plugins: ['typescript', 'decorators'],
  })
  const outline: Outline = { imports: [], clutter: [...(comments as Span[])], functions: [], statements: [] }
  const visit = (node: SyntaxNode): void => {
    const { type, id, kind, source, body, value } = node.declaration ?? node
    const block = value?.body ?? body
    if (source?.value.startsWith('.') === true) {
      outline.imports.push(source.value)
    } else if (/^(?:Import|TSInterface|TSTypeAlias)Declaration$/.test(type)) {
      outline.clutter.push(node)
    } else if (/^(?:FunctionDeclaration|Class\w*(?:Method|Property))$/.test(type) && block?.type === 'BlockStatement') {
      // Without its initialization, an object just crashes on first use.
      if (kind === 'constructor') return
      outline.functions.push({ start: node.start, end: node.end, name: id?.name, bodyStart: block.start + 1 })
      outline.statements.push(...removableStatements(block, text))
    } else if (type === 'BlockStatement') {
      outline.statements.push(...removableStatements(node, text))
    } else {
      children(node).forEach(visit)
    }
  }
  visit(program as unknown as SyntaxNode)
  return outline
}

function removableStatements(node: SyntaxNode, text: string, ancestors: readonly SyntaxNode[] = []): Span[] {
  if (isRemovable(node, text.slice(node.start, node.end), ancestors)) return [{ start: node.start, end: node.end }]
  return children(node).flatMap((child) => removableStatements(child, text, [node, ...ancestors]))
}

function isRemovable({ type, alternate }: SyntaxNode, code: string, ancestors: readonly SyntaxNode[]): boolean {
  if (!type.endsWith('Statement') || ancestors[0]?.type === 'LabeledStatement') return false
  // Statements are quoted on one line, where a comment or a block without semicolons wouldn't read correctly.
  if (code.replace(/\s+/g, ' ').length > maxStatementLength || /^console\.|\/[/*]|=> \{\n/.test(code)) return false
  if (type === 'ReturnStatement') return ancestors.slice(0, 2).some((each) => each.type === 'IfStatement')
  if (/^(?:If|For|ForOf|While)Statement$/.test(type)) return !alternate && !code.includes('\n')
  return /^(?:Expression|Continue)Statement$/.test(type)
}

function children(node: SyntaxNode): SyntaxNode[] {
  return Object.values(node)
    .flat()
    .filter((child): child is SyntaxNode => typeof (child as Partial<SyntaxNode> | null)?.type === 'string')
}
