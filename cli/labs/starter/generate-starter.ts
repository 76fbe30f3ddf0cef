import {
  declarationsIn,
  descendants,
  parseProgram,
  unusedDeclarations,
  type Declaration,
  type SyntaxNode,
} from './declarations.ts'
import { derivedFrom, type DerivedFile } from './derived-file.ts'
import { instructionPrefix, MarkerError, parseMarkers, type SourceLine } from './markers.ts'

type Edit = readonly [start: number, end: number, text: string]

/**
 * Returns a file without its marked parts, or undefined if it has none. In TypeScript and JavaScript, the imports,
 * private members, and unexported declarations that only those parts use are removed too, because they would give away
 * the answer. An instruction can keep one by naming it in backticks.
 *
 * Throws a {@link MarkerError} if the markers are invalid or the starter wouldn't compile.
 */
export function generateStarter(text: string, file: string): string | undefined {
  return deriveStarter(text, file)?.text
}

/** Like {@link generateStarter}, but also returns the line of the marked file that each line came from. */
export function deriveStarter(text: string, file: string): DerivedFile | undefined {
  const { starter: lines, parts } = parseMarkers(text, file)
  if (parts.length === 0) return undefined
  const starter = lines.map((line) => line.text).join('\n')
  const lineAt = (offset: number): number => lines[starter.slice(0, offset).split('\n').length - 1]!.number
  if (!/\.[cm]?[jt]s$/.test(file))
    return derivedFrom(
      file,
      starter,
      lines.map(({ number }) => number),
    )
  // Markers are comments, so parsing the marked text gives us the solution with its original line numbers.
  const full = parseOrFail(text, (line, reason) => new MarkerError(file, line, reason))
  const program = parseOrFail(starter, (line, reason) => {
    const problem = `the starter wouldn't compile without the marked parts: ${reason}`
    return new MarkerError(file, lines[line - 1]?.number ?? 1, `${problem} Mark whole statements or members.`)
  })
  const linesOf = ({ start, end }: SyntaxNode): readonly SourceLine[] =>
    lines.slice(starter.slice(0, start).split('\n').length - 1, starter.slice(0, end).split('\n').length)
  assertReturns(program, starter, linesOf, file)
  assertDeclared(program, full, linesOf, file)
  // If the solution doesn't use a declaration either, the author put it there for students.
  const given = new Set(unusedDeclarations(full, () => false).flatMap(({ names }) => names))
  const instructions = lines.filter((line) => line.isReplacement).map((line) => line.text)
  for (const [, name] of instructions.join('\n').matchAll(/`(?:this)?\.?(#?[\w$]+)[^`\n]*`/g))
    given.add(name!).add(`.${name}`)
  const unused = unusedDeclarations(
    program,
    ({ names, node }) => names.some((name) => given.has(name)) || linesOf(node).some((line) => line.isReplacement),
  )
  const edited = applyEdits(starter, editsFor(unused, starter))
  return derivedFrom(file, edited.text, edited.lineStarts.map(lineAt))
}

function parseOrFail(text: string, toError: (line: number, reason: string) => Error): SyntaxNode {
  try {
    return parseProgram(text)
  } catch (error) {
    const { loc, message } = error as SyntaxError & { readonly loc?: { readonly line: number } }
    if (loc === undefined) throw error
    throw toError(loc.line, message.replace(/\.? \(\d+:\d+\)$/, '.'))
  }
}

type LinesOf = (node: SyntaxNode) => readonly SourceLine[]

/** A function that has lost its only `return` would greet students with a type error. */
function assertReturns(program: SyntaxNode, starter: string, linesOf: LinesOf, file: string): void {
  for (const { returnType, body, generator } of descendants(program)) {
    if (!returnType || (body as SyntaxNode | undefined)?.type !== 'BlockStatement' || generator === true) continue
    if (/\b(?:void|any|unknown)\b|^:\s*(?:undefined|asserts .*)$/.test(starter.slice(returnType.start, returnType.end)))
      continue
    const marked = linesOf(body as SyntaxNode).find((line) => line.isReplacement)
    if (
      marked === undefined ||
      descendants(body as SyntaxNode).some(({ type }) => /^(?:Return|Throw)Statement$/.test(type))
    )
      continue
    const problem = "without this part, the function doesn't return a value."
    throw new MarkerError(
      file,
      marked.number,
      `${problem} Add a line such as "// student:starter return 0" to the part.`,
    )
  }
}

/** Finds code that stays in the starter but calls a top-level declaration from a marked part. */
function assertDeclared(program: SyntaxNode, full: SyntaxNode, linesOf: LinesOf, file: string): void {
  const nodes = descendants(program)
  const bound = new Set(nodes.flatMap(({ id, local }) => (id ?? local)?.name ?? []))
  const lost = declarationsIn(full).flatMap(({ names }) => names.filter((name) => !bound.has(name)))
  const use = nodes.flatMap(({ callee }) => callee ?? []).find(({ name }) => name !== undefined && lost.includes(name))
  if (use === undefined) return
  const problem = `the starter uses ${use.name}, which is declared in a marked part.`
  throw new MarkerError(
    file,
    linesOf(use)[0]!.number,
    `${problem} Mark this line too, or only the body of ${use.name}.`,
  )
}

function editsFor(unused: readonly Declaration[], text: string): Edit[] {
  return [...Map.groupBy(unused, ({ statement, node }) => statement ?? node)].map(([node, removed]) => {
    const kept = node.specifiers?.filter((specifier) => !removed.some((each) => each.node === specifier)) ?? []
    return kept.length === 0 ? removal(node, text) : [node.start, node.source!.start, importClause(node, kept, text)]
  })
}

function importClause(statement: SyntaxNode, kept: readonly SyntaxNode[], text: string): string {
  const source = ({ start, end }: SyntaxNode): string => text.slice(start, end)
  const named = kept.filter(({ type }) => type === 'ImportSpecifier').map(source)
  const others = kept.filter(({ type }) => type !== 'ImportSpecifier').map(source)
  const clause = [...others, ...(named.length === 0 ? [] : [`{ ${named.join(', ')} }`])].join(', ')
  return `import ${/^import\s+type\b/.test(source(statement)) ? 'type ' : ''}${clause} from `
}

/** Removes a declaration with its own comments: those directly above it, and one at the end of its last line. */
function removal(node: SyntaxNode, text: string): Edit {
  const indentBefore = (offset: number): string | undefined => /(?:^|\n)([ \t]*)$/.exec(text.slice(0, offset))?.[1]
  let { start } = node
  // A comment above an import describes the whole file.
  for (const comment of node.type === 'ImportDeclaration' ? [] : (node.leadingComments ?? []).toReversed()) {
    const isAttached = /^[ \t]*\n?[ \t]*$/.test(text.slice(comment.end, start))
    if (!isAttached || indentBefore(comment.start) === undefined || text.startsWith(instructionPrefix, comment.start))
      break
    start = comment.start
  }
  const indent = indentBefore(start)
  const tail = /^[ \t]*(?:\/\/.*|\/\*.*\*\/[ \t]*)?(?:\n|$)/.exec(text.slice(node.end))?.[0]
  if (indent === undefined || tail === undefined) return [start, node.end, '']
  return [start - indent.length, node.end + tail.length, '']
}

/**
 * Skips edits inside a removed range, and closes the gaps that removals leave. `lineStarts` has the offset in the
 * original text at which each line of the result starts.
 */
function applyEdits(text: string, edits: readonly Edit[]): { text: string; lineStarts: readonly number[] } {
  let result = ''
  let offset = 0
  /** The original offset of each character in the result. */
  const offsets: number[] = []
  const append = (chunk: string): void => {
    const next = /(?:^|\n\n|\{\n)$/.test(result) ? chunk.replace(/^\n+/, '') : chunk
    if (/^[ \t]*\}/.test(next)) result = result.replace(/\n\n$/, '\n')
    for (let i = 0; i < next.length; i++) offsets[result.length + i] = offset + chunk.length - next.length + i
    result += next
  }
  for (const [start, end, replacement] of edits.toSorted((a, b) => a[0] - b[0])) {
    if (start < offset) continue
    append(text.slice(offset, start) + replacement)
    offset = end
  }
  append(text.slice(offset))
  result = result.replace(/\n+$/, '\n')
  const lineStarts = Array.from(result.matchAll(/(?<=^|\n)/g), ({ index }) => offsets[index] ?? text.length)
  return { text: result, lineStarts }
}
