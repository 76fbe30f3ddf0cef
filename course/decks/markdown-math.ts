import type { MarkdownIt } from 'markdown-it'

/**
 * As in Pandoc, the dollar signs must hug the formula, and no digit may follow, so that "$5 to $10" stays text. A letter
 * may follow, as in "$k$th", unless the formula would end in a separator, as in "$HOME/$USER".
 */
export const inlineMath =
  /\$\$([^]+?)\$\$|\$(?!\s)((?:\\.|[^$\\\n`]|\n(?!\s*\n))+)(?<!\s)\$(?!\d|(?<=[-/:;,._=(@"]\$)\w)/

/** A markdown-it plugin that turns `$…$` and `$$…$$` into `math` tokens, whose `markup` is the delimiter. */
export function mathTokens(markdown: MarkdownIt): void {
  const atPosition = new RegExp(inlineMath, 'y')
  markdown.inline.ruler.after('escape', 'math', (state, silent) => {
    atPosition.lastIndex = state.pos
    const [whole, display, inline] = atPosition.exec(state.src.slice(0, state.posMax)) ?? []
    if (whole === undefined) return false
    if (!silent) Object.assign(state.push('math', '', 0), { content: display ?? inline, markup: display ? '$$' : '$' })
    state.pos += whole.length
    return true
  })
  // Without a block rule, a line of a formula that starts with "+" would begin a list.
  markdown.block.ruler.before(
    'table',
    'math',
    (state, start, end, silent) => {
      if (!state.src.startsWith('$$', state.bMarks[start]! + state.tShift[start]!)) return false
      const [, content] =
        /^ *\$\$((?:(?!\$\$)[^])+)\$\$ *(?:\n|$)/.exec(state.getLines(start, end, state.blkIndent, false)) ?? []
      if (content === undefined || silent) return content !== undefined
      state.line = start + content.split('\n').length
      Object.assign(state.push('math', '', 0), { content, markup: '$$', map: [start, state.line] })
      return true
    },
    { alt: ['paragraph'] },
  )
}
