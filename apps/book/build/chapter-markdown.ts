/** The Markdown dialect of `chapter.md`. `apps/book/README.md` describes it. */
import type { Tone } from '@peerlab/engine'
import { componentPlugin } from '@mdit-vue/plugin-component'
import MarkdownIt, { type Env, type MarkdownIt as Parser, type Token } from 'markdown-it'
import { coloredTones, toneName } from '../../../recording/tones.ts'
import type { Source } from '../../../slides/course-module.ts'
import { sources } from '../../../slides/modules.ts'
import { math } from './math.ts'
import { markTerms } from './terms.ts'

/** The state that markdown-it passes to plugins while it compiles one chapter. */
export interface ChapterEnv extends Env {
  /** The glossary names that haven't been linked yet. */
  readonly terms: Set<string>
  /** The sources cited so far, by ID. */
  readonly cited: Map<string, Source>
}

export const chapterMarkdown = new MarkdownIt({ html: true, typographer: true })
  // Keep curly quotes, but don't turn "(c)" into a copyright sign or "--flag" into a dash.
  .disable('replacements')
  .use(componentPlugin)
  .use(math)
  .use(markTerms)
  .use(tones)
  .use(citations)
  .use(units)

const { rules } = chapterMarkdown.renderer
rules.code_inline = (tokens, index) => `<code v-pre>${chapterMarkdown.utils.escapeHtml(tokens[index]!.content)}</code>`

/** Returns the text that a reader sees, without markup, formulas, or code blocks. */
export function textOf({ type, content, children }: Token): string {
  if (type === 'inline') return children!.map(textOf).join('')
  if (type === 'softbreak' || type === 'hardbreak') return ' '
  return type === 'text' || type === 'code_inline' ? content.replaceAll('\u00A0', ' ') : ''
}

/** `[honest]{.good}` colors words with one of the palette's tones, so that they match a figure. */
function tones(markdown: Parser): void {
  markdown.inline.ruler.before('link', 'tone', (state, silent) => {
    if (state.src[state.pos] !== '[') return false
    const [match, words, tone] = /^\[([^[\]]+)\]\{\.(\w+)\}/.exec(state.src.slice(state.pos, state.posMax)) ?? []
    if (match === undefined) return false
    if (![...coloredTones, 'idle'].includes(tone!))
      throw new Error(`Unknown color in "${match}". Use .good, .bad, .second, .special, or .idle.`)
    const end = state.pos + match.length
    const max = state.posMax
    if (!silent) {
      state.push('tone_open', 'span', 1).attrSet('class', `tone is-${toneName(tone as Tone)}`)
      state.pos += 1
      state.posMax = state.pos + words!.length
      state.md.inline.tokenize(state)
      state.push('tone_close', 'span', -1)
    }
    state.pos = end
    state.posMax = max
    return true
  })
}

/** `[Heilman et al.](source:heilman-2015)` links to a source from a module's `sources.ts`. */
function citations(markdown: Parser): void {
  markdown.core.ruler.push('citations', ({ tokens, env }) => {
    for (const link of tokens.flatMap(({ children }) => children ?? [])) {
      const [, id] = /^source:(.*)/.exec(String(link.attrGet('href'))) ?? []
      if (id === undefined) continue
      if (!Object.hasOwn(sources, id))
        throw new Error(`Unknown source "${id}". Add it to the sources in its module's index.ts.`)
      const source = sources[id]!
      link.attrSet('href', source.url)
      link.attrSet('title', source.title)
      ;(env as ChapterEnv).cited.set(id, source)
    }
  })
}

/** A no-break space keeps a number and its unit, such as "97 ms", on one line. */
function units(markdown: Parser): void {
  markdown.core.ruler.push('units', ({ tokens }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? []))
      if (token.type === 'text')
        token.content = token.content.replace(/(\d) (?=(?:[km]?s|[kMG]i?B)(?!\w))/g, '$1\u00A0')
  })
}
