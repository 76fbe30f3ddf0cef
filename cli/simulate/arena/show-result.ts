import type { ArenaResult, ArenaRow, ArenaTable } from '@peerlab/engine/judging'
import type { Context } from '../../shared/context.ts'
import { columns, formatNumber } from '../../shared/format.ts'

/** So many rule breaks and problems are told in the terminal; the page has all. */
const mostRemarks = 8

/** The tables of an arena, as a terminal shows them. With --plain each file is a sentence. */
export function showResult({ out, plain }: Context, result: ArenaResult): void {
  const { title, rule, seeds, tables, copies } = result
  out.line(out.bold(title))
  out.line(rule)
  for (const table of tables) {
    out.line()
    if (tables.length > 1) out.line(out.bold(table.title))
    for (const line of plain ? table.rows.map((row) => sentence(table, row)) : tableLines(table)) out.line(line)
    out.line()
    out.line(table.certainty)
  }
  if (copies !== undefined) {
    const { name } = tables.flatMap(({ rows }) => rows).find(({ file }) => file === copies.file)!
    const [own, copied] = [copies.own, copies.copied].map((value) => formatNumber(value, 1))
    out.line(`If everyone copies ${name}: ${copies.measure.label} ${copied} instead of ${own}.`)
  }
  const remarks = tables.flatMap(({ rows }) => rows.flatMap((row) => remarksOn(row, seeds.length)))
  if (remarks.length > 0) out.line()
  for (const remark of remarks.slice(0, mostRemarks)) out.line(remark)
  if (remarks.length > mostRemarks) out.line(`… and ${remarks.length - mostRemarks} more: see the page.`)
  out.line()
}

function tableLines({ score, facts, rows }: ArenaTable): readonly string[] {
  const shown = [score, ...facts]
  const head = [
    '',
    'file',
    ...shown.map(({ label, unit }) => (unit === '' ? label : `${label}, ${unit}`)),
    'other seeds',
  ]
  return columns([
    head,
    ...rows.map((row) => [
      String(row.place),
      row.name + (row.isSample ? ' (sample)' : ''),
      row.score === null ? 'out' : formatNumber(row.score, 1),
      ...facts.map(({ name }) => (row.score === null ? '' : formatNumber(row.facts[name] ?? 0, 1))),
      row.score === null ? '' : placesOf(row),
    ]),
  ])
}

function sentence({ score }: ArenaTable, row: ArenaRow): string {
  if (row.score === null) return `${row.name} is out.`
  return `Place ${row.place}: ${row.name}, ${score.label} ${formatNumber(row.score, 1)} ${score.unit}; with other seeds ${placesOf(row)}.`
}

function placesOf({ places: [from, to] }: ArenaRow): string {
  return from === to ? `place ${from}` : `place ${from} to ${to}`
}

function remarksOn({ name, problem, breaks, score }: ArenaRow, runs: number): readonly string[] {
  const broken = breaks.map(({ rule, times, harm }) => {
    const cost = harm === 0 ? '' : `, which cost others something ${formatNumber(harm)} times`
    return `${name} ${rule} (${formatNumber(times)} times in ${runs} runs)${cost}.`
  })
  if (problem === null) return broken
  return [`${name} ${score === null ? 'could not play' : 'stopped in the middle of a run'}: ${problem}`, ...broken]
}
