/** Peerlab either uses what an instructor puts in a file, or says that it doesn't. */
import { globSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { answerQuestion } from '../../../../cli/class/answer-question.ts'
import { sample } from '../../../support/sample.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith, writeClass } from '../../support/graded-class.ts'

const roster = `id,name,email,group,extension,Section
ann,Ann Ash,ann@example.org,red,,A
bob,Bob Birch,bob@example.org,red,,B
cem,Cem Cedar,cem@example.org,,1,A`
const canvas = `Student,ID,Section,group,extension,Extra days,Gossip (7),Talk (8)
Points Possible,,,,,,20,20
Ann Ash,ann,A,red,,2,,
Bob Birch,bob,B,red,,,11,
Cem Cedar,cem,,,1,,,`
const times = `id,name,handed_in,extension,excused
ann,Ann Ash,2026-11-11 10:00,1,
cem,Cem Cedar,2026-11-12 10:00,,yes`
const weeklyExport = `Student,ID,Section,Gossip (7),handed_in
Points Possible,,,20,
Ann Ash,ann,A,,2026-11-11 10:00
Bob Birch,bob,,11,`
const talks = `id,name,Points,Bonus,Max points
ann,Ann Ash,15,2,20
bob,Bob Birch,12,,20`

/** Returns what the run printed, and the CSV files that it wrote once we've kept the grades in doubt. */
async function grade(files: Record<string, string>): Promise<{ output: string; written: string[] }> {
  const runs = new ClassRuns()
  const upload = { text: gossipWith('deliver'), time: Date.UTC(2026, 10, 13) }
  writeClass(runs.path(''), { 'ann/gossip.ts': upload, 'cem/gossip.ts': upload })
  writeFiles(runs.path(''), files)
  const own = 'week.csv' in files ? ', roster: week.csv' : ''
  const text = `roster: roster.csv\ntimeZone: UTC\nlate: { rate: 10%/day }\nassignments:
  week: { labs: [03-gossip], due: 2026-11-09, submissions: submissions, anyway: true${own} }
  talk: { grades: talks.csv, outOf: 20 }`
  const { output } = await runs.gradeFile(text)
  for (const [, question] of output.matchAll(/class answer (\w+) keep/g))
    await runs.run((context) => answerQuestion(context, { question, answer: 'keep', out: runs.out }))
  const written = globSync('**/*.csv', { cwd: runs.out }).sort()
  return { output: output.replaceAll(runs.path(''), ''), written: written.map((file) => runs.read(file)) }
}

function change(cell: string): string {
  if (/^\d+$/.test(cell)) return String(Number(cell) + 1)
  return cell.startsWith('2026') ? cell.replace(/-1\d /, '-14 ') : 'zed'
}

/** Outside the class's roster, either an ID or a name identifies the student, unless the other is a classmate's. */
function isRedundant(file: string, header: string[], column: number): boolean {
  return file !== 'roster.csv' && /^(?:id|name)$/i.test(header[column])
}

const classes: [string, Record<string, string>][] = [
  ['a plain roster', { 'roster.csv': roster }],
  ['a plain roster and a file of times', { 'roster.csv': roster, 'week.csv': times }],
  ['an export', { 'roster.csv': canvas }],
  ['an export and a file of times', { 'roster.csv': canvas, 'week.csv': times }],
  ['two exports', { 'roster.csv': canvas, 'week.csv': weeklyExport }],
]

describe.each(sample(classes, ([name]) => name === 'an export and a file of times'))('with %s', (_, rosters) => {
  it('a changed cell changes an output, unless the run says that it skips that column', async () => {
    const files = { ...rosters, 'talks.csv': talks }
    const clean = await grade(files)
    expect(clean.written).not.toEqual([])
    expect(await grade(files)).toEqual(clean)
    const ignored: string[] = []
    for (const [file, text] of Object.entries(files)) {
      const [header, ...rows] = text.split('\n').map((line) => line.split(','))
      for (const [i, row] of rows.entries()) {
        for (const [column, cell] of row.entries()) {
          if (cell === '' || isRedundant(file, header, column)) continue
          const lines = [header, ...rows.with(i, row.with(column, change(cell)))]
          const run = grade({ ...files, [file]: lines.join('\n') })
          // Without its label, this row is a student's. No other change may stop the run.
          if (cell === 'Points Possible') {
            await expect(run).rejects.toThrow(`${file}, line 2: the student ID is empty.`)
            continue
          }
          const changed = await run
          const isNamed = new RegExp(`^${file}: .*Not reading .*"${header[column]}"`, 'm').test(changed.output)
          if (!isNamed && JSON.stringify(changed) === JSON.stringify(clean))
            ignored.push(`${file}: ${row[0]}, ${header[column]}`)
        }
      }
    }
    expect(ignored).toEqual([])
  })
})
