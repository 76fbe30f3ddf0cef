import { assignedSeed } from '@peerlab/engine/judging'
import { expect, it } from 'vitest'
import { createSeedLookup } from '../../../cli/class/assigned-seeds.ts'
import type { GradingRequest } from '../../../cli/class/grade-options.ts'
import { listSeeds } from '../../../cli/class/list-seeds.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { parseRoster } from '../../../cli/class/roster/roster.ts'
import { ClassRuns } from '../support/class-runs.ts'
import { writeFiles } from '../support/class.ts'
import { gossipWith } from '../support/graded-class.ts'

const code = 'export class EdgeNode {}\nexport function diagnosis() { return { seed: 1004 } }'
const files = { 'ann/edge-node.ts': code, 'bob/edge-node.ts': code }

async function acceptedSeeds(runs: ClassRuns, request: GradingRequest): Promise<unknown[]> {
  const { term, manifests, labSubmissions } = await planGrading({ ...request, out: runs.out }, runs.now)
  const lab = manifests.find(({ assignsSeed }) => assignsSeed)!
  return labSubmissions.filter((work) => work.lab === lab.id).map((work) => createSeedLookup(term)(lab, work))
}

function seedsWithRoster(text: string): Promise<unknown[]> {
  const runs = new ClassRuns(text)
  writeFiles(runs.path('in'), files)
  return acceptedSeeds(runs, { submissions: runs.path('in'), roster: runs.path('roster.csv'), labs: '16g' })
}

it("replaces the seeds of a student's IDs with those in a filled cell", async () => {
  expect(await seedsWithRoster('id,formerly,seed\nann,a1,2000 1004\nbob,,\n')).toEqual([
    [1004, 2000],
    [assignedSeed('bob')],
  ])
})

it('accepts every seed from a student whose cell says "any"', async () => {
  expect(await seedsWithRoster('id,seed\nann,Any\nbob,1002\n')).toEqual([undefined, [1002]])
})

it("prefers a filled cell in the assignment's roster to the class's", async () => {
  const runs = new ClassRuns('id,seed\nann,1001\nbob,1002\n')
  writeFiles(runs.path('in'), files)
  writeFiles(runs.path(''), {
    'week.csv': 'id,seed\nann,2001\nbob,\n',
    'class.yaml':
      'roster: roster.csv\nassignments:\n  week: { labs: [16g-on-call], submissions: in, roster: week.csv }',
  })
  expect(await acceptedSeeds(runs, { submissions: runs.path('class.yaml') })).toEqual([[2001], [1002]])
})

it('regrades only the student whose cell has changed', async () => {
  const runs = new ClassRuns('id,seed\nann,1001\nbob,1002\n')
  await runs.grade('in', files, { labs: '16g' })
  runs.setRoster('id,seed\nann,1004\nbob,1002\n')
  const { output } = await runs.grade('in', {}, { labs: '16g' })
  expect(output).toContain('Graded 1 lab submission, and skipped 1 unchanged.')
})

it("applies a changed cell to an earlier download's lab", async () => {
  const runs = new ClassRuns('id,seed\nann,1001\nbob,1002\n')
  await runs.grade('in', files, { labs: '16g', due: '2027-02-01' })
  runs.setRoster('id,seed\nann,1004\nbob,\n')
  writeFiles(runs.path('next'), { 'ann/gossip.ts': gossipWith('deliver') })
  const request = { submissions: runs.path('next'), roster: runs.path('roster.csv'), labs: '16g,gossip' }
  expect(await acceptedSeeds(runs, { ...request, due: '2027-02-08' })).toEqual([[1004], [1002]])
})

it('accepts the same seeds when the output of class seeds is the roster', async () => {
  const roster = 'id,formerly,seed\nann,a1,\nbob,,1004 2000\n'
  const runs = new ClassRuns(roster)
  const { output } = await runs.run((context) => listSeeds(context, runs.path('roster.csv'), {}))
  expect(await seedsWithRoster(output)).toEqual(await seedsWithRoster(roster))
})

it.each(['999', '1004,2000', '1004 soon'])('rejects the seed "%s" with its file and line', (cell) => {
  expect(() => parseRoster(`id,seed\nann,"${cell}"`, 'r.csv')).toThrow(`r.csv, line 2: invalid seed "${cell}".`)
})

it("doesn't read the points for a Gradescope assignment named Seed as a seed", () => {
  const { students } = parseRoster('SID,Seed,Seed - Max Points\ns1,8.5,10', 'r.csv')
  expect(students).toEqual([{ id: 's1', name: '', email: '', group: '', submission: '' }])
})
