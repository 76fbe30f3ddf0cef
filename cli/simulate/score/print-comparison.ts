import wrapAnsi from 'wrap-ansi'
import { safeText } from '../../../shared/safe-text.ts'
import { columns } from '../../shared/format.ts'
import type { Output } from '../../shared/output.ts'
import { betterFile, type Comparison, type Difference } from './compare.ts'

const sideTitles = { honest: 'Honest peers', attackers: 'Attackers' }

/** Prints the outcomes that differ between two files, and the verdict. */
export function printComparison(out: Output, files: readonly string[], comparison: Comparison): void {
  const { differences } = comparison
  const sections = Object.entries(sideTitles).flatMap(([side, title]) =>
    Array.from(new Set(differences.map(({ scope }) => scope)), (scope) => ({
      heading: scope === null ? title : `${title}, on ${safeText(scope)}`,
      members: differences.filter((each) => each.side === side && each.scope === scope),
    })),
  )
  const rows = differences.map(({ outcome, results, favors }) => [
    `  ${outcome}`,
    ...results.map((result, i) => (files[i] === favors ? `${result} *` : result)),
  ])
  const [header, ...lines] = columns([['', ...files], ...rows])
  out.line()
  if (differences.length > 0) {
    out.line(out.bold('Where the files differ (* marks the result that is better for your network)'))
    out.line(header)
    for (const { heading, members } of sections) {
      if (members.length > 0) out.line(`  ${heading}`)
      for (const difference of members) out.line(lines[differences.indexOf(difference)])
    }
    out.line()
  }
  out.line(out.bold(wrapAnsi(describeVerdict(files, comparison), Math.min(out.columns, 100))))
}

function describeVerdict(files: readonly string[], comparison: Comparison): string {
  const { verdict, differences } = comparison
  if (verdict === 'same') return "These checks don't favor either file."
  if (verdict === 'incomplete') return "There's no verdict, because the simulation was incomplete."
  const better = betterFile(comparison)
  if (better !== null) return `${better} does better than ${files.find((file) => file !== better)} on these checks.`
  const gentler = soleWinner(differences.filter(({ side }) => side === 'honest'))
  const stricter = soleWinner(differences.filter(({ side }) => side === 'attackers'))
  if (gentler === undefined || stricter === undefined) return "It's a trade-off: each file wins some of these rows."
  return `It's a trade-off: ${gentler} is easier on honest peers, and ${stricter} is harder on attackers.`
}

function soleWinner(differences: readonly Difference[]): string | undefined {
  const [winner, other] = new Set(differences.map(({ favors }) => favors))
  return other === undefined ? winner : undefined
}
