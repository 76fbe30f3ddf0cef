/** Which files of a submission are judged, in folders that are only in memory. */
import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { pathless } from '../../../../cli/class/submissions/code-file.ts'
import type { Entry } from '../../../../cli/class/submissions/entries.ts'
import type { HandIn } from '../../../../cli/class/submissions/hand-in.ts'
import { handInLimits, readHandIns } from '../../../../cli/class/submissions/read-hand-ins.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { gossip } from '../../support/class.ts'
import { fileOf, folderOf, range, type Tree } from '../../support/class-data.ts'

const read = async (tree: Tree, chosen?: string[], manifests = [gossip]): Promise<HandIn> =>
  (await readHandIns({ name: 'ann', root: folderOf(tree) }, manifests, chosen))[0]!
const judged = ({ files, missing }: HandIn): string | undefined =>
  missing ?? files.find(({ path }) => path === 'gossip.ts')?.text
const many = (count: number, name: (i: number) => string, content: Tree[string] = ''): Tree =>
  Object.fromEntries(range(count).map((i) => [name(i), content]))
const at = (time: number, text: string): Entry => fileOf('', text, time)
const code = 'export class Gossip {}'
const starter = starterText(gossip, 'gossip.ts')
const emptyArchive = zipSync({})

it.each<[what: string, most: number, tree: (count: number) => Tree]>([
  ['files and folders', handInLimits.entries, (count) => many(count - 1, (i) => `.${i}`)],
  ['files with code', handInLimits.files, (count) => many(count - 1, (i) => `a${i}x.ts`)],
  ['archives', handInLimits.archives, (count) => many(count, (i) => `${i}.zip`, emptyArchive)],
  ['deep', handInLimits.depth, (count) => ({ [`${'a/'.repeat(count)}b`]: '' })],
  ['bytes', handInLimits.bytes, (count) => ({ 'a.json': ' '.repeat(count - 1) })],
])('a submission may reach the limit of %s, and gets 0 points above it', async (what, most, tree) => {
  expect(judged(await read({ 'gossip.ts': 'a', ...tree(most) }))).toBe('a')
  expect(await read({ 'gossip.ts': 'a', ...tree(most + 1) })).toStrictEqual({
    ...{ submission: 'ann', lab: gossip.id, files: [] },
    trouble: expect.stringContaining(`more than ${most.toLocaleString('en')} ${what}`) as string,
  })
})

it.each<[what: string, tree: Tree, result: string]>([
  ['is not in a hidden folder or a package', { '.old/gossip.ts': 'a', 'node_modules/gossip.ts': 'b' }, 'absent'],
  ['is not part of the course', { 'labs/a.md': '', 'engine/gossip.ts': 'a' }, 'absent'],
  ['is not part of a contract', { 'a.md': '', 'manifest.json': '', 'contract/gossip.ts': 'a' }, 'absent'],
  ['may be in a folder "engine" outside of the course', { labs: '', 'engine/gossip.ts': 'a' }, 'a'],
  [
    'may be in a folder "contract" outside of a lab',
    { 'a.md': '', 'manifest.json/a': '', 'contract/gossip.ts': 'a' },
    'a',
  ],
  ['may be in a folder of a lab', { 'manifest.json': '', 'src/gossip.ts': 'a' }, 'a'],
  ['is the one at the top, if none is newer', { '03-gossip/gossip.ts': at(59_999, 'a'), 'gossip.ts': 'b' }, 'b'],
  ['is the one in the folder of the lab next', { 'old/gossip.ts': 'a', 'x/03-gossip/gossip.ts': 'b' }, 'b'],
  ['is the one that is a minute newer', { 'x/gossip.ts': at(90_000, 'a'), 'gossip.ts': at(30_000, 'b') }, 'a'],
  ['is in the folder with the highest number', { 'v1/10/gossip.ts': 'a', 'v1/9/gossip.ts': at(1e6, 'b') }, 'a'],
  ['is not chosen by the numbers of different names', { 'a1/gossip.ts': 'a', 'b2/gossip.ts': 'b' }, 'unclear'],
  ['is not chosen by the numbers of different depths', { '1/gossip.ts': 'a', '2/1/gossip.ts': 'b' }, 'unclear'],
  ['is not chosen between an original and its copy', { 'gossip (1).ts': 'a', 'Copy of gossip.ts': 'b' }, 'unclear'],
  ['may exist twice with the same text', { 'a/gossip.ts': 'a', 'b/gossip.ts': 'a' }, 'a'],
  ['has its name, even if a newer file exports the class', { 'gossip.ts': 'a', 'x.ts': at(1e6, code) }, 'a'],
  ['exports the class, if only the starter has its name', { 'gossip.ts': starter, 'x.txt': code }, code],
  ['is not a text that only looks like code', { 'x.md': code, 'x.txt.pdf': code, 'gossip.txt': 'notes' }, 'absent'],
  ['is searched for among 40 files', { ...many(39, (i) => `a${i}x.ts`), 'x.ts': code }, code],
  ['is not searched for among 41 files', { ...many(40, (i) => `a${i}x.ts`), 'x.ts': code }, 'absent'],
  ['may be in an archive that is not opened', { 'a.rar': '' }, 'unclear'],
])('the file that is judged %s', async (_, tree, result) => {
  expect(judged(await read(tree))).toBe(result)
})

