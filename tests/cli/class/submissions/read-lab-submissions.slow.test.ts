/** Tests which of a submission's files are graded, using in-memory directories. Every candidate ties on the public tests. */
import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { messageWithoutPaths } from '../../../../course/labs/submission/code-file.ts'
import type { Entry } from '../../../../course/labs/submission/entry.ts'
import { submissionLimits } from '../../../../course/labs/submission/scan.ts'
import type { LabSubmission } from '../../../../cli/class/submissions/lab-submission.ts'
import { readLabSubmissions } from '../../../../cli/class/submissions/read-lab-submissions.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { gossip } from '../../support/class.ts'
import { fileOf, folderOf, range, type Tree } from '../../support/class-data.ts'

const read = async (tree: Tree, chosen?: string[], manifests = [gossip]): Promise<LabSubmission> =>
  (
    await readLabSubmissions({ name: 'ann', root: folderOf(tree) }, manifests, { chosen, publicTests: async () => [] })
  )[0]!
const gradedText = ({ files, missing }: LabSubmission): string | undefined =>
  missing ?? files.find(({ path }) => path === 'gossip.ts')?.text
const many = (count: number, name: (i: number) => string, content: Tree[string] = ''): Tree =>
  Object.fromEntries(range(count).map((i) => [name(i), content]))
const at = (time: number, text: string): Entry => fileOf('', text, time)
const code = 'export class Gossip {}'
const starter = starterText(gossip, 'gossip.ts')
const emptyArchive = zipSync({})

it.each<[what: string, most: number, tree: (count: number) => Tree]>([
  ['files and directories', submissionLimits.entries, (count) => many(count - 1, (i) => `.${i}`)],
  ['archives', submissionLimits.archives, (count) => many(count, (i) => `${i}.zip`, emptyArchive)],
  ['directory levels', submissionLimits.depth, (count) => ({ [`${'a/'.repeat(count)}b`]: '' })],
])('asks instead of giving a zero if a submission exceeds the limit for %s', async (what, limit, tree) => {
  expect(gradedText(await read({ 'gossip.ts': 'a', ...tree(limit) }))).toBe('a')
  expect(await read({ 'gossip.ts': 'a', ...tree(limit + 1) })).toMatchObject({
    missing: 'unclear',
    trouble: expect.stringContaining(`more than ${limit.toLocaleString('en')} ${what}`) as string,
  })
})

it.each<[what: string, tree: Tree]>([
  ['100 code files', many(submissionLimits.files, (i) => `a${i}x.ts`)],
  ['2,097,152 bytes', { 'a.json': ' '.repeat(submissionLimits.bytes) }],
])('only imported files count toward the limit of %s', async (what, tree) => {
  expect((await read({ 'gossip.ts': 'a', ...tree })).files).toEqual([{ path: 'gossip.ts', text: 'a' }])
  const imports = Object.keys(tree).map((name) => `import './${name}'\n`)
  expect((await read({ 'gossip.ts': imports.join(''), ...tree })).trouble).toContain(`more than ${what}`)
})

