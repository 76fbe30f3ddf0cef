/** Splits a chapter's Markdown into sections and blocks. */
import type { Token } from 'markdown-it'
import type { Source } from '../../../slides/course-module.ts'
import { termLink } from '../term-links.ts'
import { chapterMarkdown, textOf, type ChapterEnv } from './chapter-markdown.ts'
import { expandPredictions } from './inline-predictions.ts'
import { checkNumbers, parseNumbers } from './numbered-sections.ts'

/** A top-level element, such as a paragraph, a list, or a component with everything inside it. */
export interface Block {
  /** A component's name, or an HTML tag such as `p`, `h3`, `table`, or `code`. */
  readonly tag: string
  readonly text: string
  readonly tokens: readonly Token[]
}

export interface ChapterSection {
  readonly anchor: string
  /** The anchors of its subheadings, and those in the `was` comments of all its headings. */
  readonly otherAnchors: readonly string[]
  /** The numbers in its heading's `replaces` comment. */
  readonly listedNumbers: readonly number[]
  readonly title: string
  readonly words: number
  readonly heading: Block
  readonly blocks: readonly Block[]
}

export interface Chapter {
  readonly id: string
  readonly module: string
  /** The text of the title's `question` comment. */
  readonly question: string | undefined
  /** The contents of `<script setup>`. */
  readonly script: string
  readonly sections: readonly ChapterSection[]
  readonly cited: ReadonlyMap<string, Source>
  readonly words: number
  /** The estimated reading time, including the demos. */
  readonly minutes: number
}

const wordsPerMinute = 200
const minutesPerDemo = 1

/** Components that belong to the flow of the text. Any other component on a line of its own is a figure. */
const textComponents = new Set(['Predict', 'PredictResult', 'Quiz', 'LabStart', 'SourceList', 'TerminalCommand'])

export const isDemo = ({ tag }: Block): boolean => tag === 'Demo' || tag === 'Compare'
export const isFigure = ({ tag }: Block): boolean => /^[A-Z]/.test(tag) && !textComponents.has(tag)

/** Throws an error that names the problem if the chapter is malformed. */
export function parseChapter(module: string, markdown: string): Chapter {
  const [scriptBlock = '', script = ''] = /^\s*<script\b[^>]*\bsetup\b[^>]*>([^]*?)<\/script>/.exec(markdown) ?? []
  const env: ChapterEnv = { terms: new Set(), cited: new Map() }
  const tokens = chapterMarkdown.parse(markdown.slice(scriptBlock.length), env)
  expandPredictions(module, tokens)
  const blocks = blocksOf(tokens)
  if (blocks[0]?.tag !== 'h1') throw new Error('A chapter must start with its title, such as "# Eclipse attacks".')
  anchorBoldPhrases(blocks)
  const starts = blocks.flatMap(({ tag }, i) => (i === 0 || tag === 'h2' ? [i] : []))
  const sections = starts.map((start, i): ChapterSection => {
    const heading = blocks[start]!
    const body = blocks.slice(start + 1, starts[i + 1])
    const words = body.flatMap(({ text }) => text.split(' ')).filter((word) => /[\p{L}\p{N}]/u.test(word)).length
    const subheadings = body.filter(({ tag }) => tag === 'h3')
    return {
      anchor: anchorOf(heading.text),
      otherAnchors: [
        ...subheadings.map(({ text }) => anchorOf(text)),
        ...[heading, ...subheadings].flatMap(oldAnchors),
      ],
      listedNumbers: commentsOn(heading, 'replaces').flatMap(parseNumbers),
      title: heading.text,
      words,
      heading,
      blocks: body,
    }
  })
  checkNumbers(
    module,
    sections.flatMap(({ listedNumbers }) => listedNumbers),
  )
  const duplicate = sections.find(({ anchor }, i) => sections.findIndex((other) => other.anchor === anchor) !== i)
  if (duplicate !== undefined) throw new Error(`Two sections have the heading "${duplicate.title}". Rename one.`)
  const words = sections.reduce((sum, section) => sum + section.words, 0)
  const minutes = Math.max(1, Math.round(words / wordsPerMinute + minutesPerDemo * blocks.filter(isDemo).length))
  const [question] = commentsOn(blocks[0], 'question')
  return { id: module, module, question, script, sections, cited: env.cited, words, minutes }
}

