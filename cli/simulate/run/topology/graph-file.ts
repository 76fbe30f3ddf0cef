/** A column or attribute of a link, as written in the file. */
export type Attribute = readonly [name: string, value: string]

/** A link as written in the file. */
export interface FileLink {
  readonly from: string
  readonly to: string
  /**
   * Undefined if an edge list doesn't say whether the link is directed. The link is then bidirectional, but each
   * direction may have its own row.
   */
  readonly isDirected: boolean | undefined
  /** The link's remaining columns or attributes, which may include its latency. */
  readonly attributes: readonly Attribute[]
  /** The 1-based line number in the file. */
  readonly line: number
}

/** The contents of a topology file, independent of its format. */
export interface GraphFile {
  /** Unique names of the declared nodes, in file order. Edge lists don't declare nodes. */
  readonly nodes: readonly string[]
  readonly links: readonly FileLink[]
  /** Messages for the user about anything that the parser skipped or assumed. */
  readonly notes: readonly string[]
  /** The column delimiter. Only edge lists have one. */
  readonly delimiter?: string
}

/** The file is malformed or ambiguous. */
export class GraphError extends Error {
  override readonly name = 'GraphError'
  /** The 1-based line number, or undefined if the error concerns the whole file. */
  readonly line: number | undefined
  readonly fix: string

  constructor(line: number | undefined, problem: string, fix: string) {
    super(problem)
    this.line = line
    this.fix = fix
  }
}

/**
 * Sanitizes text from the file for use in a message, so that the text can't flood the terminal or inject control codes.
 */
export function printable(text: string): string {
  return (text.length > 60 ? `${text.slice(0, 60)}…` : text).replace(/\p{Cc}/gu, ' ')
}

export function quote(text: string): string {
  return `"${printable(text)}"`
}

/** Returns a function that maps offsets to line numbers. Offsets must not decrease, which keeps the total cost linear. */
export function lineCounter(text: string): (offset: number) => number {
  let position = 0
  let line = 1
  return (offset) => {
    for (; position < offset; position++) if (text[position] === '\n') line++
    return line
  }
}

/** Parses a boolean value that says whether a link is directed. Returns undefined if the text isn't recognized. */
export function parseDirected(text: string): boolean | undefined {
  if (/^\s*(?:1|true|directed)\s*$/i.test(text)) return true
  return /^\s*(?:0|false|undirected)\s*$/i.test(text) ? false : undefined
}

/**
 * Like {@link parseDirected}, for formats that have a `directed` attribute. Throws a {@link GraphError} for an invalid
 * value.
 */
export function requireDirected(text: string | undefined, line: number): boolean | undefined {
  if (text === undefined) return undefined
  const isDirected = parseDirected(text)
  if (isDirected !== undefined) return isDirected
  throw new GraphError(line, `Invalid direction ${quote(text)}`, 'Use "directed" or "undirected", or 1 or 0.')
}

export function duplicateNode(id: string, line: number): GraphError {
  return new GraphError(line, `Duplicate node ID ${quote(id)}`, 'Give each node its own ID.')
}
