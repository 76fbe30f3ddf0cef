import MarkdownIt, { type Token } from 'markdown-it'
import { bundledLanguages, codeToHtml } from 'shiki'
import { codeTheme } from '../../../ui/styles/code-theme.ts'

/** A heading and the text up to the next heading, without markup. */
export interface Section {
  /** The heading level, from 1 (the page's title) to 6. */
  readonly level: number
  readonly anchor: string
  readonly heading: string
  readonly text: string
}

export interface Rendered {
  /** Links haven't been rewritten for the website yet. */
  readonly html: string
  readonly sections: readonly Section[]
  /** The first paragraph, without markup. */
  readonly summary: string
}

export interface LinkGroup {
  readonly name: string
  readonly links: readonly { readonly label: string; readonly href: string }[]
}

const markdown = new MarkdownIt({ html: true, linkify: true })
markdown.linkify.set({ fuzzyEmail: false })
// The wrapper scrolls sideways, so it has to be reachable by keyboard.
markdown.renderer.rules['table_open'] = () => '<div class="table" tabindex="0"><table>'
markdown.renderer.rules['table_close'] = () => '</table></div>'

export const { escapeHtml, unescapeAll: unescapeHtml } = markdown.utils

/** A table cell with more characters than this gets a minimum width. */
const proseLength = 40

/** Renders GitHub-flavored Markdown, with the heading anchors that GitHub generates. */
export async function renderMarkdown(source: string): Promise<Rendered> {
  const tokens = markdown.parse(source, {})
  const sections: { level: number; anchor: string; heading: string; text: string }[] = []
  for (const [index, token] of tokens.entries()) {
    const section = sections.at(-1)
    if (token.type === 'heading_open') {
      const heading = textOf(tokens[index + 1]!)
      const anchor = uniqueAnchor(heading, sections)
      token.attrSet('id', anchor)
      sections.push({ level: Number(token.tag.slice(1)), anchor, heading, text: '' })
    } else if (section !== undefined && tokens[index - 1]?.type !== 'heading_open') {
      section.text = `${section.text} ${textOf(token).replace(/\s+/g, ' ')}`.trim()
    }
    if (token.type === 'heading_close' && token.tag !== 'h1') {
      const { anchor, heading } = section!
      const link = `<a class="anchor" href="#${anchor}" aria-label="Link to “${escapeHtml(heading)}”"></a>`
      Object.assign(token, { type: 'html_block', content: `${link}</${token.tag}>\n` })
    }
    if (token.type === 'td_open' && textOf(tokens[index + 1]!).length > proseLength) token.attrSet('class', 'is-prose')
    if (token.type === 'fence')
      Object.assign(token, { type: 'html_block', content: await highlight(token.content, token.info.split(' ')[0]!) })
  }
  const paragraph = tokens.find((_, index) => tokens[index - 1]?.type === 'paragraph_open')
  const html = markdown.renderer.render(tokens, markdown.options, {}).replace(/<!--[^]*?-->/g, '')
  return { html, sections, summary: paragraph === undefined ? '' : textOf(paragraph) }
}

/** Returns a `<pre>` element. Code in an unknown language is shown as plain text. */
export async function highlight(code: string, language: string): Promise<string> {
  const lang = Object.hasOwn(bundledLanguages, language) ? language : 'text'
  const html = await codeToHtml(code.trimEnd(), { lang, theme: codeTheme })
  return /[\u2190-\u21FF\u2500-\u25FF]/.test(code) ? html.replace('class="', 'class="has-drawing ') : html
}

/** Reads a table in which each row has a name followed by links. */
export function readLinkTable(source: string): readonly LinkGroup[] {
  const tokens = markdown.parse(source, {})
  const groups: { name: string; links: LinkGroup['links'][number][] }[] = []
  for (const [index, token] of tokens.entries()) {
    if (tokens[index - 1]?.type !== 'td_open') continue
    if (tokens[index - 2]!.type === 'tr_open') groups.push({ name: textOf(token), links: [] })
    for (const [at, child] of token.children!.entries()) {
      if (child.type !== 'link_open') continue
      const rest = token.children!.slice(at)
      const end = rest.findIndex(({ type }) => type === 'link_close')
      groups
        .at(-1)!
        .links.push({ label: rest.slice(0, end).map(textOf).join(''), href: child.attrGet('href') as string })
    }
  }
  return groups
}

function uniqueAnchor(heading: string, earlier: readonly Section[]): string {
  const base = heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')
  for (let count = 0; ; count++) {
    const candidate = count === 0 ? base : `${base}-${count}`
    if (!earlier.some(({ anchor }) => anchor === candidate)) return candidate
  }
}

function textOf({ type, content, children }: Token): string {
  if (type === 'inline') return children!.map(textOf).join('')
  if (type === 'softbreak' || type === 'hardbreak') return ' '
  return ['text', 'code_inline', 'code_block', 'fence'].includes(type) ? content : ''
}
