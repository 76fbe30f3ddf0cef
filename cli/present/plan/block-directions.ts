import type { Token } from 'markdown-it'
import { directionOf, type Direction } from '../../../shared/text-direction.ts'

/**
 * Marks each right-to-left block of a Markdown document. A list, a table, or a quote is laid out as a whole, and an item
 * in another language only keeps its own word order. A block without words, such as an image, follows the one above.
 */
export function markDirections(tokens: readonly Token[]): void {
  let direction = directionOf(proseOf(tokens))
  for (const block of topLevelBlocks(tokens)) {
    direction = directionOf(proseOf(block), direction)
    if (direction === 'rtl') block[0]!.attrSet('dir', direction)
    for (const token of block) if (token.type === 'inline') markInline(token, direction)
  }
}

export function topLevelBlocks(tokens: readonly Token[]): readonly (readonly Token[])[] {
  const blocks: Token[][] = []
  for (const token of tokens) {
    if (token.level === 0 && token.nesting !== -1) blocks.push([])
    blocks.at(-1)!.push(token)
  }
  return blocks
}

function markInline(inline: Token, blockDirection: Direction): void {
  const direction = directionOf(proseOf([inline]), blockDirection)
  const children = inline.children!
  if (direction === 'rtl') for (const link of children.filter(opensBareUrl)) link.attrSet('dir', 'ltr')
  if (direction === blockDirection) return
  const html = (content: string): Token => ({ ...inline, type: 'html_inline', content, children: null }) as Token
  inline.children = [html(`<span dir="${direction}">`), ...children, html('</span>')]
}

/** Code, formulas, and URLs are the same in every language, so they don't count. */
function proseOf(tokens: readonly Token[]): string {
  return tokens
    .flatMap(({ children }) => children ?? [])
    .filter(({ type }, i, all) => type === 'text' && !opensBareUrl(all[i - 1]))
    .map(({ content }) => content)
    .join(' ')
}

function opensBareUrl(token: Token | undefined): boolean {
  return token?.type === 'link_open' && token.info === 'auto'
}
