/** The practice site without its page: what is downloaded can be handed in, work is kept, and code is read as the grader does. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { strToU8, unzipSync, zipSync } from 'fflate'
import { afterAll, describe, expect, test } from 'vitest'
import { diskFolder } from '../../cli/class/submissions/entries.ts'
import { readHandIns } from '../../cli/class/submissions/read-hand-ins.ts'
import { Grader } from '../../cli/grading/grader.ts'
import { foldersOf } from '../../cli/grading/lab/lab-folders.ts'
import { findManifest, readManifests } from '../../cli/grading/lab/manifest.ts'
import { starterText } from '../../cli/grading/lab/starter.ts'
import { actionOf } from '../../slides/practice/commands.ts'
import { compile } from '../../slides/practice/compile.ts'
import { pack, unpack, type FilesByLab } from '../../slides/practice/hand-in.ts'
import { Shelf } from '../../slides/practice/shelf.ts'
import { strings } from '../../slides/practice/strings.ts'
import { keyOf, type Work } from '../../slides/practice/work.ts'
import { cases, fc } from '../support/fast-check.ts'

const manifests = readManifests()
const folder = mkdtempSync(join(tmpdir(), 'peerlab-practice-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Unpacks an archive as a student or an instructor does. */
function extract(archive: Uint8Array, name: string): void {
  for (const [path, content] of Object.entries(unzipSync(archive))) {
    mkdirSync(dirname(join(folder, name, path)), { recursive: true })
    writeFileSync(join(folder, name, path), content)
  }
}

const text = fc.string({ unit: 'grapheme', maxLength: 200 })
/** Some labs, each with all of its files. */
const works = fc
  .subarray([...manifests], { minLength: 1 })
  .chain((some) =>
    fc.record(
      Object.fromEntries(
        some.map(({ id, files }) => [id, fc.record(Object.fromEntries(files.map((file) => [file, text])))]),
      ),
    ),
  ) as fc.Arbitrary<FilesByLab>

describe('a download', () => {
  test('has every file where the grader of a class looks for it, and can be loaded back in', async () => {
    let count = 0
    await fc.assert(
      fc.asyncProperty(works, async (labs) => {
        const archive = pack(labs)
        const submission = `${count++}`
        extract(archive, submission)
        for (const [lab, files] of Object.entries(labs)) {
          const root = diskFolder(join(folder, submission))
          const [handIn] = await readHandIns({ name: submission, root }, [findManifest(lab)])
          expect(Object.fromEntries(handIn!.files.map((file) => [file.path, file.text]))).toEqual(files)
        }
        expect(unpack('all.zip', archive, manifests)).toEqual(labs)
      }),
      cases(30),
    )
  })

  test('is judged by `peerlab grade` like the file itself', async () => {
    const solution = readFileSync(join(foldersOf('00-hello').solution, 'hello.ts'), 'utf8')
    extract(pack({ '00-hello': { 'hello.ts': solution } }), 'hello')
    const grader = new Grader()
    try {
      const { tasks } = await grader.grade(findManifest('00-hello'), { folder: join(folder, 'hello') })
      expect(tasks.map(({ status }) => status)).toEqual(['passed'])
    } finally {
      await grader.close()
    }
  })
})

test('files are found by their name, in labs/ and one folder deeper, and never among the solutions', () => {
  const [mine, other] = ['mine', 'other'].map((each) => strToU8(each))
  const found = { '03-gossip': { 'gossip.ts': 'mine' } }
  expect(unpack('gossip.ts', mine!, manifests)).toEqual(found)
  expect(unpack('notes.ts', mine!, manifests)).toEqual({})
  const course = { 'labs/03-gossip/gossip.ts': mine!, 'solutions/03-gossip/gossip.ts': other! }
  const deeper = Object.fromEntries(Object.entries(course).map(([path, content]) => [`p2p-main/${path}`, content]))
  const starter = { 'labs/03-gossip/.starter/gossip.ts': other! }
  for (const files of [{ 'gossip.ts': mine! }, course, deeper, { ...course, ...starter }]) {
    expect(unpack('course.zip', zipSync(files), manifests)).toEqual(found)
  }
})

