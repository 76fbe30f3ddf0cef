/** Tests which gradebook column receives a lab's grade. */
import { expect, it } from 'vitest'
import type { ImportSheet, GradeColumn } from '../../../../cli/class/roster/import-sheet.ts'
import { gradeTargets } from '../../../../cli/class/roster/lab-columns.ts'
import { withTargets } from '../../support/term-data.ts'

const gossip = '03-gossip'
const swarm = '10-swarm'
const column = (name: string, isUsed = false): GradeColumn => ({ name, max: 10, isUsed })
const sheetOf = (platform: ImportSheet['platform'], ...marks: GradeColumn[]): ImportSheet => ({
  platform,
  header: [],
  rows: [],
  marks,
})

it.each<[what: string, sheet: ImportSheet, targets: string[]]>([
  ['the only column if it is unused', sheetOf('canvas', column('Task')), ['Task']],
  ["Moodle's only column even if it has grades", sheetOf('moodle', column('Grade', true)), ['Grade']],
  ['a new column if the only one has grades', sheetOf('canvas', column('Task', true)), ['new Peerlab gossip, swarm']],
  ['a new column if two are unused', sheetOf('canvas', column('A'), column('B')), ['new Peerlab gossip, swarm']],
  [
    'a new column with a Brightspace-style header',
    sheetOf('brightspace'),
    ['new Peerlab gossip and swarm Points Grade'],
  ],
  [
    'a new column if the only one belongs to another lab',
    sheetOf('canvas', column('Lab 10')),
    ['Lab 10', 'new Peerlab gossip'],
  ],
  [
    'a new column rather than one whose ID looks like a lab number',
    sheetOf('canvas', column('Lab(10)'), column('Lab 3 (77)')),
    ['Lab 3 (77)', 'new Peerlab swarm'],
  ],
  [
    'a new column rather than one whose metadata mentions a lab',
    sheetOf('canvas', column('A Points Grade <Category:Gossip>'), column('B [Total Pts: 9 swarm]')),
    ['new Peerlab gossip, swarm'],
  ],
])('writes grades to %s', (_, sheet, targets) => {
  expect(
    gradeTargets(withTargets(sheet, gossip, swarm), [gossip, swarm]).map(({ column: { name }, isNew }) =>
      isNew ? `new ${name}` : name,
    ),
  ).toEqual(targets)
})
