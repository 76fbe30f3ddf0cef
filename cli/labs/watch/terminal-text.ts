import { stripVTControlCharacters } from 'node:util'
import MarkdownIt, { type Token } from 'markdown-it'
import wrapAnsi from 'wrap-ansi'
import { plainCode, plainText } from '../../../course/labs/code-spans.ts'
import { printable } from '../../grading/printable.ts'
import { adaptCommands, type Output } from '../../shared/output.ts'

const markdown = new MarkdownIt()

/** ASCII, box-drawing characters, and our own symbols each take one column. */
const singleWidth = /^[ -~─-▟·…→●○■✓✗]*$/

/** Wraps at word boundaries. The prefix starts the first line, and the others are indented to match it. */
export function wrap(text: string, columns: number, prefix = ''): string[] {
  const margin = ' '.repeat(stripVTControlCharacters(prefix).length)
  return adaptCommands(text)
    .replaceAll('\t', '  ')
    .split('\n')
    .flatMap((line) => {
      const width = Math.max(1, columns - margin.length)
      // No-break spaces keep a brace on the same row as its contents.
      const joined = line.replaceAll(/(?<=\{) | (?=\})/g, '\u00a0')
      // A line that fits keeps its indentation.
      const wrapped = wrapAnsi(joined, width, { hard: true, trim: heightOf([line], width) > 1 })
      return wrapped.replaceAll('\u00a0', ' ').split('\n')
    })
    .map((line, i) => `${i === 0 ? prefix : margin}${line}`.trimEnd())
}

/** A bracketed value, a field with its value, and a word with its number, from the largest unit to the smallest. */
const valueUnits = [/\{[^{}]*\}|\([^(){}]*\)/g, /\w+: [^\s,]+(?=,| ?\})/g, /\b(?:\w+ \d+(?![\d.]* ms)|[\d.]+ ms)\b/g]

/** Wraps like {@link wrap}, but keeps each value on one line, as long as that takes no more lines. */
export function wrapValues(text: string, columns: number, prefix = ''): string[] {
  const plain = wrap(text, columns, prefix)
  if (plain.length === 1) return plain
  const width = columns - stripVTControlCharacters(prefix).length
  for (const first of valueUnits.keys()) {
    let joined = text
    for (const unit of valueUnits.slice(first))
      joined = joined.replaceAll(unit, (value) => value.replaceAll(' ', '\u00a0'))
    const lines = wrap(joined, columns, prefix)
    const splitsWord = joined.split(/[ \n]/).some((word) => heightOf([word], width) > 1)
    if (!splitsWord && lines.length <= plain.length) return lines
  }
  return plain
}

/** Cuts untrusted text down to one line of at most this many columns. */
export function truncate(text: string, columns: number): string {
  const line = adaptCommands(printable(text)).replaceAll(/[\n\t]/g, ' ')
  return heightOf([line], columns) === 1 ? line : `${rowsOf(line, columns - 1)[0]}…`
}

/** The number of rows that the lines take up once the terminal has wrapped them. */
export function heightOf(lines: readonly string[], columns: number): number {
  return lines.flatMap((line) => rowsOf(adaptCommands(line), columns)).length
}

function rowsOf(line: string, columns: number): string[] {
  if (line.length <= columns && singleWidth.test(stripVTControlCharacters(line))) return [line]
  return wrapAnsi(line, Math.max(1, columns), { hard: true, wordWrap: false, trim: false }).split('\n')
}

/** Puts a blank line between the blocks that aren't empty. */
export function spaced(blocks: readonly (readonly string[])[]): string[] {
  return blocks.filter((block) => block.length > 0).flatMap((block, i) => (i === 0 ? block : ['', ...block]))
}

/** Highlights the backticked code in a hint or a failure message. */
export function codeText(text: string, out: Output): string {
  return plainText(printable(text), (code) => styleCode(code, out))
}

const styleCode = (code: string, out: Output): string => (out.hasColor ? out.cyan(code) : plainCode(code))

/** Renders Markdown as wrapped text. A table becomes a list, because few tables fit in 80 columns. */
export function markdownLines(source: string, out: Output): string[] {
  const blocks: string[][] = []
  let bullet = ''
  let cells = [] as string[]
  const tokens = markdown.parse(printable(source), {})
  for (const [i, token] of tokens.entries()) {
    const parent = tokens[i - 1]?.type
    if (token.level === 0) blocks.push([])
    const lines = blocks.at(-1)!
    if (token.type === 'list_item_open') bullet = `${token.info}${token.markup} `
    else if (token.type === 'list_item_close') bullet = ''
    else if (token.type === 'tr_open') cells = []
    else if (token.type === 'tr_close') lines.push(...wrap(cells.join(' | '), out.columns, '- '))
    else if (token.tag === 'code') lines.push(...wrap(token.content.trimEnd(), out.columns, '  '))
    else if (token.type !== 'inline') continue
    else if (parent === 'td_open' || parent === 'th_open') cells.push(inlineText(token, out))
    else if (parent === 'heading_open') lines.push(...wrap(out.bold(inlineText(token, out)), out.columns))
    else lines.push(...paragraphLines(inlineText(token, out), out.columns, bullet))
  }
  return spaced(blocks)
}

/** A command with a link is left for the terminal to wrap, so that it can be copied. */
function paragraphLines(text: string, columns: number, bullet: string): string[] {
  return text
    .split(/ ?(npx peerlab \w+ "peerlab:\S+") ?/)
    .flatMap((part, i) => (i % 2 === 1 ? part : part === '' ? [] : wrap(part, columns, bullet)))
}

function inlineText({ children }: Token, out: Output): string {
  let isBold = false
  const parts = (children ?? []).map(({ type, content }) => {
    if (type.startsWith('strong_')) isBold = type === 'strong_open'
    if (type.endsWith('break')) return ' '
    const text = type === 'code_inline' ? styleCode(content, out) : content
    return isBold && text !== '' ? out.bold(text) : text
  })
  return parts.join('')
}
