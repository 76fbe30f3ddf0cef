/** Which things in a download are submissions, and whose they are. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { afterAll, expect, it } from 'vitest'
import type { Student } from '../../../../cli/class/roster/student.ts'
import { findSubmissions, type Found } from '../../../../cli/class/submissions/find-submissions.ts'
import { matchStudents } from '../../../../cli/class/submissions/match-students.ts'
import type { Owner } from '../../../../cli/class/submissions/platform-names.ts'
import { gossip } from '../../support/class.ts'
import { studentOf } from '../../support/class-data.ts'

const folder = mkdtempSync(join(tmpdir(), 'peerlab-find-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** In an archive with these empty files; the roster has ann, bob and cem. */
async function find(paths: readonly string[], hasRoster: boolean): Promise<Found> {
  const file = join(folder, 'all.zip')
  writeFileSync(file, zipSync(Object.fromEntries(paths.map((path) => [path, new Uint8Array()])), { level: 0 }))
  const people = hasRoster ? { students: ['ann', 'bob', 'cem'].map((id) => studentOf(id)) } : null
  return findSubmissions(file, { manifests: [gossip], people })
}

it.each<[what: string, paths: string[], withRoster: string[], without: string[]]>([
  ['a file next to the folder around all', ['index.html', 'x/ann/a', 'x/bob/a'], ['ann', 'bob'], ['x']],
  ['one student', ['ann/labs/a'], ['ann'], ['ann']],
  [
    'four folders around all',
    ['a/b/c/d/bob/gossip.ts', 'a/b/c/d/ann/labs/a', 'a/b/c/d/ann/x'],
    ['ann', 'bob'],
    ['ann', 'bob'],
  ],
  ['five folders around all', ['a/b/c/d/e/ann/gossip.ts', 'a/b/c/d/e/bob/gossip.ts'], ['a'], ['a']],
  ['one folder that has one version', ['x/v1/gossip.ts', 'x/notes/a.md'], ['x'], ['x']],
  ['one folder that has files with nearly the name', ['x/1/Gossip.ts', 'x/2/Gossip.ts'], ['x'], ['x']],
  [
    'a folder for each lesson',
    ['mon/ann/a', 'mon/bob/a', 'mon/x/a', 'tue/cem/a'],
    ['mon/ann', 'mon/bob', 'mon/x', 'tue/cem'],
    ['mon', 'tue'],
  ],
  ['a folder in which only half are students', ['mon/ann/a', 'mon/x/a', 'bob/cem/a'], ['bob', 'mon'], ['bob', 'mon']],
  [
    'drafts of Teams',
    ['Submitted files/ann/gossip.ts', 'Submitted files/bob/gossip.ts', 'Working files/ann/a'],
    ['ann', 'bob'],
    ['ann', 'bob'],
  ],
  [
    'drafts, and nothing that was handed in',
    ['Working files/a', 'not submitted files/a', 'submitted files 2/a'],
    ['Working files', 'not submitted files', 'submitted files 2'],
    ['Working files', 'not submitted files', 'submitted files 2'],
  ],
  ['an archive that cannot be opened', ['ann.zip', '.git/a', 'Thumbs.db', 'list.pdf'], ['ann.zip'], ['ann.zip']],
])('a download with %s', async (_, paths, withRoster, without) => {
  const names = async (hasRoster: boolean) => (await find(paths, hasRoster)).submissions.map(({ name }) => name)
  expect(await names(true)).toEqual(withRoster)
  expect(await names(false)).toEqual(without)
})

it('loose files are grouped by their owner, and code without a name in it needs a roster', async () => {
  const paths = ['bob_helper.ts', 'bob_gossip.ts', 'gossip - cem (1).ts', 'ann.v2.ts', 'ann.pdf']
  const filesOf = ({ submissions }: Found) =>
    submissions.map(({ name, root, returnTo }) => [name, returnTo, ...root.entries().map((entry) => entry.name)])
  const named = [
    ['bob', 'bob/', 'helper.ts', 'gossip.ts'],
    ['cem (1)', 'cem (1)/', 'gossip.ts'],
  ]
  const [known, unknown] = [await find(paths, true), await find(paths, false)]
  expect(filesOf(known)).toEqual([['ann.v2', 'ann.v2/', 'ann.v2.ts'], ...named])
  expect(known.notRead.map(({ name }) => name)).toEqual(['ann.pdf'])
  expect(filesOf(unknown)).toEqual(named)
  expect(unknown.notRead.map(({ name }) => name).sort()).toEqual(['ann.pdf', 'ann.v2.ts'])
  expect(known.submissions[2]!.owners).toEqual([{ facts: [['cem (1)', 'cem']] }])
})

it('a report goes back to where the platform looks for it, and all folders of one submission are one', async () => {
  const moodle = 'Ann_5_assignsubmission_'
  const paths = [
    `${moodle}file_/a.ts`,
    `${moodle}onlinetext_/b.html`,
    'bob.zip.ZIP',
    'cem_7_9_a.ts',
    'dan(d)/Submission attachment(s)/a',
    'dan(d)/time',
    'eve(e)/a',
    'fay/Submission attachment(s)/a',
  ]
  const { submissions } = await find(paths, false)
  expect(submissions.map(({ returnTo }) => returnTo)).toEqual([
    ...[`${moodle}file_/`, 'bob.zip/', 'cem_7_9_', 'dan(d)/Feedback Attachment(s)/', 'eve(e)/', 'fay/'],
  ])
  expect(submissions[0]!.root.entries().map(({ name }) => name)).toEqual(['a.ts', 'b.html'])
  expect(submissions.filter((submission) => 'handedIn' in submission)).toEqual([])
})

