/** Uploads lose their directories, and platforms rename them. */
import { expect, test } from 'vitest'
import { chooseWork } from '../../../../cli/grading/submission/choose-work.ts'
import { scanSubmission } from '../../../../cli/grading/submission/entries.ts'
import { folderOf } from '../../support/class-data.ts'
import { gossip } from '../../support/class.ts'

/** Each helper is empty but for its own path, unless `texts` has its code. */
async function choose(imports: string, helpers: string, texts = {}, passed = []) {
  const main = `${imports.replaceAll(/\S+/g, "import '$&';")}\nexport class Gossip {}`
  const uploads = Object.fromEntries(helpers.split(', ').map((path) => [path, `// ${path}`]))
  const scan = await scanSubmission(folderOf({ 'lab/gossip.ts': main, ...uploads, ...texts }))
  return await chooseWork(scan, gossip, async () => passed)
}

test.each([
  ['./lib/util.ts', 'lab/util.ts', { 'lib/util.ts': 'lab/util.ts' }],
  ['./util.js', 'elsewhere/util.ts', { 'util.ts': 'elsewhere/util.ts' }],
  ['./lib', 'lab/index.ts', { 'lib/index.ts': 'lab/index.ts' }],
  ['./lib/util', 'lab/util.ts, other-lab/util.ts', { 'lib/util.ts': 'lab/util.ts' }],
  ['./Util', 'lab/util.ts, lab/old/util.ts', { 'Util.ts': 'lab/util.ts' }],
  ['./bytes.utils', 'lab/bytes-1.utils.ts', { 'bytes.utils.ts': 'lab/bytes-1.utils.ts' }],
  ['./a/Bytes.utils', 'lab/bytes.utils (2).ts', { 'a/Bytes.utils.ts': 'lab/bytes.utils (2).ts' }],
  [
    './a/base ./a/base-58',
    'lab/base-1.ts, lab/base-58-1.ts',
    { 'a/base-58.ts': 'lab/base-58-1.ts', 'a/base.ts': 'lab/base-1.ts' },
  ],
])('finds %s among %s, and says so', async (imports, helpers, expected) => {
  const { candidate, remarks } = await choose(imports, helpers)
  const found = candidate.files.filter(({ path }) => path in expected)
  expect(Object.fromEntries(found.map(({ path, text }) => [path, text.slice(3)]))).toEqual(expected)
  expect(remarks).toEqual(Object.entries(expected).map(([path, upload]) => `${upload} was graded as lab/${path}`))
})

test("follows a moved helper's own imports from where it used to be", async () => {
  const { remarks } = await choose('./lib/a', 'lab/b.ts, lab/c.ts', { 'lab/a.ts': "import './b'; import '../c'" })
  expect(remarks).toEqual(['lab/a.ts was graded as lab/lib/a.ts', 'lab/b.ts was graded as lab/lib/b.ts'])
})

test.each([
  ['./lib/util', 'lab/util.ts, lab/util-1.ts'],
  ['./util', 'lab/a/util.ts, lab/b/util.ts'],
  ['./base-58', 'lab/base-64.ts'],
  ['../util', 'util.ts'],
  ['./gossip.ts/util', 'lab/util.ts'],
  [String.raw`./a\\..\\../util`, 'lab/util.ts'],
])('finds no helper for %s among %s', async (imports, helpers) => {
  expect((await choose(imports, helpers)).candidate.used.map(({ path }) => path)).toEqual(['lab/gossip.ts'])
})

test.each([
  ['./Util', ['Util.ts', 'gossip.ts']],
  ['./UTIL', ['gossip.ts']],
])('a case-insensitive disk has nothing else to find for %s', async (imports, paths) => {
  const { candidate } = await choose(imports, 'lab/Util.ts, lab/util.ts')
  expect(candidate.files.map(({ path }) => path)).toEqual(paths)
})

test('adds nothing to code that passes a task without its import', async () => {
  const { candidate, remarks } = await choose('./util', 'other-lab/util.ts', {}, ['deliver'])
  expect([candidate.files.map(({ path }) => path), remarks]).toEqual([['gossip.ts'], []])
})

test('a version that needs no helper wins a tie', async () => {
  const { candidate } = await choose('./lib/util', 'lab/util.ts', { 'old/gossip.ts': 'export class Gossip {}' })
  expect(candidate.main.path).toBe('old/gossip.ts')
})
