/** A link to a term in a chapter has the fragment `heading:term`, so it falls back to the heading if the text changes. */
import { findName, nameKey } from '../../slides/term-names.ts'

/** @param heading the anchor of the heading or subheading above the term, or a path that ends with it */
export function termLink(heading: string, term: string): string {
  return `${heading}:${nameKey(term)}`
}

export function withoutTerm(link: string): string {
  return link.split(':')[0]!
}

/**
 * Returns the element that a fragment names. The build gives each bold phrase its ID, and we wrap any other mention of a
 * term when a link asks for it.
 */
export function findTarget(fragment: string): HTMLElement | null {
  const element = document.getElementById(fragment)
  const heading = document.getElementById(withoutTerm(fragment))
  if (element !== null || heading === null) return element
  for (const block of proseUnder(heading)) {
    const found = findName(block.textContent, fragment.slice(heading.id.length + 1))
    if (found !== undefined) return Object.assign(wrap(block, found.start, found.end), { id: fragment })
  }
  return heading
}

/** Skips figures and other components, because Vue updates their text. */
function* proseUnder(heading: Element): Generator<Element> {
  let block = heading.matches('h3') ? heading.nextElementSibling : heading.firstElementChild
  for (; block !== null && !block.matches('h3'); block = block.nextElementSibling)
    if (block.matches('p, ul, ol, blockquote, .table')) yield block
}

/** Wraps a range of a block's text in a `<mark>`. If the range crosses a tag, the mark ends there. */
function wrap(block: Element, start: number, end: number): HTMLElement {
  const walker = document.createTreeWalker(block, NodeFilter.SHOW_TEXT)
  let text = walker.nextNode() as Text
  let offset = start
  while (offset >= text.length) {
    offset -= text.length
    text = walker.nextNode() as Text
  }
  const mention = text.splitText(offset)
  mention.splitText(Math.min(end - start, mention.length))
  const mark = document.createElement('mark')
  mention.replaceWith(mark)
  mark.append(mention)
  return mark
}
