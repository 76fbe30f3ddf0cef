import { expect, it } from 'vitest'
import { ClassRuns, type RunResult } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'

const work = gossipWith('deliver')

function tableIn({ output }: RunResult): string[] {
  return /^ {2}Student .*\n(?:.+\n)*/m.exec(output)?.[0].trimEnd().split('\n') ?? []
}

it('ends every run with the scores and the paths of the results when there is no platform', async () => {
  const runs = new ClassRuns()
  const files = { 'ada/gossip.ts': work, 'bob/gossip.ts': gossipWith('spread') }
  const results = [await runs.grade('in', files, { oralExams: true }), await runs.grade('in')]
  for (const { output } of results) {
    expect(output.split('\n').slice(-6)).toEqual([
      '  Student  03-gossip  Total',
      '  ada      10         10',
      '  bob      15         15',
      '',
      `The gradebook is ${runs.path('grades/gradebook.csv')}, and the reports are in ${runs.path('grades/reports')}`,
      '',
    ])
    expect(output).not.toMatch(/platform|upload|oral exam/i)
  }
})

it("doesn't show the other students' scores after a command about one student", async () => {
  const runs = new ClassRuns()
  await runs.grade('in', { 'ada/gossip.ts': work, 'zoe/gossip.ts': work })
  const { output } = await runs.set('ada', '40')
  expect(output).not.toContain('zoe')
  expect(output).toContain('The gradebook is')
})

it('tells an earned 0 from missing work and from a withheld grade', async () => {
  const runs = new ClassRuns('id,name\nann,Ann\nbob,Bob\ncem,Cem\n')
  const result = await runs.grade('in', { 'ann/gossip.ts': gossipWith(''), 'cem/notes.pdf': 'notes' })
  expect(tableIn(result)).toEqual([
    '  Student    03-gossip  Total',
    '  Ann (ann)  0          0',
    '  Bob (bob)  no work    no work',
    '  Cem (cem)  withheld   withheld',
  ])
  expect(result.output).toContain('Peerlab has 1 question. The grades in doubt are empty.\n')
})

it('removes terminal escape sequences from a name', async () => {
  const runs = new ClassRuns('id,name\nann,\u001B[2JAnn\n')
  expect(tableIn(await runs.grade('in', { 'ann/gossip.ts': work }))[1]).toBe('  Ann (ann)  10         10')
})

it('shows only the first 50 students of a large class', async () => {
  const runs = new ClassRuns()
  const files = Object.fromEntries(Array.from({ length: 53 }, (_, i) => [`s${101 + i}/gossip.ts`, work]))
  expect(tableIn(await runs.grade('in', files)).slice(50)).toEqual([
    '  s150     10         10',
    '  and 3 more (see gradebook.csv)',
  ])
})

it('shows the term grade for a class file, and lists nothing to upload in the summary page', async () => {
  const runs = new ClassRuns('id\nann\n')
  writeFiles(runs.path('week'), { 'ann/gossip.ts': work })
  const result = await runs.gradeFile(
    'roster: roster.csv\nassignments:\n  week: { labs: [03-gossip], submissions: week }',
  )
  expect(tableIn(result)).toEqual(['  Student  03-gossip  Term grade', '  ann      10         10%'])
  expect(result.output + runs.read('index.html')).not.toMatch(/platform|to upload|as feedback/i)
})

it.each([
  ['Moodle', 'Ann Ash_5176644_assignsubmission_file_/gossip.ts'],
  ['Canvas', 'ashann_1001_456_gossip.ts'],
  ['Blackboard', 'Lab3_ann_attempt_2026-11-30-17-58-12_gossip.ts'],
  ['Brightspace', '119262-251772 - Ann Ash - Nov 30, 2026 558 PM/gossip.ts'],
  ['Sakai', 'Ash, Ann(ann)/Submission attachment(s)/gossip.ts'],
])('ends with what to upload for a download from %s, even with a plain roster', async (_, path) => {
  const runs = new ClassRuns('id,name\nann,Ann Ash\n')
  const { output } = await runs.grade('in', { [path]: work })
  expect(output.split('\n').slice(-3)).toEqual([
    `Upload these files from ${runs.out}, in this order:`,
    '  reports.zip  Your platform: Upload as feedback',
    '',
  ])
})
