/** One slide of a Markdown file. Line numbers start at 1. */
export interface MarkdownSlide {
  /** The YAML between the slide's two `---` lines, or an empty string. It begins at `line`. */
  readonly frontmatter: string
  readonly line: number
  /** The slide's Markdown without the speaker notes. It begins at `contentLine`. */
  readonly content: string
  readonly contentLine: number
  /** The text of the HTML comment that ends the slide. It begins at `notesLine`. */
  readonly notes: string
  readonly notesLine: number
}

/**
 * Splits Markdown into slides at `---` lines, as Slidev does. The package doesn't include Slidev, so we can't use its
 * parser. Unlike Slidev, we don't need a blank line between a separator and the next heading.
 *
 * @param isSlidevDeck follow Slidev's rule instead, by which any text right after a separator is front matter
 */
export function splitSlides(text: string, { isSlidevDeck = false } = {}): readonly MarkdownSlide[] {
  const lines = text.split(/\r\n?|\n/)
  const separators = [-1, ...findSeparators(lines), lines.length]
  const blocks = separators.slice(1).map((end, i) => ({
    line: separators[i]! + 2,
    text: lines.slice(separators[i]! + 1, end).join('\n'),
  }))
  const frontmatterStart = isSlidevDeck ? /^.*\S/ : /^(?:[a-z][\w-]*|\s+(?:id|title|minutes)):(?:\s|$)/
  const slides: MarkdownSlide[] = []
  for (let i = 0; i < blocks.length; i++) {
    const first = blocks[i]!
    const hasFrontmatter = i > 0 && i < blocks.length - 1 && frontmatterStart.test(first.text)
    const body = hasFrontmatter ? blocks[++i]! : first
    if (!hasFrontmatter && body.text.trim() === '') continue
    const [, content = body.text, notes = ''] = /^([^]*)<!--((?:(?!-->)[^])*)-->\s*$/.exec(body.text) ?? []
    slides.push({
      frontmatter: hasFrontmatter ? first.text : '',
      line: first.line,
      content,
      contentLine: body.line,
      notes,
      notesLine: body.line + content.split('\n').length - 1,
    })
  }
  return slides
}

/** Ignores `---` inside code blocks and comments. */
function findSeparators(lines: readonly string[]): number[] {
  const separators: number[] = []
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!
    const fence = /^\s*(?:[-*+] +|\d+[.)] +)?(`{3,}(?!.*`)|~{3,})/.exec(line)?.[1]
    const opensComment = /^\s*<!--(?!.*-->)/.test(line)
    const isEnd = (later: string): boolean =>
      fence === undefined ? later.includes('-->') : later.trim().startsWith(fence)
    if (/^-{3,}\s*$/.test(line)) separators.push(i)
    else if (fence !== undefined || opensComment) i += lines.slice(i + 1).findIndex(isEnd) + 1
  }
  return separators
}
