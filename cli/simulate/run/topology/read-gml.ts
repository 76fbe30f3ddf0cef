/** Reads GML, as specified in Himsolt, "GML: A portable Graph File Format" (1997). */
import { DomUtils, parseDocument } from 'htmlparser2'
import {
  duplicateNode,
  GraphError,
  lineCounter,
  quote,
  requireDirected,
  type FileLink,
  type GraphFile,
} from './graph-file.ts'

interface Entry {
  readonly key: string
  readonly value: string | readonly Entry[]
  readonly line: number
}

interface Token {
  /** The token's text, including the quotation marks if it's a string. */
  readonly text: string
  readonly line: number
}

const syntaxFix = 'Check the brackets and quotation marks, or export the file again.'

/** Tests whether the text has a `graph [` after any leading entries such as `Creator` and `Version`. */
export function isGml(text: string): boolean {
  const tokens = tokenize(text)
  for (const key of tokens) {
    const value = tokens.next().value
    if (value?.text === '[') return key.text.toLowerCase() === 'graph'
    if (!/^[a-z]\w*$/i.test(key.text)) break
  }
  return false
}

/** Throws a {@link GraphError} if the file is malformed. */
export function readGml(text: string): GraphFile {
  const [graph, ...otherGraphs] = listsOf(parse(text), 'graph')
  if (graph === undefined) throw new GraphError(undefined, 'No "graph [ … ]" found', syntaxFix)
  const isDirected = requireDirected(valueOf(graph.entries, 'directed'), graph.line) ?? false

  const labels = new Map<string, string>()
  for (const [index, { entries, line }] of listsOf(graph.entries, 'node').entries()) {
    // The specification lets isolated nodes omit their ID.
    const id = idOf(entries, 'id') ?? `unnamed node ${index + 1}`
    if (labels.has(id)) throw duplicateNode(id, line)
    labels.set(id, valueOf(entries, 'label') ?? id)
  }

  const links = listsOf(graph.entries, 'edge').map(({ entries, line }): FileLink => {
    const from = idOf(entries, 'source')
    const to = idOf(entries, 'target')
    if (from === undefined || to === undefined)
      throw new GraphError(line, `Edge without a ${from === undefined ? 'source' : 'target'}`, "Add the node's ID.")
    return {
      from,
      to,
      // Gephi writes mixed graphs with a `directed` attribute on each edge.
      isDirected: requireDirected(valueOf(entries, 'directed'), line) ?? isDirected,
      attributes: entries
        .filter(({ key }) => !/^(?:source|target|directed)$/i.test(key))
        .map(({ key, value }) => [key, typeof value === 'string' ? value : '[…]']),
      line,
    }
  })

  // GML identifies nodes by ID, but NetworkX stores the real names in the labels. We use the labels if they're unique,
  // so that nodes get the same indexes as in NetworkX's GraphML and edge list exports.
  const ids = new Set([...labels.keys(), ...links.flatMap(({ from, to }) => [from, to])])
  const labelOf = (id: string): string => labels.get(id) ?? id
  const nameOf = new Set([...ids].map(labelOf)).size === ids.size ? labelOf : (id: string): string => id
  return {
    nodes: [...labels.keys()].map(nameOf),
    links: links.map((link) => ({ ...link, from: nameOf(link.from), to: nameOf(link.to) })),
    notes: otherGraphs.length === 0 ? [] : [`Read only the first of ${otherGraphs.length + 1} graphs.`],
  }
}

function listsOf(entries: readonly Entry[], name: string): { entries: readonly Entry[]; line: number }[] {
  return entries.flatMap(({ key, value, line }) =>
    key.toLowerCase() === name && typeof value !== 'string' ? [{ entries: value, line }] : [],
  )
}

function valueOf(entries: readonly Entry[], name: string): string | undefined {
  const value = entries.find(({ key }) => key.toLowerCase() === name)?.value
  return typeof value === 'string' ? value : undefined
}

function idOf(entries: readonly Entry[], name: string): string | undefined {
  return valueOf(entries, name)?.replace(/^\+?0*(\d+)$/, '$1')
}

/** Uses its own stack so that deeply nested lists can't overflow the call stack. */
function parse(text: string): readonly Entry[] {
  const root: Entry[] = []
  const open: { readonly entries: Entry[]; readonly key: Token }[] = []
  const tokens = tokenize(text)
  for (const key of tokens) {
    if (key.text === ']' && open.pop() !== undefined) continue
    if (/^["[\]]/.test(key.text))
      throw new GraphError(key.line, `Expected a key but found ${quote(key.text)}`, syntaxFix)
    const value = tokens.next().value?.text
    if (value === undefined || value === ']' || value === '"')
      throw new GraphError(key.line, `Missing or incomplete value for ${quote(key.text)}`, syntaxFix)
    const parent = open.at(-1)?.entries ?? root
    const entries: Entry[] = []
    parent.push({ key: key.text, value: value === '[' ? entries : unquote(value), line: key.line })
    if (value === '[') open.push({ entries, key })
  }
  const unclosed = open.at(-1)?.key
  if (unclosed !== undefined) throw new GraphError(unclosed.line, `Missing "]" for ${quote(unclosed.text)}`, syntaxFix)
  return root
}

function* tokenize(text: string): Generator<Token, undefined> {
  const lineAt = lineCounter(text)
  for (const { 0: token, index } of text.matchAll(/#.*|"[^"]*"|["[\]]|[^\s"[\]]+/g)) {
    if (!token.startsWith('#')) yield { text: token, line: lineAt(index) }
  }
}

/** GML strings escape characters as HTML does. */
function unquote(token: string): string {
  if (!token.startsWith('"')) return token
  return token.slice(1, -1).replace(/&#?\w+;/g, (entity) => DomUtils.textContent(parseDocument(entity)))
}
