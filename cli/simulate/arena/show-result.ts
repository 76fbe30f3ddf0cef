import type { ArenaResult, ArenaRow, ArenaTable } from '@peerlab/engine/judging'
import type { Context } from '../../shared/context.ts'
import { columns, formatNumber } from '../../shared/format.ts'

/** The terminal shows at most this many rule violations and failures. The HTML page lists all of them. */
const maxRemarks = 8

// The terminal limits how many players' console output it shows, and how many lines it shows for each player.
const maxPrintedLines = 10
const maxPrinters = 3

/** Prints the rankings. With --plain, each row becomes a sentence. */
export function showResult({ out, plain }: Context, result: ArenaResult): void {
  const { title, rule, seeds, tables, copies } = result
  out.line(out.bold(title))
  out.line(rule)
  for (const table of tables) {
    out.line()
    if (tables.length > 1) out.line(out.bold(table.title))
    for (const line of plain ? table.rows.map((row) => formatRowAsSentence(table, row)) : tableLines(table))
      out.line(line)
    out.line()
    out.line(table.certainty)
  }
  if (copies !== undefined) {
    const { name } = tables.flatMap(({ rows }) => rows).find(({ file }) => file === copies.file)!
    const [own, copied] = [copies.own, copies.copied].map((value) => formatNumber(value, 1))
    out.line(`If everyone copies ${name}: ${copies.measure.label} ${copied} instead of ${own}.`)
  }
  const remarks = tables.flatMap(({ rows }) => rows.flatMap((row) => remarksFor(row, seeds.length)))
  if (remarks.length > 0) out.line()
  for (const remark of remarks.slice(0, maxRemarks)) out.line(remark)
  if (remarks.length > maxRemarks) out.line(`… and ${remarks.length - maxRemarks} more (see the HTML page).`)
  for (const line of consoleLines(tables.flatMap(({ rows }) => rows))) out.line(line)
  out.line()
}

function consoleLines(rows: readonly ArenaRow[]): readonly string[] {
  const printers = rows.filter(({ printed }) => printed !== undefined)
  const lines = printers
    .slice(0, maxPrinters)
    .flatMap(({ name, printed }) => [
      '',
      `${name} printed (seed ${printed!.seed}):`,
      ...printed!.lines.slice(0, maxPrintedLines).map((line) => `  ${line}`),
    ])
  const isCut = printers.length > maxPrinters || printers.some(({ printed }) => printed!.lines.length > maxPrintedLines)
  return isCut ? [...lines, 'For more console output, click a name on the HTML page.'] : lines
}

function tableLines(table: ArenaTable): readonly string[] {
  const { score, facts, rows } = table
  const metrics = [score, ...facts]
  const header = ['rank', 'file', ...metrics.map(({ label, unit }) => (unit === '' ? label : `${label} (${unit})`))]
  return columns([
    header,
    ...rows.map((row) => [
      formatRank(row, '–'),
      row.name + (row.isSample ? ' (bot)' : ''),
      row.score === null ? 'out' : formatScore(table, row),
      ...facts.map(({ name }) => (row.score === null ? '' : formatNumber(row.facts[name] ?? 0, 1))),
    ]),
  ])
}

function formatRowAsSentence(table: ArenaTable, row: ArenaRow): string {
  if (row.score === null) return `${row.name} was disqualified.`
  const { label, unit } = table.score
  const score = formatScore(table, row).replace('±', 'plus or minus')
  return `Rank ${formatRank(row, ' to ')}: ${row.name}, ${label} ${score}${unit === '' ? '' : ` ${unit}`}.`
}

function formatRank({ places: [from, to] }: ArenaRow, separator: string): string {
  return from === to ? String(from) : `${from}${separator}${to}`
}

function formatScore({ digits = 1 }: ArenaTable, { score, margin }: ArenaRow): string {
  return formatNumber(score!, digits) + (margin === undefined ? '' : ` ± ${formatNumber(margin, digits)}`)
}

function remarksFor({ name, problem, breaks, score }: ArenaRow, runs: number): readonly string[] {
  const violations = breaks.map(({ rule, times, harm }) => {
    const cost = harm === 0 ? '' : `, harming other players ${formatNumber(harm)} times`
    return `${name} ${rule} (${formatNumber(times)} times in ${runs} runs)${cost}.`
  })
  if (problem === null) return violations
  return [`${name} ${score === null ? "couldn't play" : 'failed during a run'}: ${problem}`, ...violations]
}
