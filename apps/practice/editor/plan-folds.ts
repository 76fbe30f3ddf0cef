/** Chooses the lines to hide so that the editor opens on a task's own code. */
import { typescriptLanguage } from '@codemirror/lang-javascript'
import { Text } from '@codemirror/state'
import type { LineRange, TaskPlace } from '../../../course/labs/task-place.ts'
import { strings } from '../strings.ts'

export interface Fold extends LineRange {
  readonly label: string
}

/** A top-level statement or a class member, including the comments and blank lines above it. */
interface Declaration extends LineRange {
  readonly name: string
  /** The class that it's a member of. */
  readonly owner?: string | undefined
}

type SyntaxNode = ReturnType<typeof typescriptLanguage.parser.parse>['topNode']

const minFoldedLines = 3
const fields = 'fields'
const classEnd = '}'

/** Folds the provided sections and the starter's other declarations. The student's own helpers stay open. */
export function planFolds(source: string, starter: string, { line, ranges }: Omit<TaskPlace, 'file'>): Fold[] {
  const doc = textOf(source)
  const isNeeded = (range: LineRange): boolean =>
    [...ranges, { from: line, to: line }].some((each) => overlaps(each, range))
  const provided = providedSections(doc, starter).filter((section) => !isNeeded(section))
  const foldable = new Set(ranges.length === 0 ? [] : declarationsOf(textOf(starter)).map(({ name }) => name))

  const groups: Declaration[][] = []
  const declarations = declarationsOf(doc)
  const openClasses = new Set(declarations.filter(isNeeded).map(({ owner }) => owner))
  for (const found of declarations) {
    // A student who works on a class needs to see which fields it has, and where to add members.
    if ([fields, classEnd].includes(found.name) && openClasses.has(found.owner)) continue
    const from = Math.max(found.from, ...provided.filter((section) => overlaps(section, found)).map(({ to }) => to + 1))
    const declaration = {
      ...found,
      from,
      name: openClasses.has(found.owner) ? found.name : (found.owner ?? found.name),
    }
    if (from > found.to || isNeeded(declaration) || !foldable.has(found.name)) continue
    if (groups.at(-1)?.at(-1)?.to === from - 1) groups.at(-1)!.push(declaration)
    else groups.push([declaration])
  }
  const unrelated = groups.map((group) => ({
    from: group[0]!.from,
    to: group.at(-1)!.to,
    label: strings.editor.folded([...new Set(group.map(({ name }) => name))]),
  }))
  return [...provided, ...unrelated]
    .filter(({ from, to }) => to - from + 1 >= minFoldedLines)
    .sort((a, b) => a.from - b.from)
}

const textOf = (source: string): Text => Text.of(source.split(/\r\n?|\n/))
const overlaps = (a: LineRange, b: LineRange): boolean => a.from <= b.to && b.from <= a.to

/**
 * A starter's sections begin with a comment such as `// ── Provided: helpers ──`, and the first includes the imports.
 * A section that the student has edited doesn't count, because its label would vouch for their code.
 */
function providedSections(doc: Text, starter: string): Fold[] {
  const headings = doc.toJSON().flatMap((text, i) => {
    const [, label] = /^\s*\/\/ ── (.+?) ─/.exec(text) ?? []
    return label === undefined ? [] : { label, line: i + 1 }
  })
  const original = withoutFormatting(starter)
  return headings.flatMap(({ label, line }, i) => {
    const to = (headings[i + 1]?.line ?? doc.lines + 1) - 1
    const code = doc.sliceString(doc.line(line).from, doc.line(to).to)
    const isProvided = /^(?:Provided|Given)/.test(label) && original.includes(withoutFormatting(code))
    return isProvided ? { label, from: i === 0 ? 1 : line, to } : []
  })
}

/** Removes the characters that a formatter may add or change. */
const withoutFormatting = (code: string): string => code.replace(/[\s;,'"]/g, '')

function declarationsOf(doc: Text): Declaration[] {
  const declarations: (Omit<Declaration, 'to'> & { to: number })[] = []
  const nameOf = (node: SyntaxNode): string => {
    if (node.name === 'PropertyDeclaration') return fields
    if (node.name === 'ImportDeclaration') return 'imports'
    const definition = childrenOf(node).find(({ name }) => name.endsWith('Definition'))
    return definition === undefined ? 'exports' : doc.sliceString(definition.from, definition.to)
  }
  const visit = (parent: SyntaxNode, owner?: string): void => {
    for (const child of childrenOf(parent)) {
      // A line comment after the fields is about them, since methods have doc comments.
      const previous = declarations.at(-1)
      if (child.name === 'LineComment' && previous?.name === fields) previous.to = doc.lineAt(child.to).number
      if (!child.name.endsWith('Declaration')) continue
      const node = (child.name === 'ExportDeclaration' && child.getChild('Statement')) || child
      const body = node.getChild('ClassBody')
      const from = (declarations.at(-1)?.to ?? 0) + 1
      const to = doc.lineAt(node.to).number
      if (body?.getChild('MethodDeclaration')) {
        visit(body, nameOf(node))
        declarations.push({ name: classEnd, owner: nameOf(node), from: declarations.at(-1)!.to + 1, to })
      } else declarations.push({ name: nameOf(node), owner, from, to })
    }
  }
  visit(typescriptLanguage.parser.parse(doc.toString()).topNode)
  return declarations
}

function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children = []
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child)
  return children
}
