/** Reads Slidev's `<v-clicks>` and `<v-click>` as Markdown syntax, so that neither tag reaches the browser. */
import type { MarkdownIt, Token } from 'markdown-it'
import { quote } from '../../shared/yaml-file.ts'
import { topLevelBlocks } from './block-directions.ts'

export const clicksFix =
  'Put <v-clicks> above a list and </v-clicks> below it, each at the start of its own line. <v-click> reveals everything up to </v-click> at once.'

/** A markdown-it plugin that turns a line with only such a tag into a `clicks` token, if `env.hasClicks` is set. */
export function clickTokens(markdown: MarkdownIt): void {
  markdown.block.ruler.before(
    'table',
    'clicks',
    (state, line, _end, silent) => {
      const content = state.src.slice(state.bMarks[line]! + state.tShift[line]!, state.eMarks[line]).trim()
      if (state.env['hasClicks'] !== true || !/^<\/?v-?clicks?(?:\s[^<>]*)?>$/i.test(content)) return false
      if (silent) return true
      state.line = line + 1
      Object.assign(state.push('clicks', '', 0), { content, map: [line, state.line] })
      return true
    },
    { alt: ['paragraph', 'blockquote'] },
  )
}

type FailAt = (tag: Token, problem: string, fix: string) => Error

/** Replaces the tags with a `data-click` attribute on each element that they reveal, and returns the number of clicks. */
export function markClicks(tokens: Token[], fail: FailAt): number {
  let clicks = 0
  const tags = tokens.filter(({ type }) => type === 'clicks')
  const nameOf = (tag: Token | undefined): string => tag?.content.replace(/[<>-]|\s.*/g, '').toLowerCase() ?? ''
  for (let i = 0; i < tags.length; i += 2) {
    const open = tags[i]!
    const close = tags[i + 1]
    const indented = [open, close].find((tag) => tag !== undefined && tag.level > 0)
    if (indented !== undefined)
      throw fail(indented, `${quote(indented.content)} is inside a list or a quote.`, clicksFix)
    if (nameOf(close) !== `/${nameOf(open)}`)
      throw fail(open, `${quote(open.content)} has no matching tag, or contains another one.`, clicksFix)
    const inside = tokens.slice(tokens.indexOf(open) + 1, tokens.indexOf(close!))
    const { depth, every } = readProps(open, fail)
    const isList = nameOf(open) === 'vclicks'
    const items = topLevelBlocks(inside).flatMap((block) => (isList ? itemsOf(block, depth) : block[0]!))
    const itemsPerClick = isList ? every : Infinity
    for (const [index, item] of items.entries()) {
      if (index % itemsPerClick === 0) clicks++
      if (item.type === 'html_inline') item.content = `<div data-click="${clicks}">${item.content}</div>`
      else item.attrSet('data-click', String(clicks))
    }
  }
  for (const tag of tags) tokens.splice(tokens.indexOf(tag), 1)
  return clicks
}

function readProps(tag: Token, fail: FailAt): { depth: number; every: number } {
  const props = { depth: 1, every: 1 }
  for (const written of tag.content.slice(0, -1).match(/(?<=\s)[^\s=]+(?:\s*=\s*\S+)?/g) ?? []) {
    const [, name, , value] = /^:?(depth|every)\s*=\s*(["']?)([1-9]\d*)\2$/.exec(written) ?? []
    if (name === undefined || !/clicks/i.test(tag.content))
      throw fail(
        tag,
        `In a plan, clicks can't have ${quote(written)}.`,
        'Remove it. Only <v-clicks> has props: depth="2" and every="2".',
      )
    props[name as keyof typeof props] = Number(value)
  }
  return props
}

/** Returns a list's items, a table's rows, or else the block itself. */
function itemsOf(block: readonly Token[], depth: number): readonly Token[] {
  const first = block[0]!
  if (first.type === 'table_open') return block.filter(({ type }) => type === 'tr_open').slice(1)
  if (!first.type.endsWith('_list_open')) return [first]
  // A nested list is two levels deeper: one for its parent's item, and one for itself.
  return block.filter(({ type, level }) => type === 'list_item_open' && level < 2 * depth)
}
