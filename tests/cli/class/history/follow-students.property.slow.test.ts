/** Tests that a class's grades don't depend on how its work was split into downloads and shards. */
import { expect, it } from 'vitest'
import { latestManualGrades } from '../../../../cli/class/history/follow-students.ts'
import { matchRosters } from '../../../../cli/class/history/match-rosters.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { studentOf } from '../../support/class-data.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { gossip, gossipWith } from '../../support/graded-class.ts'

const labs = ['03-gossip', '04-partitions']
const ids = ['ann', 'bob', 'cem']
const roster = ['Ann Ash', 'Bob Ash', 'Cem Cedar'].map((name, i) => studentOf(ids[i]!, { name }))
const timeOf = (hour: number): string => new Date(hour * 3_600_000).toISOString()

const event = fc.record({ student: fc.constantFrom(...ids), lab: fc.constantFrom(...labs), at: fc.nat(99).map(timeOf) })
const events = fc.uniqueArray(event, { minLength: 3, maxLength: 8, selector: ({ at }) => at })

function latestOf<Event extends { student: string; lab: string; at: string }>(all: readonly Event[]): Set<Event> {
  return new Set(all.filter((a) => !all.some((b) => b.student === a.student && b.lab === a.lab && b.at > a.at)))
}

it('keeps the latest manual grade for each student and lab', async () => {
  const property = fc.property(events, (all) => {
    const grades = all.map((each, points) => ({ ...each, points, why: 'demo' }))
    expect(new Set(latestManualGrades(grades))).toEqual(latestOf(grades))
  })
  await fc.assert(property, cases(50))
})

it("follows every student into a roster that's reordered and gives them each other's IDs", async () => {
  const shuffled = <T>(items: T[]) => fc.shuffledSubarray(items, { minLength: items.length })
  const property = fc.property(shuffled(roster), shuffled(ids), (rows, newIds) => {
    const matches = matchRosters(
      roster,
      rows.map((row, i) => ({ ...row, id: newIds[i]! })),
    )
    expect(roster.map((student) => matches.get(student)?.name)).toEqual(roster.map(({ name }) => name))
  })
  await fc.assert(property, cases(30))
})

it("a merge grades a group's best upload even if its uploads are in different shards", async () => {
  const hours = fc.uniqueArray(fc.nat(99), { minLength: 3, maxLength: 3 })
  const property = fc.property(hours, fc.shuffledSubarray([1, 2], { minLength: 2 }), async (times, shards) => {
    const runs = new ClassRuns('id,group\nann,red\nbob,red\ncem,')
    const passed = ids.map((_, i) => gossip.tasks.slice(0, i + 1))
    const files = ids.map((id, i) => [
      `${id}/gossip.ts`,
      { text: gossipWith(...passed[i]!.map((task) => task.id)), time: times[i]! * 3_600_000 },
    ])
    for (const shard of shards)
      await runs.grade('in', Object.fromEntries(files), {
        shard: `${shard}/2`,
        out: runs.path(`${shard}`),
        anyway: true,
      })
    const folders = shards.map((shard) => runs.path(`${shard}`))
    await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
    const points = passed.map((tasks) => String(tasks.reduce((sum, task) => sum + task.points, 0)))
    const group = points[1]
    expect(runs.scores).toEqual({ ann: group, bob: group, cem: points[2] })
  })
  await fc.assert(property, cases(4))
})
