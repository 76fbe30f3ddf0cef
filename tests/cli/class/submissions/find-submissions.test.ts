/** Tests how the entries in a download are grouped into submissions and matched to students. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import type { Student } from '../../../../cli/class/roster/student.ts'
import { findSubmissions, type FoundSubmissions } from '../../../../cli/class/submissions/find-submissions.ts'
import { matchStudents } from '../../../../cli/class/submissions/match-students.ts'
import type { Owner } from '../../../../cli/class/submissions/platform-names.ts'
import { gossip } from '../../support/class.ts'
import { studentOf } from '../../support/class-data.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const folder = createTempDir()

/** Searches an archive of these empty files. The optional roster lists ann, bob, and cem. */
async function find(paths: readonly string[], hasRoster: boolean): Promise<FoundSubmissions> {
  const file = join(folder, 'all.zip')
  writeFileSync(file, zipSync(Object.fromEntries(paths.map((path) => [path, new Uint8Array()])), { level: 0 }))
  const people = hasRoster ? { students: ['ann', 'bob', 'cem'].map((id) => studentOf(id)) } : null
  return findSubmissions(file, { manifests: [gossip], people })
}

it.each<[what: string, paths: string[], withRoster: string[], without: string[]]>([
  ['a file next to the wrapper directory', ['index.html', 'x/ann/a', 'x/bob/a'], ['ann', 'bob'], ['x']],
  ['one student', ['ann/labs/a'], ['ann'], ['ann']],
  [
    'four wrapper directories',
    ['a/b/c/d/bob/gossip.ts', 'a/b/c/d/ann/labs/a', 'a/b/c/d/ann/x'],
    ['ann', 'bob'],
    ['ann', 'bob'],
  ],
  ['five wrapper directories', ['a/b/c/d/e/ann/gossip.ts', 'a/b/c/d/e/bob/gossip.ts'], ['a'], ['a']],
  ['one directory that contains a single version', ['x/v1/gossip.ts', 'x/notes/a.md'], ['x'], ['x']],
  ['one directory that contains only name variants', ['x/1/Gossip.ts', 'x/2/Gossip.ts'], ['x'], ['x']],
  [
    'a directory for each class section',
    ['mon/ann/a', 'mon/bob/a', 'mon/x/a', 'tue/cem/a'],
    ['mon/ann', 'mon/bob', 'mon/x', 'tue/cem'],
    ['mon', 'tue'],
  ],
  [
    'a directory in which only half of the entries match students',
    ['mon/ann/a', 'mon/x/a', 'bob/cem/a'],
    ['bob', 'mon'],
    ['bob', 'mon'],
  ],
  [
    'Microsoft Teams drafts',
    ['Submitted files/ann/gossip.ts', 'Submitted files/bob/gossip.ts', 'Working files/ann/a'],
    ['ann', 'bob'],
    ['ann', 'bob'],
  ],
  [
    'a "Working files" directory but no "Submitted files"',
    ['Working files/a', 'not submitted files/a', 'submitted files 2/a'],
    ['Working files', 'not submitted files', 'submitted files 2'],
    ['Working files', 'not submitted files', 'submitted files 2'],
  ],
  ['a corrupt archive', ['ann.zip', '.git/a', 'Thumbs.db', 'list.pdf'], ['ann.zip'], ['ann.zip']],
])('finds the submissions in a download with %s', async (_, paths, withRoster, without) => {
  const names = async (hasRoster: boolean) => (await find(paths, hasRoster)).submissions.map(({ name }) => name)
  expect(await names(true)).toEqual(withRoster)
  expect(await names(false)).toEqual(without)
})

it('groups loose files by student, and accepts code files not named after a lab only if there is a roster', async () => {
  const paths = ['bob_helper.ts', 'bob_gossip.ts', 'gossip - cem (1).ts', 'ann.v2.ts', 'ann.pdf']
  const filesOf = ({ submissions }: FoundSubmissions) =>
    submissions.map(({ name, root, returnTo }) => [name, returnTo, ...root.entries().map((entry) => entry.name)])
  const named = [
    ['bob', 'bob/', 'helper.ts', 'gossip.ts'],
    ['cem (1)', 'cem (1)/', 'gossip.ts'],
  ]
  const known = await find(paths, true)
  const unknown = await find(paths, false)
  expect(filesOf(known)).toEqual([['ann.v2', 'ann.v2/', 'ann.v2.ts'], ...named])
  expect(known.notRead.map(({ name }) => name)).toEqual(['ann.pdf'])
  expect(filesOf(unknown)).toEqual(named)
  expect(unknown.notRead.map(({ name }) => name).sort()).toEqual(['ann.pdf', 'ann.v2.ts'])
  expect(known.submissions[2]!.owners).toEqual([{ identifiers: [['cem (1)', 'cem']] }])
})

