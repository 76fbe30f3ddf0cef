/** Renders a presenter's Markdown, and rejects the syntax that would otherwise reach the projector as raw text. */
import katex from 'katex'
import MarkdownIt, { type Token } from 'markdown-it'
import { lineAt } from '../../../shared/component-tags.ts'
import { directionOf } from '../../../shared/text-direction.ts'
import { markDirections } from './block-directions.ts'
import { clicksFix, clickTokens, markClicks } from './click-steps.ts'
import { highlightCode } from './highlight-code.ts'
import { inlineMath, mathTokens } from '../../../course/decks/markdown-math.ts'
import { resolveLink } from './plan-links.ts'
import { pathFrom, videoFix, type Fail, type PlanFiles } from './plan-files.ts'
import { errorAt, quote } from '../../shared/yaml-file.ts'

/** Some Markdown, and the line of its file on which it begins. */
export interface Excerpt {
  readonly path: string
  readonly text: string
  readonly line: number
}

/** Raw HTML is off, because plans get shared and a script on a slide would run with the presenter's permissions. */
const markdown = new MarkdownIt({ html: false, linkify: true }).use(mathTokens).use(clickTokens)
markdown.linkify.set({ fuzzyEmail: false })
const { escapeHtml } = markdown.utils
/** Only tells comments from code. With HTML on, a stray backtick can't turn the comment below it into code. */
const commentParser = new MarkdownIt({ html: true })

const htmlFix =
  'Use Markdown, <v-clicks>, <Demo>, <DrawnNetwork>, <Poll>, or <Predict>, or put the text in backticks. ' +
  'For more, write a module: npx peerlab module new <name>'

const formulaFix = 'Write a formula as $x^2$ or $$ x^2 $$, and a dollar sign as \\$.'

