/** Grades random terms from real files with a fake grader, through both the class file and the flags. */
import { sum } from '@peerlab/engine/measures'
import { describe, expect, it } from 'vitest'
import { initClass } from '../../../../cli/class/class-file/init-class.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { isRelease } from '../../../support/sample.ts'
import { range } from '../../support/class-data.ts'
import { ClassRuns, type RunResult } from '../../support/class-runs.ts'
import { writeClass } from '../../support/graded-class.ts'

const labs = ['02-discovery', '03-gossip', '04-partitions'].map((id) => findManifest(id))
const students = ['ann', 'bob', 'cem'] as const
const team: readonly Id[] = ['ann', 'bob']
const hourMs = 3_600_000

type Id = (typeof students)[number]
type Mode = 'the file' | 'flags'

interface Upload {
  readonly student: Id
  /** The number of tasks that the code passes. */
  readonly passed: number
  /** Negative if it's before the deadline. */
  readonly hoursLate: number
}

interface Week {
  readonly downloads: readonly (readonly Upload[])[]
  readonly extensionDays: Partial<Record<Id, number>>
  readonly hasTeam: boolean
  readonly weight: number
}

interface Rules {
  readonly freeDays: number
  readonly drops: 0 | 1
}

/** A push tries two cases of each property. */
const sampled = (count: number) => cases(isRelease ? count : 2)

const noRules: Rules = { freeDays: 0, drops: 0 }

const downloadIn = (hours: readonly number[]): fc.Arbitrary<Upload[]> =>
  fc.uniqueArray(
    fc.record({
      student: fc.constantFrom(...students),
      passed: fc.constantFrom(1, 4, 5, 9),
      hoursLate: fc.constantFrom(...hours),
    }),
    { minLength: 1, maxLength: 3, selector: ({ student }) => student },
  )
const randomWeek: fc.Arbitrary<Week> = fc.record({
  downloads: fc.tuple(downloadIn([-30, 0, 1, 24]), downloadIn([25, 49, 140])),
  extensionDays: fc.dictionary(fc.constantFrom(...students), fc.integer({ min: 1, max: 3 }), { maxKeys: 2 }),
  hasTeam: fc.boolean(),
  weight: fc.integer({ min: 1, max: 40 }),
})
const randomTerm = fc.array(randomWeek, { minLength: 2, maxLength: labs.length })

const timeIn = (week: number, hoursLate = 0): string =>
  new Date(Date.UTC(2026, 10, 2 + 7 * week) + hoursLate * hourMs).toISOString()

/** The arithmetic that docs/grading.md promises. */
function expectedScore({ downloads, extensionDays, hasTeam }: Week, week: number, id: Id, lateDays = 0): number {
  const members = hasTeam && team.includes(id) ? team : [id]
  const uploads = downloads.flat().filter(({ student }) => members.includes(student))
  const scores = uploads.map(({ passed, hoursLate }) => {
    const points = labs[week]!.tasks.slice(0, passed).reduce((sum, task) => sum + task.points, 0)
    const daysLate = Math.max(0, Math.ceil(hoursLate / 24) - (extensionDays[id] ?? 0) - lateDays)
    return (points * (100 - Math.min(50, 10 * daysLate))) / 100
  })
  return Math.max(0, ...scores)
}

/** Tries every way to spend the late days and to drop a week. */
function expectedGrade(term: readonly Week[], id: Id, { freeDays, drops }: Rules): number {
  const spendings = term.reduce<number[][]>(
    (all) => all.flatMap((spent) => range(freeDays - sum(spent) + 1).map((days) => [...spent, days])),
    [[]],
  )
  const weeks = range(term.length)
  const choices = drops === 0 || term.length === 1 ? [weeks] : weeks.map((dropped) => weeks.toSpliced(dropped, 1))
  const mean = (kept: number[], spent: number[]): number =>
    sum(kept.map((i) => term[i]!.weight * expectedScore(term[i]!, i, id, spent[i]))) /
    sum(kept.map((i) => term[i]!.weight))
  return Math.max(...spendings.flatMap((spent) => choices.map((kept) => mean(kept, spent))))
}

