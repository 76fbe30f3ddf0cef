import { renderToString } from 'katex'
import type { MarkdownIt } from 'markdown-it'
import { mathTokens } from '../../../course/decks/markdown-math.ts'

/** Renders Slidev's `$x$` and `$$x$$` syntax as MathML, which needs no font files and works with screen readers. */
export function math(markdown: MarkdownIt): void {
  markdown.use(mathTokens).renderer.rules['math'] = (tokens, index) => {
    const { content, markup, block } = tokens[index]!
    const html = `<span class="math" v-pre>${formula(content, markup === '$$')}</span>`
    return block ? `<p>${html}</p>` : html
  }
}

/** MathML output drops classes, so a term's tone becomes a color name that the theme's `formula.css` resolves. */
function colorTerms(text: string): string {
  return text.replace(/\\term\{\d+\}\{(\w+)\}/g, String.raw`\textcolor{tone$1}`)
}

function formula(text: string, displayMode: boolean): string {
  return renderToString(colorTerms(text), { output: 'mathml', displayMode }).replace(
    /<annotation[\s\S]*<\/annotation>/,
    '',
  )
}
