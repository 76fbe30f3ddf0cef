import MarkdownIt from 'markdown-it'

/** With HTML enabled, comments are tokens of their own. We only parse with this instance, and never render. */
export const markdown = new MarkdownIt({ html: true })

export interface Section {
  /** Empty for the text before the first heading. */
  readonly heading: string
  readonly body: string
  /** The heading and the body, exactly as they were written. */
  readonly source: string
}

/** Splits Markdown at the headings of one level. The first section is the text before them, which may be empty. */
export function splitSections(text: string, tag: 'h1' | 'h2' | 'h3'): Section[] {
  const lines = text.split(/(?<=\n|\r(?!\n))/)
  const tokens = markdown.parse(text, {})
  const starts = [{ heading: '', line: 0, bodyLine: 0 }]
  for (const [index, token] of tokens.entries()) {
    if (token.type !== 'heading_open' || token.tag !== tag || token.level > 0) continue
    const [line, bodyLine] = token.map!
    starts.push({ heading: tokens[index + 1]!.content, line, bodyLine })
  }
  return starts.map(({ heading, line, bodyLine }, index) => {
    const end = starts[index + 1]?.line
    return { heading, body: lines.slice(bodyLine, end).join('').trim(), source: lines.slice(line, end).join('') }
  })
}

/** The anchor that GitHub gives a heading. */
export function headingAnchor(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-')
}

/** The anchors in the same document that the text links to. */
export function linkedAnchors(text: string): string[] {
  return markdown
    .parse(text, {})
    .flatMap(({ children }) => children ?? [])
    .map((token) => markdown.normalizeLinkText(String(token.attrGet('href') ?? '')))
    .filter((url) => url.startsWith('#'))
    .map((url) => url.slice(1))
}