/** Within a line, we only look for obvious markup, so that text such as Vec<T> stays text. */
const unsupported: readonly (readonly [syntax: RegExp, fix: string])[] = [
  [/<(?:video|audio|SlidevVideo|Youtube)\s.*|^<video>.*/im, videoFix],
  [/<\/?v-?clicks?(?:\s[^<>]*)?>|<\w+ [^<>]*\bv-click\b[^<>]*>/i, clicksFix],
  [/^<\/?[a-z][\w-]*(?=[\s/>]|$).*/im, htmlFix],
  [
    /<\/(?:a|b|i|u|em|strong|small|span|div|kbd|mark|sub|sup|code|font|center|del|s|p|v-[\w-]+|[A-Z]\w+)>|<(?:br|img)\b[^>]*>|<\w[^<>:]*\/>/,
    htmlFix,
  ],
  [/^::.*::$|^:::.*/m, 'To put things side by side, use a table.'],
  [/^<<< .*/m, 'Paste the code into a code block.'],
  [/\[\^\w+\]/, 'Write the footnote as a line of text.'],
  [/(?<!\$)\$\$(?!\$).*|\\begin\{.*|(?:\$ |\\[([]\s*).*\\[a-z]{2}.*/, formulaFix],
  // A formula that lacks its closing dollar sign, or has a space next to one. Prices and shell variables don't match.
  [/\$(?!\d|\{|\w{3}).*(?:\\[a-z]{2}|\S\^\S|_\{).*|\\\(.*[=^_].*\\\)/, formulaFix],
  [/<!--.*/, 'End the speaker notes with -->.'],
  [/^\|.*\|\s*\n\|.*\|$/m, "Below a table's header, add a row such as |---|---|, with one cell per column."],
  [/^\[![A-Z]+\]/, 'Start the quote with bold text instead, as in: > **Note**'],
  [/(?<=\))\{ *(?:width|height|style|class)=.*/, 'Remove it. Images shrink to fit the slide.'],
]

/**
 * @param excerpt its `deck` is the one in which a link such as `#appendix` looks for the slide
 * @param splitLine the line of the excerpt, counting from 1, at which `htmlBelow` begins
 * @param hasClicks whether the excerpt can use `<v-clicks>`, which notes and titles can't
 */
export function renderMarkdown(
  { path, text, line: firstLine, deck }: Excerpt & { readonly deck?: string },
  files: PlanFiles,
  { splitLine = Infinity, hasClicks = false } = {},
): { html: string; htmlBelow: string; heading: string | undefined; clicks: number } {
  const tokens = markdown.parse(withoutComments(text), { hasClicks })
  const headingToken = tokens.find((_, i) => tokens[i - 1]?.type === 'heading_open')
  const heading = plainText(headingToken?.children ?? []) || undefined
  let line = firstLine
  const fail: Fail = (problem, fix) => errorAt(path, line, problem, fix)
  for (const token of tokens.flatMap((each) => [each, ...(each.children ?? [])])) {
    const { type, content, map } = token
    if (map !== null) line = firstLine + map[0]
    if (type === 'softbreak' || type === 'hardbreak') line++
    if (type === 'inline') assertSupported({ path, text: content, line })
    if (type === 'text' && /(?<!\w)!\[.*\][([\]]/.test(content))
      throw fail(
        `Can't read the image in ${quote(content)}.`,
        'Write it as ![A description](map.png), or as ![A description](<my map.png>) if the path has spaces.',
      )
    if (type === 'math') replaceWithHtml(token, renderMath(content, token.markup === '$$', fail))
    if (type === 'fence') replaceWithHtml(token, renderCode(token, fail))
    if (type === 'link_open') {
      const { href, opensNewTab } = resolveLink({ href: token.attrGet('href') as string, path, line, deck }, files)
      token.attrSet('href', href)
      if (opensNewTab) token.attrSet('target', '_blank')
    }
    const source = type === 'image' ? (token.attrGet('src') as string) : undefined
    if (source !== undefined && !/^(?:https?|data):/i.test(source))
      token.attrSet('src', files.image(pathFrom(path, markdown.utils.lib.mdurl.decode(source, '')), fail))
  }
  const clicks = markClicks(tokens, ({ map }, problem, fix) => errorAt(path, firstLine + map![0], problem, fix))
  markDirections(tokens)
  const split = tokens.findIndex(({ level, map }) => level === 0 && map !== null && map[0] >= splitLine)
  const below = split === -1 ? [] : tokens.splice(split)
  const render = (part: Token[]): string => markdown.renderer.render(part, markdown.options, {})
  return { html: render(tokens), htmlBelow: render(below), heading, clicks }
}

/** Renders a title, in which a leading `1.` or `-` doesn't start a list. Also returns it as plain text. */
export function renderLine(excerpt: Excerpt, files: PlanFiles): { html: string; text: string } {
  // The closing # keeps one at the end of the title from being read as syntax.
  const { html, heading = '' } = renderMarkdown({ ...excerpt, text: `# ${excerpt.text.replace(/\s+/g, ' ')} #` }, files)
  return { html: html.replace(/^<h1[^>]*>|<\/h1>\n$/g, ''), text: heading }
}

/** Removes everything but the line breaks, so that later lines keep their numbers. */
export const blank = (text: string): string => text.replace(/./g, '')

/** Goes from first to last, because a backtick in one comment must not change how the next one is read. */
function withoutComments(text: string): string {
  const comment = /<!--(?:(?!<!--)[^])*?-->/g
  let rest = text
  for (let found = comment.exec(rest); found !== null; found = comment.exec(rest)) {
    const before = rest.slice(0, found.index)
    const after = rest.slice(comment.lastIndex)
    const marked = `<!--\uFFFF${found[0].slice('<!--'.length)}`
    const tokens = commentParser.parse(before + marked + after, {}).flatMap((token) => token.children ?? token)
    const token = tokens.find(({ content }) => content.includes('\uFFFF'))
    if (token !== undefined && isCode(token, before, after)) continue
    rest = before + blank(found[0]) + after
    comment.lastIndex = found.index
  }
  return rest
}

/** A comment may be private, so it counts as code only if a typo or an indent can't explain it. */
function isCode({ type, content, map }: Token, before: string, after: string): boolean {
  if (type === 'code_inline') return /`[^\n]*$/.test(before) && /^[^\n]*`/.test(after)
  if (type === 'code_block') return !/(?:^|\n)[ \t>]*$/.test(before)
  // A fence spans its lines and its two markers, unless it's never closed.
  return type === 'fence' && map![1] - map![0] === content.split('\n').length + 1 && content.endsWith('\n')
}

/** A title also appears where formulas don't render, such as on phones, so it spells out commands such as \log. */
function plainText(tokens: readonly Token[]): string {
  const isRightToLeft = directionOf(tokens.map(({ content }) => content).join('')) === 'rtl'
  const parts = tokens.map(({ type, content }) => {
    const text = type === 'math' ? content.replace(/\s*\\/g, ' ').trim() : content
    // Plain text has no markup to keep "1 - p" from being drawn as "p - 1", so we use Unicode's isolates.
    return isRightToLeft && ['math', 'code_inline'].includes(type) ? `\u2066${text}\u2069` : text
  })
  return parts.join('')
}

function replaceWithHtml(token: Token, html: string): void {
  Object.assign(token, { type: 'html_inline', content: html })
}

function assertSupported({ path, text, line }: Excerpt): void {
  const verbatim = new RegExp(`(\`+)[^]*?\\1|\\\\[$<]|${inlineMath.source}`, 'g')
  const prose = text.replace(verbatim, (found) => `…${blank(found)}`)
  for (const [syntax, fix] of unsupported) {
    const found = syntax.exec(prose)
    if (found !== null)
      throw errorAt(path, line + lineAt(prose, found.index) - 1, `A plan's slides can't show ${quote(found[0])}.`, fix)
  }
}

function renderMath(tex: string, displayMode: boolean, fail: Fail): string {
  if (/(?<!\\)%/.test(tex))
    throw fail(
      `The % in the formula ${quote(tex.trim())} would hide the rest of its line.`,
      'Write a percent sign as \\%, and a remainder as \\bmod.',
    )
  // KaTeX would print a command that it doesn't trust, such as \href, in red.
  const trust = ({ command }: { readonly command: string }): never => {
    throw new Error(`${command} isn't allowed`)
  }
  try {
    return katex.renderToString(tex, { displayMode, strict: false, trust })
  } catch (error) {
    const reason = error instanceof katex.ParseError ? error.rawMessage : (error as Error).message
    throw fail(
      `Can't render the formula ${quote(tex.trim())}: ${reason}.`,
      "Correct the LaTeX. If it isn't a formula, write each dollar sign as \\$.",
    )
  }
}

function renderCode({ info, content, markup }: Token, fail: Fail): string {
  if (new RegExp(`^${markup}\\w`, 'm').test(content))
    throw fail("This code block doesn't end before the next one starts.", `Add ${markup} below its last line.`)
  const [, language = '', options = ''] = /^([^\s{]*)\s*(.*)/.exec(info.trim())!
  if (language === 'math') return renderMath(content, true, fail)
  if (['mermaid', 'plantuml'].includes(language.toLowerCase()))
    throw fail(
      `A plan's slides can't draw ${language} diagrams.`,
      'Export the diagram, and add it as an image: ![A description](diagram.svg)',
    )
  const code = content.replace(/\n$/, '')
  const lines = (highlightCode(code, language, escapeHtml) || escapeHtml(code))
    // A comment or a string can span lines.
    .replace(/(<span[^>]*>)[^<]*/g, (span, tag: string) => span.replaceAll('\n', `</span>\n${tag}`))
    .split('\n')
  const ranges = parseLineRanges(options, lines.length, fail)
  const marked = lines.map((html, i) =>
    ranges.some(([from, to]) => from <= i + 1 && i < to) ? `<mark>${html}</mark>` : html,
  )
  return `<pre><code>${marked.join('\n')}</code></pre>\n`
}

function parseLineRanges(options: string, lineCount: number, fail: Fail): (readonly [from: number, to: number])[] {
  if (['', '{all}', '{*}'].includes(options)) return []
  if (!/^\{ *\d+(?: *- *\d+)?(?: *, *\d+(?: *- *\d+)?)* *\}$/.test(options))
    throw fail(
      `Unsupported code block option ${quote(options)}.`,
      'List the lines to highlight, as in {1,3-5}. For each further step, repeat the slide.',
    )
  return options
    .slice(1, -1)
    .split(',')
    .map((range) => {
      const [from = 0, to = from] = range.split('-').map(Number)
      if (from >= 1 && from <= to && to <= lineCount) return [from, to]
      throw fail(
        `Can't highlight ${quote(range.trim())} in this code block.`,
        `Use lines from 1 to ${lineCount}, with the lower number first.`,
      )
    })
}
