/** Tests the parsing and normalization of file, directory, and student names. */
import { expect, it } from 'vitest'
import { studentFileName } from '../../../../cli/class/outputs/file-names.ts'
import { parseLooseFile } from '../../../../cli/class/submissions/loose-files.ts'
import { pathKey } from '../../../../cli/class/submissions/match-students.ts'
import {
  transliteratedWords,
  groupKey,
  nameKey,
  nameRotations,
  spellings,
  nameWords,
} from '../../../../cli/class/roster/name-keys.ts'
import {
  copyNumber,
  hasCodeExtension,
  isCompiled,
  isLabFolder,
  isNamedAfter,
  isNameVariant,
  originalName,
} from '../../../../course/labs/submission/name-variants.ts'
import { nameSuffixes, parsePlatformName, readGradescope } from '../../../../cli/class/submissions/platform-names.ts'
import { gossip } from '../../support/class.ts'

const manifests = [gossip, { ...gossip, id: '05-eclipse', files: ['address-table.ts'] }]

it.each<[name: string, rule: (name: string) => boolean, yes: string[], no: string[]]>([
  [
    "is a variant of the lab file's name",
    (name) => isNameVariant(name, 'address-table.ts'),
    ['Address_Table (2).js', 'address table'],
    ['address.ts'],
  ],
  [
    "mentions the lab file's name",
    (name) => isNamedAfter(name, 'address-table.ts'),
    ['my2AddressTableFinal.ts', 'address_table_x.ts'],
    ['myaddress-table.ts', 'table-address.ts'],
  ],
  ['has a code extension', hasCodeExtension, ['a.MJS', 'a.cts.txt'], ['a.txt', 'a.ts.pdf', 'a.xts']],
  ['is compiled output', (name) => isCompiled(name, ['a.ts', 'js.mts']), ['a.js', 'js.mjs'], ['a.ts', 'b.js']],
  ['is a lab directory', (name) => isLabFolder(name, manifests), ['labs', '05-eclipse'], ['eclipse']],
])('correctly detects whether a file or directory %s', (_, rule, yes, no) => {
  expect([...yes, ...no].filter(rule)).toEqual(yes)
})

it("recognizes the number appended to a duplicate file's name, and restores the original name and extension", () => {
  const names = ['a.ts', 'a (12).ts', 'a-3.ts.txt', 'a - Copy (2).ts', 'Copy of a.ts']
  expect(names.map(copyNumber)).toEqual([0, 12, 3, undefined, undefined])
  expect(['x/helper-1.ts', 'helper (2).json'].map(originalName)).toEqual(['x/helper.ts', 'helper.json'])
})

it.each([
  ['bob - Address_Table (1).js', { ownerName: 'bob', file: 'Address_Table (1).js', namePrefix: 'bob - ' }],
  ['gossip (1) - Ann Ash.ts.txt', { ownerName: 'Ann Ash.ts', file: 'gossip (1).ts', namePrefix: '' }],
  ['Copy of gossip.ts', undefined],
  ['bob_gossiping.ts', undefined],
])('parses the loose file name %s as %j', (name, file) => {
  expect(parseLooseFile(name, manifests)).toEqual(file)
})

it('name matching ignores accents, leading zeros, the word "group" in any supported language, and path separators', () => {
  expect(nameWords(" Łukasz  O'Weiß-")).toEqual(['lukasz', 'o', 'weiss'])
  expect(transliteratedWords('MU\u0308LLER')).toEqual(['mueller'])
  expect(transliteratedWords('Miller')).toEqual([])
  expect(['007', '000', '1007', '007a', 'a007'].map(nameKey)).toEqual(['7', '0', '1007', '007a', 'a007'])
  expect(spellings('Müller')).toEqual(['muller', 'mueller', 'mller'])
  expect(spellings('李')).toEqual(['李'])
  expect(nameRotations('a b c')).toEqual(['a b c', 'b c a', 'c a b'])
  expect(['The Team 05', 'Team', 'Steam Teams'].map(groupKey)).toEqual(['5', 'team', 'steamteams'])
  expect(['.\\./Ann//', ' A.zip/./b.ZIP'].map(pathKey)).toEqual(['ann', 'a.zip/./b'])
  expect(nameSuffixes('a-b_c-')).toEqual(['a-b_c-', 'b_c-', 'c-'])
  expect(nameSuffixes('a-b-c', 2)).toEqual(['a-b-c', 'b-c'])
})

it.each([
  ['ann_ash-2', /^ann_ash-2$/],
  ['  Zoe & Ann! ', /^zoe-ann-[0-9a-f]{16}$/],
  [`${'A'.repeat(39)} b`, /^a{39}-[0-9a-f]{16}$/],
  ['李', /^student-[0-9a-f]{16}$/],
])('gives the student ID %j a readable file name', (id, name) => {
  expect(studentFileName(id)).toMatch(name)
})

it.each([
  ['Zoe\u0308_51_assignsubmission_file_', 'a.ts', 'Zoë_51', { identifiers: [], person: 'Zoë', number: '51' }, {}],
  [
    'lab_ann_attempt_2026-11-30-17-58-12_',
    'a.ts',
    'lab_ann_attempt_2026-11-30-17-58-12',
    { identifiers: [['lab_ann', 'ann']] },
    { submittedAt: '2026-11-30 17:58:12' },
  ],
  [
    '1-2 - s7 - Ann - Nov 3, 2026 558 PM - ',
    'a.ts',
    '1-2 - s7 - Ann - Nov 3, 2026 558 PM',
    { identifiers: [['s7']], person: 'Ann' },
    { submittedAt: 'Nov 3, 2026 558 PM' },
  ],
])('parses the platform prefix %j', (namePrefix, file, submission, owner, time) => {
  expect(parsePlatformName(namePrefix + file)).toStrictEqual({
    submission,
    owner,
    file,
    namePrefix: namePrefix.normalize(),
    ...time,
  })
})

it('parses Gradescope metadata with numeric or missing fields and both time formats', () => {
  const text = [
    'a: { ":submitters": [{ ":sid": 7, ":email": "", ":name": Ann }, { ":sid": [] }], ":created_at": { utc: noon } }',
    'b: { ":submitters": Bob, ":created_at": night }',
    'c: { ":created_at": null }',
    'd:',
  ].join('\n')
  expect(Object.fromEntries(readGradescope(text))).toStrictEqual({
    a: { owners: [{ identifiers: [['7'], ['Ann']] }, { identifiers: [] }], submittedAt: 'noon' },
    ...{ b: { owners: [], submittedAt: 'night' }, c: { owners: [] }, d: { owners: [] } },
  })
  expect(readGradescope('').size).toBe(0)
})
