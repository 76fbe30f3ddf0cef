import { unzipSync } from 'fflate'
import { expect, it } from 'vitest'
import { formatNames } from '../../../../cli/shared/format-names.ts'
import type { StudentGrade } from '../../../../cli/class/grades/student-grade.ts'
import { packReports } from '../../../../cli/class/outputs/pack-reports.ts'
import { findOwnRoute } from '../../../../cli/class/outputs/return-paths.ts'
import { studentJson, studentReport } from '../../../../cli/class/outputs/student-report.ts'
import type { LabReport, TaskReport } from '../../../../cli/grading/report.ts'
import { markOf } from '../../support/class-data.ts'

const task = (title: string, max: number, message?: string): TaskReport => ({
  ...{ id: title.toLowerCase(), title, tier: 'core' as const, seconds: 0, max },
  ...(message === undefined
    ? { status: 'passed' as const, score: max }
    : { status: 'failed' as const, score: 0, message }),
})

const reportOf = (tasks: readonly TaskReport[], more: Partial<LabReport> = {}): LabReport => ({
  ...{ lab: 'one', title: 'Gossip', score: 10, max: 30, tasks, unexpected: [], measured: [], output: '' },
  isolation: { inForce: [], missing: [], doesNotHold: [] },
  terms: { grader: '1.0.0', seeds: 'public' },
  ...{ gradedAt: '', seconds: 0, ...more },
})

const gradeOf = (id: string, more = {}): StudentGrade => markOf(id, { points: 12, score: 12, max: 60, ...more })

const byHand = { student: '', lab: '', points: 2, why: 'Shown', at: '' }

it("a report shows the submission details, each task's result, and the grading environment", () => {
  const measured = [{ name: 'packets', value: 10 / 3, limit: 5 }]
  const isolation = { inForce: ['no network', 'no network'], missing: ['a jail'], doesNotHold: [] }
  const grade = gradeOf('ann', {
    student: { id: 'ann', name: 'Ann Ash', email: '', group: 'red', submission: '' },
    ...{
      submission: 'week 2',
      handedIn: Date.UTC(2026, 10, 30),
      late: 1,
      remarks: ['an example remark'],
    },
    labs: [
      reportOf([task('Spread', 10), task('Repair', 20, 'it stops')], { measured, isolation, output: 'hello' }),
      null,
    ],
    parts: [
      { lab: 'one', points: 10, score: 10, max: 30, isGraded: true },
      { lab: 'two', points: 2, score: 2, max: 30, isGraded: true, byHand },
    ],
  })
  expect(studentReport(grade, 'Europe/Berlin')).toBe(`# Ann Ash \\(ann\\): 12 of 60 points

- Submitted as week 2
- Group red (one submission counts for every member)
- Submitted at 2026-11-30 01:00 Europe/Berlin
- Up to 1 minute late, with no penalty
- an example remark

## one: Gossip

10 of 30 points (public tests, grader version 1.0.0).

| task | result | points |
|---|---|---|
| Spread | passed | 10 of 10 |
| Repair | failed | 0 of 20 |

packets: 3.33 (limit: 5)

### Repair

\`\`\`text
it stops
\`\`\`

Output from your code:

\`\`\`text
hello
\`\`\`

## two

**2 of 30 points** (manual grade): Shown

## Grading environment

- Active sandbox protections: no network
- Unavailable on this system: a jail
`)
  expect(JSON.parse(studentJson(grade))).toMatchObject({
    ...{ student: { id: 'ann', name: 'Ann Ash', group: 'red' }, submission: 'week 2', score: 12 },
    handedIn: '2026-11-30T00:00:00.000Z',
  })
})

it('a report omits its empty sections if there is no work or no grade', () => {
  const none = { lab: 'one', points: 0, score: 0, max: 30, isGraded: false }
  const nothing = gradeOf('cem', { submission: null, score: 0, labs: [null], parts: [none] })
  expect(studentReport(nothing)).toBe('# cem: 0 of 60 points\n\n## one\n\nWe found no work for this lab.\n')
  expect(JSON.parse(studentJson(nothing))).toMatchObject({ submission: null, handedIn: null })
  expect(studentReport(gradeOf('bob', { score: null }))).toBe('# bob: no grade yet\n')
})

it('packs each report under the path that the platform expects, unless students share that path or have no graded work', () => {
  const parts = [{ lab: 'one', points: 1, score: 1, max: 1, isGraded: true }]
  const named = (id: string, submission: string): StudentGrade => ({
    ...gradeOf(id, { submission, parts }),
    student: { id, name: `${id}/ash`, email: '', group: '', submission: '' },
  })
  const grades = [
    named('ann', 'a'),
    named('bob', 'team'),
    named('cem', 'team'),
    named('dan', 'd'),
    gradeOf('eve', { parts: [{ ...parts[0]!, isGraded: false }] }),
    gradeOf('fay', { parts, score: null }),
  ]
  const reports = new Map(grades.map((grade) => [grade, { html: '', text: () => `for ${grade.student.id}` }]))
  const files = (platform?: 'moodle'): Record<string, string> => {
    const sheet = platform && { platform, header: ['Identifier'], rows: [['ann', ['Participant 51']]], marks: [] }
    const paths = [['team', 'Team 7/'] as const, ['d', 'Dan 4/'] as const]
    const { returns } = findOwnRoute(grades, { returns: paths, ...(sheet && { sheet }) })
    const zip = unzipSync(packReports([{ reports, returns }]), { filter: ({ name }) => name.endsWith('.md') })
    return Object.fromEntries(Object.entries(zip).map(([path, bytes]) => [path, new TextDecoder().decode(bytes)]))
  }
  const others = { 'bob/report.md': 'for bob', 'cem/report.md': 'for cem', 'Dan 4/report.md': 'for dan' }
  expect(files()).toEqual({ 'ann/report.md': 'for ann', ...others })
  expect(files('moodle')).toEqual({ 'ann ash_51_assignsubmission_file_/report.md': 'for ann', ...others })
})

it('listOf shows at most ten names without line breaks, and counts the rest', () => {
  const names = Array.from({ length: 11 }, (_, i) => `a\n${i}`)
  expect(formatNames(names.slice(1))).toBe('a 1, a 2, a 3, a 4, a 5, a 6, a 7, a 8, a 9, a 10')
  expect(formatNames(names)).toBe('a 0, a 1, a 2, a 3, a 4, a 5, a 6, a 7, a 8, a 9 and 1 more')
})