it('a file that the roster names is judged; under any name only if there is one lab', async () => {
  const tree = { 'gossip.ts': 'a', 'Old/gossip.ts': 'b', 'x.ts': 'c' }
  expect(judged(await read(tree, ['old/gossip.ts']))).toBe('b')
  expect(judged(await read(tree, ['x.ts']))).toBe('c')
  expect(judged(await read(tree, ['none.ts']))).toBe('a')
  expect(judged(await read(tree, ['x.ts'], [gossip, gossip]))).toBe('absent')
  expect((await read(tree, ['x.ts'])).files.filter(({ path }) => path === 'gossip.ts')).toHaveLength(1)
})

it('the code next to that file comes with it, sorted, and under its old name if only one file had it', async () => {
  const names = ['z-1.ts', 'y-1.ts', 'y-2.ts', 'gossip.ts', 'sub/a.ts', 'a.pdf']
  const handIn = await read({ ...Object.fromEntries(names.map((name) => [`lab/${name}`, name])), 'outside.ts': '' })
  expect(handIn.files.map(({ path, text }) => (path === text ? path : `${path} is ${text}`))).toEqual([
    ...['gossip.ts', 'sub/a.ts', 'y-1.ts', 'y-2.ts', 'z-1.ts', 'z.ts is z-1.ts'],
  ])
  expect(handIn).not.toHaveProperty('remarks')
})

describe('the student is told', () => {
  it.each<[tree: Tree, remark: string]>([
    [
      { 'gossip.ts': 'a', 'b/gossip.ts': 'b', 'c/gossip.ts': 'a' },
      'gossip.ts was chosen by its place, and not b/gossip.ts',
    ],
    [
      { 'gossip.ts': at(1e6, 'a'), 'b/gossip.ts': 'b' },
      'gossip.ts was chosen as the newest version, and not b/gossip.ts',
    ],
    [
      { 'gossip.ts': at(1e6, 'a'), 'b/gossip.ts': 'b', 'c/gossip.ts': at(1e6, 'c') },
      'gossip.ts was chosen by its place, and not b/gossip.ts, c/gossip.ts',
    ],
    [{ 'gossip.ts': Buffer.from('é', 'latin1') }, 'gossip.ts was read as windows-1252; save it as UTF-8'],
  ])('why a file was chosen, and how it was read: %#', async (tree, remark) => {
    expect((await read(tree)).remarks).toEqual([remark])
  })

  it.each<[tree: Tree, trouble: string]>([
    [{}, 'there is no file gossip.ts'],
    [{ 'a.pdf': '', 'b.ts': fileOf('', '', 0, 'link') }, 'there is no file gossip.ts; there is a.pdf'],
    [
      { 'a.pdf': '', ...many(5, (i) => `${i}.ts`) },
      'there is no file gossip.ts; there is 0.ts, 1.ts, 2.ts, 3.ts, 4.ts',
    ],
    [many(6, (i) => `${i}.ts`), 'there is no file gossip.ts; there is 0.ts, 1.ts, 2.ts, 3.ts, 4.ts and more'],
    [{ 'x/a.7z': '' }, 'there is no file gossip.ts; x/a.7z is not opened: hand in a ZIP archive'],
    [
      { 'a/gossip.ts': 'a', 'b/gossip.ts': 'b' },
      'a/gossip.ts and b/gossip.ts may each be gossip.ts, they differ, and it is not clear which one is newer',
    ],
  ])('what there is instead of the file: %#', async (tree, trouble) => {
    expect((await read(tree)).trouble).toBe(trouble)
  })

  it("nothing about the instructor's folders", () => {
    expect(pathless(new Error("EACCES: open '/marks/ann/a.ts', 'C:\\marks\\b.ts'"))).toBe("EACCES: open 'a.ts', 'b.ts'")
  })
})
