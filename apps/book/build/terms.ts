/** Links the first mention of each glossary term in a chapter to its definition. */
import type { MarkdownIt } from 'markdown-it'
import { courseModules } from '../../../slides/modules.ts'

/** Maps each spelling, whether a term or one of its aliases, to the term. */
const termByName = new Map(
  courseModules.flatMap(({ glossary }) =>
    glossary.flatMap(({ term, also = [] }) => [term, ...also].map((name) => [name, term] as const)),
  ),
)

/**
 * Matches case-sensitively, so that the TURN protocol doesn't match "Turn on". A lowercase name may still start a
 * sentence. File names and hyphenated compounds don't match.
 */
const mentionPattern = new RegExp(
  `(?<![\\w/.-])(${[...termByName.keys()]
    .sort((a, b) => b.length - a.length)
    .map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`))
    .map((name) => name.replace(/^[a-z]/, (initial) => `[${initial}${initial.toUpperCase()}]`))
    .join('|')})s?(?![\\w/-]|\\.\\w)`,
  'g',
)

/**
 * Returns the glossary names that a module's chapter may link. A single lowercase word often has an everyday meaning
 * too, so such a word is linked only in the module that defines it, and never when it's an alias.
 */
export function termsFor(module: string): Set<string> {
  const ownTerms = courseModules.find(({ id }) => id === module)?.glossary.map(({ term }) => term) ?? []
  return new Set([...termByName.keys()].filter((name) => !/^[a-z]+$/.test(name) || ownTerms.includes(name)))
}

/**
 * A markdown-it plugin that turns a mention into a button that shows the definition. `env.terms` holds the names that
 * haven't been linked yet, and the plugin removes a term's names once it has linked one of them.
 */
export function markTerms(markdown: MarkdownIt): void {
  const { escapeHtml } = markdown.utils
  let linkOrHeadingDepth = 0
  for (const [rule, step] of [
    ['link_open', 1],
    ['link_close', -1],
    ['heading_open', 1],
    ['heading_close', -1],
  ] as const) {
    markdown.renderer.rules[rule] = (tokens, index, options, _env, self) => {
      linkOrHeadingDepth += step
      return self.renderToken(tokens, index, options)
    }
  }
  markdown.renderer.rules['text'] = (tokens, index, _options, env) => {
    const terms = env!['terms'] as Set<string>
    const text = tokens[index]!.content
    if (linkOrHeadingDepth > 0 || text.includes('npx ')) return escapeHtml(text)
    let html = ''
    let end = 0
    for (const { 0: mention, 1: spelling = '', index: start } of text.matchAll(mentionPattern)) {
      const name = termByName.has(spelling) ? spelling : spelling.charAt(0).toLowerCase() + spelling.slice(1)
      if (!terms.has(name)) continue
      const term = termByName.get(name)!
      for (const other of terms) if (termByName.get(other) === term) terms.delete(other)
      // A <button> can't wrap like text, and would strand the punctuation after it on the next line.
      html += escapeHtml(text.slice(end, start))
      html += `<span role="button" tabindex="0" class="term" data-term="${escapeHtml(term)}">${escapeHtml(mention)}</span>`
      end = start + mention.length
    }
    return html + escapeHtml(text.slice(end))
  }
}
