import { isMap, isScalar, isSeq, LineCounter, parseAllDocuments, type ParsedNode, type YAMLError } from 'yaml'
import { fullLine, safeLine } from '../../shared/safe-text.ts'
import { UsageError } from './failure.ts'
import { didYouMean } from './suggest.ts'
import { checkYamlLimits, type FailAt } from './yaml-limits.ts'

/** An error in a user's file, in the `file:line` form that editors and terminals turn into links. */
export function errorAt(path: string, line: number, problem: string, fix: string): UsageError {
  return new UsageError(`${path}:${line}: ${problem}`, fix)
}

/** @param firstLine the line of the file at which the YAML begins */
export function failIn(path: string, firstLine = 1): FailAt {
  return (line, problem, fix) => errorAt(path, firstLine + line - 1, problem, fix)
}

/** Quotes a user's text for an error message. */
export const quote = (text: string): string => `"${safeLine(text, 80)}"`
export const quotePath = (path: string): string => `"${fullLine(path)}"`

interface Source {
  readonly path: string
  readonly text: string
  readonly lineAt: (offset: number) => number
}

const freeTextKeys: readonly string[] = ['title', 'subtitle', 'name', 'notes']

const quotingFix = (key: string): string =>
  `If this is text that contains a colon, a #, or a leading symbol, put it in quotes: ${key}: "Gossip: part #1"`

/**
 * Parses YAML in which every value is text, so that a title such as `1.10` or a name such as `No` stays as written.
 *
 * @param firstLine the line of the file at which `yaml` begins
 */
