/** A download with a directory for each version, whose metadata has the submitter's ID, and a roster of typed names. */
import { expect, it } from 'vitest'
import { ClassRuns, type RunResult } from '../support/class-runs.ts'
import { gossipWith } from '../support/graded-class.ts'

type Version = readonly [id: string, path: string, text: string]

const gossip = (id: string, tasks: string): Version => [id, '03-gossip/gossip.ts', gossipWith(tasks)]
const challenge = (id: string): Version => [id, '03-gossip-challenge/broadcast.ts', 'export class Broadcast {} // gold']

function grade(runs: ClassRuns, versions: readonly Version[], labs = 'gossip'): Promise<RunResult> {
  const files = versions.map(([id, path, text], i) => [`${id}_v${i + 1}/${path}`, text])
  const metadata = versions.map(
    ([id], i) => `${id}_v${i + 1}: { ":submitters": [{ ":sid": "${id}" }], ":created_at": "2026-11-09T10:0${i}:00Z" }`,
  )
  return runs.grade('in', { ...Object.fromEntries(files), 'submission_metadata.yml': metadata.join('\n') }, { labs })
}

it('grades a student named Test Student in a plain roster', async () => {
  const runs = new ClassRuns('id,name\nt-1,Test Student\n')
  await grade(runs, [gossip('t-1', 'deliver')])
  expect(runs.scores).toEqual({ 't-1': '10' })
})

it('asks nothing about a student who submitted only the challenge', async () => {
  const runs = new ClassRuns('id\nada-1\nbob-2\n')
  const { exitCode } = await grade(runs, [gossip('ada-1', 'deliver'), challenge('bob-2')])
  expect([exitCode, runs.scores]).toEqual([0, { 'ada-1': '10', 'bob-2': '0' }])
})

it("doesn't name a version as the source of a lab that the student never submitted", async () => {
  const runs = new ClassRuns('id\nada-1\n')
  const versions = [gossip('ada-1', 'spread'), challenge('ada-1'), gossip('ada-1', 'deliver')]
  await grade(runs, versions, 'gossip,multiaddr')
  expect(runs.byId('remarks')['ada-1']!.split('; ')).toEqual([
    '03-gossip: an earlier version counts, because the newest one would score 10',
    '06a-multiaddr: multiaddr.ts is missing (found 03-gossip/gossip.ts)',
    "other submissions that don't count: ada-1_v3",
  ])
})

it.each([
  ['corrects their address', 'ada-1,Ada,ada@new.org\nbob-2,Bob,bob@x.org\ncy-3,Cy,'],
  ["takes a classmate's address", 'ada-1,Ada,bob@x.org\nbob-2,Bob,bob@x.org\ncy-3,Cy,'],
  ["joins with a classmate's name and address", 'ada-1,Ada,ada@x.org\nbob-2,Bob,bob@x.org\ncy-3,Ada,ada@x.org'],
])('asks nothing in the second run if a student %s', async (_, rows) => {
  const runs = new ClassRuns('id,name,email\nada-1,Ada,ada@x.org\nbob-2,Bob,bob@x.org\n')
  const versions = [gossip('ada-1', 'deliver'), gossip('bob-2', 'spread')]
  await grade(runs, versions)
  runs.setRoster(`id,name,email\n${rows}\n`)
  const { exitCode } = await grade(runs, [...versions, gossip('cy-3', 'deliver spread')])
  expect([exitCode, runs.scores]).toEqual([0, { 'ada-1': '10', 'bob-2': '15', 'cy-3': '25' }])
})