it.each([
  [
    ['lab-3-ann-x', 'lab-3-bob'],
    ['lab-3-ann-x', '3-ann-x', 'ann-x'],
  ],
  [['ann-x', 'anna-y'], ['ann-x']],
  [['lab-ann'], ['lab-ann']],
  [
    ['lab-ann', 'lab-bob', 'z_1_2_a'],
    ['lab-ann', 'ann'],
  ],
])('only the start that all of %j share is not part of a name', async (names, spellings) => {
  const { submissions } = await find(
    names.map((name) => `${name}/a`),
    false,
  )
  expect(submissions[0]!.owners).toEqual([{ facts: [spellings] }])
})

it('an archive or a platform says whose a submission is, and a receipt is not one of its files', async () => {
  const attempt = 'ann_attempt_2026-11-30-17-58-12'
  const [ann, bob] = (await find([`${attempt}.txt`, `${attempt}_a.ts`, 'bob.zip'], true)).submissions
  expect(ann).toMatchObject({ owners: [{ facts: [['ann']] }], handedIn: '2026-11-30 17:58:12' })
  expect(ann!.root.entries().map(({ name }) => name)).toEqual(['a.ts'])
  expect(bob).toMatchObject({ owners: [{ facts: [['bob']] }], root: { kind: 'file' } })
})

const students: readonly Student[] = [
  studentOf('ann', { name: 'Ann Ash', email: 'aa@uni.example', also: ['123', '4567'], number: '51' }),
  studentOf('Ann', { name: 'Ann Ash Birch', number: '52' }),
  studentOf('li', { name: 'Cem Müller', group: 'Team 5', also: ['Cem.M'] }),
  studentOf('dan', { name: 'Dan de la Dale', group: 'Team 5', number: '54' }),
  studentOf('Eve Elm', { number: '55' }),
  studentOf('fay', { name: 'Fay' }),
]
const called = (...facts: string[]): Owner => ({ facts: facts.map((fact) => [fact]) })
const person = (name: string, number?: string): Owner => ({ facts: [], person: name, ...(number && { number }) })

it.each<[owners: Owner[], result: string]>([
  [[called('Ann')], 'Ann'],
  [[called('ANN')], 'ann or Ann'],
  [[called('AA')], 'ann'],
  [[called('0123')], 'ann'],
  [[called('group 5')], 'li and dan'],
  [[called('lab 123 x')], ''],
  [[called('lab 4567 x')], 'ann'],
  [[called('li lab')], ''],
  [[called('lab li')], 'li'],
  [[called('fay lab')], 'fay'],
  [[called('lab mueller cem')], 'li'],
  [[called('lab ann ash birch')], 'Ann'],
  [[called('ann ash birch and fay')], 'Ann or fay'],
  [[person('Dale Dan 7')], 'dan'],
  [[person('Dale 7')], ''],
  [[person('Cem Otto Müller')], 'li'],
  [[person('Elm Eve')], 'Eve Elm'],
  [[person('lab 3 Elm Eve')], 'Eve Elm'],
  [[person('dan')], ''],
  [[person('Dan Otto')], ''],
  [[person('TEAM-5')], 'li and dan'],
  [[called('')], ''],
  [[called('ANN', '4567', 'nobody')], 'ann'],
  [[called('4567', 'fay')], 'ann or fay'],
  [[called('li', 'dan')], 'li'],
  [[called('fay'), called('nobody'), called('dan')], 'fay and dan'],
  [[called('fay'), called('ANN')], 'fay or ann or Ann'],
  [[person('Somebody', '55')], 'Eve Elm'],
  [[person('Somebody', '51')], ''],
  [[person('aa', '51')], 'ann'],
  [[person('Team 5', '51')], 'li and dan'],
  [[person('Cem Müller', '51')], 'perhaps li'],
  [[person('Cem Müller', '99')], 'li'],
])('a submission of %j belongs to "%s"', (owners, result) => {
  const matches = matchStudents([{ name: 'x', owners }], students)
  const unsure = matches.unsure.get('x')
  const said =
    unsure === undefined
      ? matches.owners.get('x')!.join(' and ')
      : `${unsure.length === 1 ? 'perhaps ' : ''}${unsure.join(' or ')}`
  expect(said).toBe(result)
})

it('a student whose submission the roster names gets no other one by name', () => {
  const claims = ['x', 'ann'].map((name) => ({ name, owners: [called(name)] }))
  expect([...matchStudents(claims, [studentOf('ann', { submission: 'x' })]).owners]).toEqual([['x', ['ann']]])
})

it('a name without a number is found by the name, even if other submissions have numbers', () => {
  const claims = [
    { name: 'x', owners: [person('Fay')] },
    { name: 'y', owners: [person('Ann Ash', '51')] },
  ]
  expect(Object.fromEntries(matchStudents(claims, students).owners)).toEqual({ x: ['fay'], y: ['ann'] })
})

it.each([
  ['5176', { 'x 5176': [] }],
  ['x', {}],
  ['-', {}],
  ['mon/y/Lab/A.ts', { y: ['lab/a.ts'] }],
  ['y/', { y: [] }],
])('the roster names a submission by its path, or by words that only one has: %s', (submission, files) => {
  const claims = [
    { name: 'x 5176', owners: [] },
    { name: 'x 51766', owners: [] },
    { name: 'y', paths: ['mon/y'], owners: [] },
    { name: '!', owners: [] },
  ]
  const matches = matchStudents(claims, [studentOf('ann', { submission })])
  expect(Object.fromEntries(matches.files)).toEqual(files)
  expect([...matches.owners.keys()]).toEqual(Object.keys(files))
})