test.each([
  ['a lab’s folder alone', { '03-gossip/gossip.ts': 1 }, true],
  ['a lab’s folder inside a different one', { 'mine/03-gossip/gossip.ts': 1, 'notes.txt': 1 }, true],
  ['the folder of a different lab', { '04-partitions/gossip.ts': 1 }, false],
  ['a folder that is not around everything', { 'mine/03-gossip/gossip.ts': 1, 'your/a/b.ts': 1 }, false],
  ['a folder with the name of the file', { 'gossip.ts/a/b.ts': 1, 'c.ts': 1 }, false],
  ['a folder that ends like the file', { '03-gossip/gossip.ts/b.ts': 1, 'c.ts': 1 }, false],
  ['a file of 512 KiB', { 'gossip.ts': 512 * 1024 }, true],
  ['a larger file', { 'gossip.ts': 512 * 1024 + 1 }, false],
  ['nothing', {}, false],
])('an archive with %s has the file of a lab only where the grader would find it', (_, sizes, isFound) => {
  const files = Object.entries(sizes).map(([path, size]) => [path, new Uint8Array(size).fill(97)])
  const archive = zipSync(Object.fromEntries(files), { level: 0 })
  expect(Object.keys(unpack('a.zip', archive, manifests))).toEqual(isFound ? ['03-gossip'] : [])
})

describe('work', () => {
  const work: Work = { files: { 'gossip.ts': 'mine' }, passed: ['deliver'], hints: { deliver: 2 } }

  /** A browser's storage, and how much it takes, in characters. */
  function storage(room = Infinity) {
    const items = new Map<string, string>()
    return {
      items,
      getItem: (key: string) => items.get(key) ?? null,
      removeItem: (key: string) => void items.delete(key),
      setItem(key: string, value: string) {
        if (value.length > room) throw new DOMException('full', 'QuotaExceededError')
        items.set(key, value)
      },
    }
  }

  test('is there again when the page is opened again, whatever was written', () => {
    fc.assert(
      fc.property(fc.dictionary(text, text, { minKeys: 1, noNullPrototype: true }), fc.array(text), (files, passed) => {
        const place = storage()
        const kept = { files, passed, hints: { deliver: 1 }, before: files }
        expect(new Shelf(() => place).write('03-gossip', kept)).toBe(true)
        expect(new Shelf(() => place).read('03-gossip')).toEqual(kept)
      }),
      cases(100),
    )
  })

  test('stays while the page is open where the storage is full or forbidden, and whoever writes is told', () => {
    const forbidden = (): never => {
      throw new DOMException('no', 'SecurityError')
    }
    const full = storage(10)
    for (const open of [forbidden, () => full]) {
      const shelf = new Shelf(open)
      expect(shelf.read('03-gossip')).toBeUndefined()
      expect(shelf.write('03-gossip', work)).toBe(false)
      expect(shelf.read('03-gossip')).toEqual(work)
    }
  })

  test('keeps its files where the rest is damaged, and each lab has its own', () => {
    const place = storage()
    const { files } = work
    const read = (rest: object) => {
      place.items.set(keyOf('03-gossip'), JSON.stringify({ files, ...rest }))
      return new Shelf(() => place).read('03-gossip')
    }
    for (const bad of [null, 7, 'a'])
      expect(read({ passed: bad, hints: bad, before: bad })).toStrictEqual({ files, passed: [], hints: {} })
    for (const before of [['a'], { a: 'a', b: 7 }])
      expect(read({ passed: ['a', 7], before })).toStrictEqual({ files, passed: ['a'], hints: {} })
    expect(new Shelf(() => place).read('04-partitions')).toBeUndefined()
  })

  test('comes from the storage again once that has room', () => {
    let place = storage(10)
    const shelf = new Shelf(() => place)
    shelf.write('03-gossip', { ...work, passed: [] })
    place = storage()
    shelf.write('03-gossip', work)
    expect(shelf.read('03-gossip')).toEqual(work)
  })

  test('keeps what another tab saved while this tab could not write', () => {
    const place = storage(200)
    const shelf = new Shelf(() => place)
    const files = { 'gossip.ts': 'long'.repeat(100) }
    shelf.write('03-gossip', { ...work, files })
    new Shelf(() => place).write('03-gossip', work)
    expect(shelf.unsavedLabs).toEqual(['03-gossip'])
    expect(shelf.read('03-gossip')).toMatchObject({ files, versions: [{ files: work.files }] })
  })

  test('keeps unreadable data as a version instead of overwriting it', () => {
    const place = storage()
    const shelf = new Shelf(() => place)
    place.items.set(keyOf('03-gossip'), '{"format":2,"code":"mine"}')
    shelf.write('03-gossip', work)
    expect(shelf.read('03-gossip')?.versions).toEqual([{ files: { 'unreadable.txt': '{"format":2,"code":"mine"}' } }])
  })

  test('that this page has not written is none', () => {
    const place = storage()
    for (const broken of ['{', 'null', '7', '[]', '{}', '{"files":[]}', '{"files":{}}', '{"files":{"gossip.ts":7}}']) {
      place.items.set(keyOf('03-gossip'), broken)
      expect(new Shelf(() => place).read('03-gossip'), broken).toBeUndefined()
    }
  })
})

