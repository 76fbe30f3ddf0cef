const entities: { readonly [name: string]: string } = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' }

/** Returns what a reader sees on a generated page: a line for each block or table row, and each link's target. */
export function pageText(html: string): string {
  return html
    .replace(/<(style|script)\b.*?<\/\1>/gs, '')
    .replace(/(<pre\b.*?<\/pre>)|\s+/gs, (_, preformatted?: string) => preformatted ?? ' ')
    .replace(/<a [^>]*?href="([^"]*)"[^>]*>(.*?)<\/a>/gs, ' [$2]($1) ')
    .replace(/<h(\d)\b[^>]*>/g, (_, level: string) => `\n\0${'#'.repeat(Number(level))} `)
    .replace(/<li\b[^>]*>/g, '\n- ')
    .replace(/<\/small> ?<small>/g, '\n')
    .replace(/<(td|svg)\b.*?<\/\1>/gs, (cell) => cell.replace(/<\/?(?:div|text)\b[^>]*>/g, ' '))
    .replace(/<\/t[dh]>\s*(?=<t[dh]\b)/g, ' | ')
    .replace(/<\/dt>\s*<dd\b[^>]*>/g, ': ')
    .replace(/<\/(?:b|strong)>(?=<span|\w)/g, ' ')
    .replace(/<\/?(?:title|p|div|tr|h\d|[uo]l|d[td]|pre|br|summary|caption|section)\b[^>]*>/g, '\n')
    .replace(/<[^>]*>/g, '')
    .replace(/&(?:#(\d+)|(\w+));/g, (entity, code?: string, name = '') =>
      code === undefined ? (entities[name] ?? entity) : String.fromCodePoint(Number(code)),
    )
    .replace(/\s*\n\s*/g, '\n')
    .replace(/ +/g, ' ')
    .replaceAll('\0', '\n')
    .trim()
}