/** Returns the term as it stands after each download. */
function stages(term: readonly Week[]): Week[][] {
  return term.flatMap((week, i) =>
    week.downloads.map((_, last) => [...term.slice(0, i), { ...week, downloads: week.downloads.slice(0, last + 1) }]),
  )
}

class TermRuns extends ClassRuns {
  constructor() {
    super(['id', ...students].join('\n'))
  }

  /** With flags, this grades only the term's last download. */
  gradeTerm(mode: Mode, term: readonly Week[], { freeDays, drops }: Rules = noRules, options = {}): Promise<RunResult> {
    const saved = term.map((week, i) => week.downloads.map((uploads, j) => this.#save(`${i}-${j}`, uploads, week, i)))
    if (mode === 'flags') {
      const ids = term.map((_, i) => labs[i]!.id)
      const rules = { labs: ids.join(), due: timeIn(term.length - 1), late: '10%/day', lateMax: '50%', anyway: true }
      return this.grade('', {}, { ...saved.at(-1)!.at(-1), ...rules, ...options })
    }
    const assignments = term.map(({ weight }, i) => {
      const submissions = saved[i]!.map((each) => each.submissions)
      const roster = saved[i]!.map((each) => each.roster)
      return `  week-${i}: ${JSON.stringify({ labs: labs[i]!.id, due: timeIn(i), submissions, roster, weight, anyway: true })}`
    })
    const rules = [
      `late: { rate: 10%/day, max: 50%${freeDays === 0 ? '' : `, freeDays: ${freeDays}`} }`,
      ...(drops === 0 ? [] : [`dropLowest: ${drops}`]),
    ]
    return this.gradeFile(['roster: roster.csv', ...rules, 'assignments:', ...assignments].join('\n'), options)
  }

  #save(
    name: string,
    uploads: readonly Upload[],
    { hasTeam, extensionDays }: Week,
    week: number,
  ): { submissions: string; roster: string } {
    const lab = labs[week]!
    const files = uploads.map(({ student, passed }) => {
      const tasks = lab.tasks.slice(0, passed).map(({ id }) => id)
      return [`${student}/${lab.files[0]}`, { text: `export const passes = '${tasks.join(' ')}'`, time: 0 }] as const
    })
    const rows = students.map((id) => {
      const upload = uploads.find(({ student }) => student === id)
      return [
        id,
        hasTeam && team.includes(id) ? 'red' : '',
        extensionDays[id],
        upload && timeIn(week, upload.hoursLate),
      ].join()
    })
    const { submissions, roster } = writeClass(
      this.path(name),
      Object.fromEntries(files),
      ['id,group,extension,handed_in', ...rows].join('\n'),
    )
    return { submissions, roster: roster! }
  }
}

/** A note has its only student on its own line, and otherwise one on each of the next lines. */
function isNoted({ output }: RunResult, note: string, id: Id): boolean {
  return new RegExp(`${note}:(?: |(?:\\n  .*)*\\n  )${id}:`).test(output)
}

describe.each<Mode>(['the file', 'flags'])('a random term graded with %s', (mode) => {
  it('follows the documented arithmetic, and no download lowers a grade or changes another assignment', async () => {
    const property = fc.property(randomTerm, async (term) => {
      const runs = new TermRuns()
      const previous = new Map<Id, number[]>()
      for (const stage of stages(term)) {
        await runs.gradeTerm(mode, stage)
        const current = stage.length - 1
        for (const id of students) {
          const before = previous.get(id) ?? []
          const after = runs.labScores(id)
          expect(after.slice(0, current)).toEqual(before.slice(0, current))
          expect(after[current]).toBeGreaterThanOrEqual(before[current] ?? 0)
          expect(after).toEqual(stage.map((week, i) => expectedScore(week, i, id)))
          previous.set(id, after)
        }
      }
    })
    await fc.assert(property, sampled(6))
  })

  it('never lets an extension hurt, and notes exactly the grades that fall or that differ within a group', async () => {
    const property = fc.property(randomWeek, async (week) => {
      const runs = new TermRuns()
      await runs.gradeTerm(mode, stages([week])[0]!)
      await runs.gradeTerm(mode, [week])
      // Only a dry run repeats the notes that the first download gave.
      const granted = await runs.gradeTerm(mode, [week], noRules, { dryRun: true })
      const extended = new Map(students.map((id) => [id, runs.labScores(id)[0]!]))
      const teamBest = Math.max(...team.map((id) => extended.get(id)!))
      const revoked = await runs.gradeTerm(mode, [{ ...week, extensionDays: {} }])
      for (const [id, score] of extended) {
        const plain = runs.labScores(id)[0]!
        const isBehind = week.hasTeam && team.includes(id) && score < teamBest
        expect(score).toBeGreaterThanOrEqual(plain)
        expect(isNoted(granted, 'gives a teammate more points', id)).toBe(isBehind)
        expect(isNoted(revoked, 'Grades that changed', id)).toBe(plain < score)
      }
    })
    await fc.assert(property, sampled(8))
  })

  it('notes a manual grade whenever the stored work earns more', async () => {
    const property = fc.property(randomWeek, fc.nat(60), async (week, points) => {
      const runs = new TermRuns()
      await runs.gradeTerm(mode, stages([week])[0]!)
      // Each note is printed only once.
      const results = [await runs.set('cem', String(points), labs[0]!.id), await runs.gradeTerm(mode, [week])]
      const isListed = results.some((result) => isNoted(result, 'lower than what the work earns', 'cem'))
      expect(isListed).toBe(points < expectedScore(week, 0, 'cem'))
    })
    await fc.assert(property, sampled(5))
  })
})

it('gives the best grade that late days and a drop allow, week by week as at the end', async () => {
  const property = fc.property(randomTerm, fc.integer({ min: 1, max: 4 }), async (term, freeDays) => {
    const rules: Rules = { freeDays, drops: 1 }
    const gradeAndCheck = async (runs: TermRuns, stage: readonly Week[], own: Rules): Promise<number[]> => {
      await runs.gradeTerm('the file', stage, own)
      const grades = runs.column('gradebook.csv', 'grade').map(Number)
      for (const [i, id] of students.entries())
        expect(Math.abs(grades[i]! - expectedGrade(stage, id, own))).toBeLessThan(0.00501)
      return grades
    }
    const expectNoneLower = (after: number[], before: number[]): void =>
      expect(after.filter((grade, i) => grade < before[i]!)).toEqual([])

    const weekly = new TermRuns()
    let previous: number[] = []
    for (const stage of stages(term)) {
      const grades = await gradeAndCheck(weekly, stage, rules)
      if (stage.at(-1)!.downloads.length > 1) expectNoneLower(grades, previous)
      previous = grades
    }
    const atEnd = new TermRuns()
    const plain = await gradeAndCheck(atEnd, term, noRules)
    const plainGradebook = atEnd.read('gradebook.csv')
    const withDays = await gradeAndCheck(atEnd, term, { freeDays, drops: 0 })
    expectNoneLower(withDays, plain)
    expectNoneLower(await gradeAndCheck(atEnd, term, rules), withDays)
    for (const file of ['gradebook.csv', 'reports/ann.md']) expect(weekly.read(file)).toBe(atEnd.read(file))

    await weekly.gradeTerm('the file', term)
    expect(weekly.read('gradebook.csv')).toBe(plainGradebook)
  })
  await fc.assert(property, sampled(3))
})

it('keeps every grade when a class moves from flags to the file that "class init --from" writes', async () => {
  const property = fc.property(randomTerm, async (term) => {
    const runs = new TermRuns()
    for (const stage of stages(term)) await runs.gradeTerm('flags', stage)
    await runs.run((context) => initClass(context, { path: runs.path(''), from: runs.out }))
    await runs.gradeFile()
    for (const id of students) expect(runs.labScores(id)).toEqual(term.map((week, i) => expectedScore(week, i, id)))
  })
  await fc.assert(property, sampled(3))
})