describe('code', () => {
  test.each(manifests.map(({ id }) => id))('of %s is read: its starter and its solution', (lab) => {
    const manifest = findManifest(lab)
    const { files } = manifest
    const solved = (file: string): string => readFileSync(join(foldersOf(lab).solution, file), 'utf8')
    for (const read of [(file: string) => starterText(manifest, file), solved]) {
      const texts = Object.fromEntries(files.map((file) => [file, read(file)]))
      const { scripts, faults } = compile(texts)
      expect(faults).toEqual([])
      // A stack names a line of the script: it must be the same in the file.
      for (const file of files) expect(scripts[file]!.split('\n').length).toBe(texts[file]!.split('\n').length)
    }
  })

  test.each([
    ['const = 3', 1, 7, /unexpected/i],
    ['let a = 1\nlet a = 2', 2, 5, /already been declared/],
    ['export class A {\n  f() {\n', 3, 1, /unexpected/i],
    ["import { readFileSync } from 'node:fs'\nreadFileSync()", 1, 30, /may import only "@peerlab\/engine\/lab"/],
    ["export * from './other.ts'", 1, 15, /may import only/],
  ])('that the grader refuses is refused, with its place: %s', (code, line, column, message) => {
    const { scripts, faults } = compile({ 'gossip.ts': code })
    expect(scripts).toEqual({})
    expect(faults[0]).toMatchObject({ file: 'gossip.ts', line, column })
    expect(faults[0]!.message).toMatch(message)
    expect(faults[0]!.message).not.toMatch(/\(\d+:\d+\)/)
    expect(code.slice(0, faults[0]!.at).split('\n').at(-1)).toHaveLength(column - 1)
  })

  test('may import any type and the files beside it, and all its faults are listed', () => {
    const allowed = "import type { A } from 'node:fs'\nimport { b } from './b.ts'\nexport { b }\nexport const c = b?.d"
    expect(compile({ 'a.ts': allowed, 'b.ts': '' })).toMatchObject({
      scripts: { 'a.ts': expect.stringContaining('?.d') },
      faults: [],
    })
    const { faults } = compile({ 'a.ts': "import 'x/b.ts'", 'b.ts': `${'\n'.repeat(10)}let a, a, ${' '.repeat(10)}a` })
    expect(faults.map(({ file, message }) => [file, message.at(-1)])).toEqual([
      ['a.ts', 'r'],
      ['b.ts', '.'],
      ['b.ts', '.'],
    ])
  })

  test('that is nested too deep for the parser is refused in words', () => {
    expect(compile({ 'a.ts': '{'.repeat(50_000) }).faults).toMatchObject([
      { line: 1, message: strings.checks.tooNested },
    ])
  })
})

test.each(manifests.map(({ id }) => id))('every command in the text of %s can be done on the page', (lab) => {
  const readme = readFileSync(join(foldersOf(lab).source, 'README.md'), 'utf8')
  const commands = [...readme.matchAll(/npx peerlab (?:run|lab) [^`\n]+/g)].map(([command]) => actionOf(command))
  expect(commands.length).toBeGreaterThan(0)
  for (const action of commands) if (action.kind === 'run') expect([lab, undefined]).toContain(action.run.spec.lab)
})

test.each([
  ['lab watch 03-gossip', { kind: 'check' }],
  ['lab hint 03-gossip', { kind: 'hint' }],
  ['lab questions 03-gossip', { kind: 'questions' }],
  ['run gossip', { kind: 'run', run: { spec: { scenario: 'gossip', seed: 1 } } }],
  ['run "peerlab:gossip?seed=4"', { kind: 'run', run: { spec: { scenario: 'gossip', seed: 4 } } }],
  [
    'run  gossip --set size=12 --seed 7 --lab 03-gossip --set fanout=2',
    { kind: 'run', run: { spec: { seed: 7, lab: '03-gossip', parameters: { size: 12, fanout: 2 } } } },
  ],
])('the page does the same as npx peerlab %s', (command, action) => {
  expect(actionOf(`npx peerlab ${command}`)).toMatchObject(action)
})