export function parseYaml(path: string, yaml: string, firstLine = 1): YamlValue {
  // Text that's pasted from a web page or a word processor is often indented with no-break spaces.
  const text = yaml
    .replace(/\r\n?/g, '\n')
    .replace(/^[- \u00A0]*(?:\w[\w-]*:\u00A0)?/gm, (start) => start.replaceAll('\u00A0', ' '))
  checkYamlLimits(text, failIn(path, firstLine))
  const lineCounter = new LineCounter()
  const documents = parseAllDocuments(text, { schema: 'failsafe', lineCounter, prettyErrors: false })
  const source = { path, text, lineAt: (offset: number) => lineCounter.linePos(offset).line + firstLine - 1 }
  // Notes write ids with a #, but in a plan that would silently turn the id into a comment.
  const hashedId = /^[ -]*(?:skip|only): *\[? *(#[a-z][\w-]*)|^ *- +(#[a-z][\w-]*) *$/m.exec(text)
  if (hashedId !== null) {
    const id = hashedId[1] ?? hashedId[2]!
    throw errorAt(
      path,
      source.lineAt(hashedId.index),
      `YAML reads "${id}" as a comment.`,
      `Write the id without the #: ${id.slice(1)}`,
    )
  }
  const [error] = documents.flatMap(({ errors }) => errors)
  if (error !== undefined) throw syntaxError(source, error)
  const [root = null, extra] = documents.map(({ contents }) => contents).filter((node) => !isEmpty(node))
  if (extra !== undefined)
    throw errorAt(
      path,
      source.lineAt(extra!.range[0]),
      'A second YAML document starts here.',
      'Remove the "---" above it.',
    )
  return new YamlValue(source, root, '', 0)
}

function syntaxError({ path, text, lineAt }: Source, { code, message, pos }: YAMLError): UsageError {
  // The parser reports an unclosed quote where it gives up, rather than where the quote opens.
  const unclosed = code === 'MISSING_CHAR' ? text.search(/(?<=: +)(["'])(?!.*\1)/) : -1
  const offset = unclosed === -1 ? pos[0] : unclosed
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1).split('\n')[0]!
  const key = /^[\s-]*([\w-]+):/.exec(line)?.[1]
  const fail = (problem: string, fix: string): UsageError => errorAt(path, lineAt(offset), problem, fix)
  if (/^ *\t/.test(line)) return fail(`${quote(line.trim())} is indented with a tab.`, 'Indent with spaces instead.')
  if (code === 'DUPLICATE_KEY')
    return fail(
      `The key ${quote(/^[^:\n,}]*/.exec(text.slice(offset))![0].trim())} appears twice.`,
      'Remove or rename one. In a list, put "- " in front of it to start a new item.',
    )
  const layoutFix =
    'Write "key: value" with a space after the colon, align keys that belong together, and close quotes and brackets.'
  const isText = key !== undefined && freeTextKeys.includes(key)
  return fail(
    `Invalid YAML near ${quote(line.trim())}: ${message}.`,
    isText ? `${quotingFix(key)}\n${layoutFix}` : layoutFix,
  )
}

const isEmpty = (node: ParsedNode | null): boolean => node === null || (isScalar(node) && node.value === '')

/** A value in a YAML file. Its methods return the value as a given type, or throw an error that names its line. */
export class YamlValue {
  readonly #source: Source
  readonly #node: ParsedNode | null
  readonly #key: string
  readonly line: number
  /** The line of the value's key, which is above `line` if the value is an indented block. */
  readonly keyLine: number

  constructor(source: Source, node: ParsedNode | null, key: string, offset: number) {
    this.#source = source
    this.#node = node
    this.#key = key
    this.keyLine = source.lineAt(offset)
    this.line = source.lineAt(isEmpty(node) ? offset : node!.range[0])
  }

  /** The file that contains the value. */
  get path(): string {
    return this.#source.path
  }

  get isMapping(): boolean {
    return isMap(this.#node)
  }

  get isEmpty(): boolean {
    return isEmpty(this.#node)
  }

  /** The first line of the value as the user wrote it. */
  get written(): string {
    const [start = 0, end = 0] = this.#node?.range ?? []
    return this.#source.text.slice(start, end).split('\n')[0]!.trim()
  }

  error(problem: string, fix: string): UsageError {
    return errorAt(this.#source.path, this.line, problem, fix)
  }

  /** Prefixes a message with the value's file and line. */
  warning(message: string): string {
    return `${this.path}:${this.line}: ${message}`
  }

  /** @param example shows the expected form if the value isn't a mapping */
  fields<Key extends string>(keys: readonly Key[], example: string): Partial<Record<Key, YamlValue>> {
    const entries = this.entries(example)
    for (const [name, { keyLine }] of entries) {
      if (keys.includes(name as Key)) continue
      const problem = `Unknown key ${quote(name)}.${didYouMean(name, keys)}`
      throw errorAt(this.#source.path, keyLine, problem, `The keys that you can use here are: ${keys.join(', ')}.`)
    }
    return Object.fromEntries(entries) as Partial<Record<Key, YamlValue>>
  }

  /** Like {@link fields}, but for a mapping whose keys the user chooses. */
  entries(example: string): (readonly [key: string, value: YamlValue])[] {
    if (!isMap(this.#node))
      throw this.error(
        `Expected keys and values, but found ${this.isEmpty ? 'nothing' : quote(this.written)}.`,
        example,
      )
    return this.#node.items.map(({ key, value }) => {
      const name = isScalar(key) ? String(key.value) : ''
      return [name, new YamlValue(this.#source, value, name, key.range[0])]
    })
  }

  /** Treats a single value as a list of one, and no value as an empty list. */
  list(): readonly YamlValue[] {
    const node = this.#node
    if (!isSeq(node)) return this.isEmpty ? [] : [this]
    return node.items.map((item) => new YamlValue(this.#source, item, this.#key, item.range[0]))
  }

  text(): string {
    const node = this.#node
    if (this.isEmpty)
      throw this.error(`${quote(this.#key)} has no value.`, 'Add one, or remove the line. A # starts a comment.')
    // YAML would silently drop a leading !word or &word, and everything from " #1" onward.
    const isCut = isScalar(node) && node.type === 'PLAIN' && /^ +#\S/.test(this.#source.text.slice(node.range[1]))
    const isFreeText = freeTextKeys.includes(this.#key)
    if (!isScalar(node) || node.tag !== undefined || node.anchor !== undefined || (isCut && isFreeText)) {
      const { text } = this.#source
      const line = text.slice(text.lastIndexOf('\n', node!.range[0]) + 1).split('\n')[0]!
      throw this.error(
        `${quote(this.#key)} needs a single text value, but YAML doesn't read ${quote(line.trim())} as one.`,
        quotingFix(this.#key),
      )
    }
    return String(node.value).trim()
  }

  /** Accepts `10`, `10 min`, `1.5`, and `1,5`. */
  minutes(max = 24 * 60): number {
    const text = this.text()
    const minutes = Number(/^(\d+(?:[.,]\d\d?)?)\s*(?:m|mins?|minutes?)?$/i.exec(text)?.[1]?.replace(',', '.'))
    if (minutes > 0 && minutes <= max) return minutes
    throw this.error(
      `Invalid duration ${quote(text)} for ${quote(this.#key)}.`,
      `Use a number of minutes above 0 and up to ${max}, such as ${this.#key}: 15`,
    )
  }

  boolean(): boolean {
    const text = this.text()
    if (/^(?:true|yes|false|no)$/i.test(text)) return /^[ty]/i.test(text)
    throw this.error(`Invalid value ${quote(text)} for ${quote(this.#key)}.`, 'Use true or false.')
  }

  /** Returns the minutes after midnight for `18:30` or `6:30 pm`. */
  timeOfDay(): number {
    const text = this.text()
    const [, hours, minutes, half] = /^(\d\d?)[:.]([0-5]\d)\s*([ap]m)?$/i.exec(text) ?? []
    if (!(Number(hours) < (half === undefined ? 24 : 13)))
      throw this.error(
        `Invalid time ${quote(text)} for ${quote(this.#key)}.`,
        `Use a time of day, such as ${this.#key}: 18:30`,
      )
    const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0)
    return hour * 60 + Number(minutes)
  }
}