it.each<[what: string, tree: Tree, result: string]>([
  ['skips hidden directories and node_modules', { '.old/gossip.ts': 'a', 'node_modules/gossip.ts': 'b' }, 'absent'],
  ["skips the course's own code", { 'labs/a.md': '', 'engine/gossip.ts': 'a' }, 'absent'],
  ["skips a lab's checks", { 'a.md': '', 'manifest.json': '', 'contract/gossip.ts': 'a' }, 'absent'],
  ['looks in an "engine" directory that isn\'t part of the course', { labs: '', 'engine/gossip.ts': 'a' }, 'a'],
  [
    'looks in a "contract" directory that isn\'t part of a lab',
    { 'a.md': '', 'manifest.json/a': '', 'contract/gossip.ts': 'a' },
    'a',
  ],
  ['looks in other subdirectories of a lab', { 'manifest.json': '', 'src/gossip.ts': 'a' }, 'a'],
  [
    'prefers the top level if no file is clearly newer',
    { '03-gossip/gossip.ts': at(59_999, 'a'), 'gossip.ts': 'b' },
    'b',
  ],
  ["prefers the lab's directory to other subdirectories", { 'old/gossip.ts': 'a', 'x/03-gossip/gossip.ts': 'b' }, 'b'],
  ['prefers a file that is one minute newer', { 'x/gossip.ts': at(90_000, 'a'), 'gossip.ts': at(30_000, 'b') }, 'a'],
  ['prefers a numbered copy to a "Copy of" file', { 'gossip (1).ts': 'a', 'Copy of gossip.ts': 'b' }, 'a'],
  ['accepts two identical candidates', { 'a/gossip.ts': 'a', 'b/gossip.ts': 'a' }, 'a'],
  ['prefers the expected name to a newer file with the right export', { 'gossip.ts': 'a', 'x.ts': at(1e6, code) }, 'a'],
  ['falls back to exports if the expected file is only starter code', { 'gossip.ts': starter, 'x.txt': code }, code],
  ['ignores documents that only look like code', { 'x.md': code, 'x.txt.pdf': code, 'gossip.txt': 'notes' }, 'absent'],
  ['scans up to 300 files for the export', { ...many(299, (i) => `a${i}x.ts`), 'x.ts': code }, code],
  ['asks instead of scanning 301 files', { ...many(300, (i) => `a${i}x.ts`), 'x.ts': code }, 'unclear'],
  ['is ambiguous if there is an unsupported archive', { 'a.rar': '' }, 'unclear'],
])('selects the right file to grade %s', async (_, tree, result) => {
  expect(gradedText(await read(tree))).toBe(result)
})

it('the file named in the roster is graded, but it may have an arbitrary name only if a single lab is being graded', async () => {
  const tree = { 'gossip.ts': 'a', 'Old/gossip.ts': 'b', 'x.ts': 'c' }
  expect(gradedText(await read(tree, ['old/gossip.ts']))).toBe('b')
  expect(gradedText(await read(tree, ['x.ts']))).toBe('c')
  expect(gradedText(await read(tree, ['none.ts']))).toBe('a')
  expect(gradedText(await read(tree, ['x.ts'], [gossip, gossip]))).toBe('a')
  expect((await read(tree, ['x.ts'])).files.filter(({ path }) => path === 'gossip.ts')).toHaveLength(1)
})

it('code files next to the lab file are included in sorted order, and the last copy of a file also gets its original name', async () => {
  const names = ['z-1.ts', 'y-1.ts', 'y-2.ts', 'gossip.ts', 'sub/a.ts', 'a.pdf']
  const labSubmission = await read({
    ...Object.fromEntries(names.map((name) => [`lab/${name}`, name])),
    'outside.ts': '',
  })
  expect(labSubmission.files.map(({ path, text }) => (path === text ? path : `${path} is ${text}`))).toEqual([
    ...['gossip.ts', 'sub/a.ts', 'y-1.ts', 'y-2.ts', 'y.ts is y-2.ts', 'z-1.ts', 'z.ts is z-1.ts'],
  ])
  expect(labSubmission).not.toHaveProperty('remarks')
})

describe('feedback for the student', () => {
  it.each<[tree: Tree, trouble: string]>([
    [{}, 'gossip.ts is missing'],
    [{ 'a.pdf': '', 'b.ts': fileOf('', '', 0, 'link') }, 'gossip.ts is missing (found a.pdf)'],
    [{ 'a.pdf': '', ...many(5, (i) => `${i}.ts`) }, 'gossip.ts is missing (found 0.ts, 1.ts, 2.ts, 3.ts, 4.ts)'],
    [many(6, (i) => `${i}.ts`), 'gossip.ts is missing (found 0.ts, 1.ts, 2.ts, 3.ts, 4.ts, and more)'],
    [{ 'x/a.7z': '' }, 'x/a.7z is in an unsupported format (submit a ZIP archive instead)'],
  ])('explains why there is no file to grade (case %#)', async (tree, trouble) => {
    expect((await read(tree)).trouble).toBe(trouble)
  })

  it("never reveals the instructor's directory paths", () => {
    expect(messageWithoutPaths(new Error("EACCES: open '/marks/ann/a.ts', 'C:\\marks\\b.ts'"))).toBe(
      "EACCES: open 'a.ts', 'b.ts'",
    )
  })
})