export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} -]/gu, '')
    .trim()
    .replace(/ +/g, '-')

/** Returns the HTML and the components in a token, which excludes any that appear in code. */
export function htmlOf({ type, content, children }: Token): string {
  return type.startsWith('html_') ? content : (children ?? []).map(htmlOf).join('')
}

/** Returns the phrases that a block has in bold, each with the token that opens it. */
export function boldPhrases({ tokens }: Block): { readonly phrase: string; readonly open: Token }[] {
  const inline = tokens.flatMap(({ children }) => children ?? [])
  return inline.flatMap((open, start) => {
    if (open.type !== 'strong_open') return []
    const end = inline.findIndex((token, i) => i > start && token.type === 'strong_close')
    return { phrase: inline.slice(start, end).map(textOf).join(''), open }
  })
}

/** Gives each bold phrase an ID, the first time that it appears under a heading. */
function anchorBoldPhrases(blocks: readonly Block[]): void {
  const ids = new Set<string>()
  let heading = ''
  for (const block of blocks) {
    if (['h1', 'h2', 'h3'].includes(block.tag)) heading = anchorOf(block.text)
    for (const { phrase, open } of boldPhrases(block)) {
      const id = termLink(heading, phrase)
      if (!ids.has(id)) open.attrSet('id', id)
      ids.add(id)
    }
  }
}

/** Returns the rest of each comment on a heading that starts with `keyword`. */
function commentsOn({ tokens }: Block, keyword: string): string[] {
  const comments = tokens[1]?.content.matchAll(new RegExp(`<!--\\s*${keyword}\\b:?(.*?)-->`, 'g')) ?? []
  return Array.from(comments, ([, text]) => text!.trim())
}

function oldAnchors(heading: Block): string[] {
  const anchors = commentsOn(heading, 'was').flatMap((list) => list.split(/\s*,\s*/))
  const invalid = anchors.find((anchor) => anchor === '' || anchor !== anchorOf(anchor))
  if (invalid !== undefined) throw new Error(`"${invalid}" isn't an anchor. Write it like <!-- was old-heading -->.`)
  return anchors
}

function blocksOf(tokens: readonly Token[]): Block[] {
  const groups: Token[][] = []
  let depth = 0
  for (const [i, token] of tokens.entries()) {
    // The parser puts whatever follows a component's tag on the same line in an inline token.
    const isRestOfLine = token.type === 'inline' && tokens[i - 1]?.type === 'html_inline'
    if (depth === 0 && !isRestOfLine) groups.push([])
    groups.at(-1)!.push(token)
    depth += token.type.startsWith('html_') || isRestOfLine ? unclosedTags(htmlOf(token)) : token.nesting
  }
  const blocks = groups.map((group) => ({
    tag: group[0]!.tag || (/^\s*<(\w+)/.exec(group[0]!.content)?.[1] ?? ''),
    text: group.map(textOf).join(' ').replace(/\s+/g, ' ').trim(),
    tokens: group,
  }))
  if (depth !== 0) throw new Error(`<${blocks.at(-1)!.tag}> isn't closed. End it with "/>" or a closing tag.`)
  return blocks
}

/** Counts opening tags minus closing tags, so that an element with blank lines inside stays one block. */
function unclosedTags(html: string): number {
  const tags = Array.from(html.matchAll(/<\/?[a-z](?:[^>"]|"[^"]*")*>/gi), ([tag]) => tag)
  const paired = tags.filter((tag) => !/\/>$|^<(?:br|hr|img|input)\b/.test(tag))
  return paired.reduce((sum, tag) => sum + (tag.startsWith('</') ? -1 : 1), 0)
}
