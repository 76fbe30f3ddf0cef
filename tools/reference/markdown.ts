/** Joins blocks into a page, skipping the empty ones. */
export function document(blocks: readonly string[]): string {
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`
}

/** Escapes text so that GitHub shows it as is. `$` would otherwise start a formula. */
export function text(plain: string): string {
  return plain
    .replace(/[\\`*_[\]~$]/g, '\\$&')
    .replace(/&(?=#?\w+;)/g, '&amp;')
    .replaceAll('<', '&lt;')
}

export function code(literal: string): string {
  return literal.includes('`') ? `\`\` ${literal} \`\`` : `\`${literal}\``
}

export function codeBlock(language: string, content: string): string {
  return `\`\`\`${language}\n${content}\n\`\`\``
}

/** Links to a heading on the same page. The heading may contain only letters, digits, hyphens, and spaces. */
export function headingLink(label: string, heading: string): string {
  return `[${label}](#${heading.toLowerCase().replaceAll(' ', '-')})`
}

/** The cells are Markdown. Returns an empty string if there are no rows. */
export function table(headers: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  // A pipe ends the cell even inside a code span.
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`
  return [line(headers), `|${'---|'.repeat(headers.length)}`, ...rows.map(line)].join('\n')
}