it("records each platform's feedback path, and merges the directories of one submission", async () => {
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
  expect(submissions.filter((submission) => 'submittedAt' in submission)).toEqual([])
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
])(
  'only the prefix that all of the directory names %j share is removed before matching students',
  async (names, spellings) => {
    const { submissions } = await find(
      names.map((name) => `${name}/a`),
      false,
    )
    expect(submissions[0]!.owners).toEqual([{ identifiers: [spellings] }])
  },
)

it("identifies the student from the archive's name or the platform's file name, and ignores Blackboard's receipt file", async () => {
  const attempt = 'ann_attempt_2026-11-30-17-58-12'
  const [ann, bob] = (await find([`${attempt}.txt`, `${attempt}_a.ts`, 'bob.zip'], true)).submissions
  expect(ann).toMatchObject({ owners: [{ identifiers: [['ann']] }], submittedAt: '2026-11-30 17:58:12' })
  expect(ann!.root.entries().map(({ name }) => name)).toEqual(['a.ts'])
  expect(bob).toMatchObject({ owners: [{ identifiers: [['bob']] }], root: { kind: 'file' } })
})

const students: readonly Student[] = [
  studentOf('ann', { name: 'Ann Ash', email: 'aa@uni.example', also: ['123', '4567'], number: '51' }),
  studentOf('Ann', { name: 'Ann Ash Birch', number: '52' }),
  studentOf('li', { name: 'Cem Müller', group: 'Team 5', also: ['Cem.M'] }),
  studentOf('dan', { name: 'Dan de la Dale', group: 'Team 5', number: '54' }),
  studentOf('Eve Elm', { number: '55' }),
  studentOf('fay', { name: 'Fay' }),
]
const identifiedBy = (...identifiers: string[]): Owner => ({ identifiers: identifiers.map((fact) => [fact]) })
const person = (name: string, number?: string): Owner => ({ identifiers: [], person: name, ...(number && { number }) })

it.each<[owners: Owner[], result: string]>([
  [[identifiedBy('Ann')], 'Ann'],
  [[identifiedBy('ANN')], 'ann or Ann'],
  [[identifiedBy('AA')], 'ann'],
  [[identifiedBy('0123')], 'ann'],
  [[identifiedBy('group 5')], 'li and dan'],
  [[identifiedBy('lab 123 x')], ''],
  [[identifiedBy('lab 4567 x')], 'ann'],
  [[identifiedBy('li lab')], ''],
  [[identifiedBy('lab li')], 'li'],
  [[identifiedBy('fay lab')], 'fay'],
  [[identifiedBy('lab mueller cem')], 'li'],
  [[identifiedBy('lab ann ash birch')], 'Ann'],
  [[identifiedBy('ann ash birch and fay')], 'Ann or fay'],
  [[person('Dale Dan 7')], 'dan'],
  [[person('Dale 7')], ''],
  [[person('Cem Otto Müller')], 'li'],
  [[person('Elm Eve')], 'Eve Elm'],
  [[person('lab 3 Elm Eve')], 'Eve Elm'],
  [[person('dan')], ''],
  [[person('Dan Otto')], ''],
  [[person('TEAM-5')], 'li and dan'],
  [[identifiedBy('')], ''],
  [[identifiedBy('ANN', '4567', 'nobody')], 'ann'],
  [[identifiedBy('4567', 'fay')], 'ann or fay'],
  [[identifiedBy('li', 'dan')], 'li'],
  [[identifiedBy('fay'), identifiedBy('nobody'), identifiedBy('dan')], 'fay and dan'],
  [[identifiedBy('fay'), identifiedBy('ANN')], 'fay or ann or Ann'],
  [[person('Somebody', '55')], 'Eve Elm'],
  [[person('Somebody', '51')], ''],
  [[person('aa', '51')], 'ann'],
  [[person('Team 5', '51')], 'li and dan'],
  [[person('Cem Müller', '51')], 'perhaps li'],
  [[person('Cem Müller', '99')], 'li'],
])('matches the owners %j to "%s"', (owners, result) => {
  const matches = matchStudents([{ name: 'x', owners }], students)
  const unsure = matches.unsure.get('x')
  const actual =
    unsure === undefined
      ? matches.owners.get('x')!.join(' and ')
      : `${unsure.length === 1 ? 'perhaps ' : ''}${unsure.join(' or ')}`
  expect(actual).toBe(result)
})

it("doesn't match a student by name if the roster assigns them a different submission", () => {
  const claims = ['x', 'ann'].map((name) => ({ name, owners: [identifiedBy(name)] }))
  expect([...matchStudents(claims, [studentOf('ann', { submission: 'x' })]).owners]).toEqual([['x', ['ann']]])
})

it('a submission without a user ID is matched by student name, even if other submissions have user IDs', () => {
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
])("resolves the roster's submission cell %j by path or by unique words", (submission, files) => {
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
