/** What the choice of files tells the student and the instructor. The slow tests cover the many shapes of a program. */
import { labVitestFile } from '../../../../cli/labs/workspace/workspace-files.ts'
import { zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { findManifest, type Manifest } from '../../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { chooseWork, type ChoiceOptions, type PublicTests } from '../../../../cli/grading/submission/choose-work.ts'
import { scanSubmission } from '../../../../cli/grading/submission/entries.ts'
import { fileOf, folderOf, range, type Tree } from '../../support/class-data.ts'
import { gossip } from '../../support/class.ts'

const starter = starterText(gossip, 'gossip.ts')
const lab: Manifest = { ...gossip, tasks: [14, 1, 85].map((points, i) => ({ ...gossip.tasks[i]!, points })) }

/** A program that passes this many of the lab's tasks. */
const ts = (passed: number, note = ''): string => `export class Gossip {} // passes ${passed} ${note}`
const go = (passed: number): string => `func init() {\n\tpeerlab.Export("Gossip", New) // passes ${passed}\n}`
const link = fileOf('', '', 0, 'link')

interface Options extends Omit<ChoiceOptions, 'selected'> {
  readonly manifest?: Manifest
  readonly selected?: readonly string[]
}

async function choose(tree: Tree, { manifest = lab, selected, ...options }: Options = {}) {
  let runs = 0
  const publicTests: PublicTests = async ({ tasks }, files) => {
    runs++
    const { text } = files.find(({ path }) => /^gossip\.\w+$/.test(path)) ?? files[0]!
    if (text.includes('uncompilable')) throw new Error('no compiler')
    return tasks.slice(0, Number(/passes (\d)/.exec(text)?.[1] ?? 0)).map(({ id }) => id)
  }
  const scan = await scanSubmission(folderOf(tree))
  const files = selected && [...scan.files, ...scan.courseFiles].filter(({ path }) => selected.includes(path))
  const work = await chooseWork(scan, manifest, publicTests, { ...options, ...(files && { selected: files }) })
  return { ...work, runs, graded: work.candidate?.main.path, paths: work.candidate?.files.map(({ path }) => path) }
}

describe("a student's tests", () => {
  const tests = `import { test } from 'vitest'\n${ts(3, 'with a planted bug')}`

  test.each([
    'gossip.test.ts',
    'Gossip.Spec.js',
    'gossip.test (1).ts',
    'gossip.test.ts.txt',
    'gossip_test.ts',
    'more/own.test.ts',
    '__snapshots__/gossip.test.ts.snap',
  ])("%s isn't graded, stored, or reported as possible work", async (path) => {
    const content = path.includes('_test') ? tests : ts(3)
    const work = await choose({ 'gossip.ts': ts(1), [path]: content })
    expect(work).toMatchObject({ graded: 'gossip.ts', paths: ['gossip.ts'], alternatives: [], skipped: [] })
  })

  test("don't turn an untouched lab into an attempt", async () => {
    const work = await choose({
      'gossip.ts': starter,
      'gossip.test.ts': tests,
      'vitest.config.mts': labVitestFile({ id: '03-gossip' })[1],
    })
    expect(work).toMatchObject({ missing: 'untouched', skipped: [] })
  })

  test('are named if the student uploaded them instead of the code', async () => {
    expect((await choose({ 'gossip.test.ts': tests })).reason).toBe('gossip.ts is missing (found gossip.test.ts)')
  })

  test("count as code if the lab's code imports them, so that the name can't hide copied code", async () => {
    const work = await choose({
      'lab/gossip.ts': `import { a } from './lib/a.test'\n${ts(1)}`,
      'lab/lib/a.test.ts': "import './b.test.js'",
      'lab/lib/b.test.ts': '',
      'lab/lib/c.test.ts': "import './d.test'",
      'lab/lib/d.test.ts': '',
      'bal/lib/a.test.ts': 'export {}',
    })
    expect(work).toMatchObject({ paths: ['gossip.ts', 'lib/a.test.ts', 'lib/b.test.ts'], skipped: [] })
  })

  test.each([
    ['gossip_latest.ts', ts(1)],
    ['gossip.ts', tests],
  ])('%s is work, although its name or its imports suggest a test', async (path, text) => {
    expect((await choose({ [path]: text })).graded).toBe(path)
  })
})

describe('without work to grade', () => {
  const names = (count: number): Tree => Object.fromEntries(range(count).map((i) => [`${i}.pdf`, '']))

  test.each<[Tree, string, string]>([
    [{}, 'absent', 'gossip.ts is missing'],
    [{ 'a.pdf': '', 'b.ts': '', 'c.ts': link }, 'absent', 'gossip.ts is missing (found b.ts)'],
    [names(5), 'absent', 'gossip.ts is missing (found 0.pdf, 1.pdf, 2.pdf, 3.pdf, 4.pdf)'],
    [names(6), 'absent', 'gossip.ts is missing (found 0.pdf, 1.pdf, 2.pdf, 3.pdf, 4.pdf, and more)'],
    [{ 'gossip.ts': starter }, 'untouched', 'gossip.ts contains only the starter code'],
    [{ 'gossip.ts': `${starter}// if (a) {}` }, 'unclear', 'all of the new code in gossip.ts is commented out'],
    [
      { 'gossip.ts': link, labs: fileOf('', '', 0, 'other') },
      'unclear',
      "gossip.ts is a symbolic link (submit the file itself); labs isn't a regular file",
    ],
    [
      { 'mine.ts': starter.replace('class Gossip', 'class Mine') },
      'unclear',
      "mine.ts resembles this lab's code, but doesn't export Gossip",
    ],
    [
      { 'labs/a.txt': '', 'solutions/gossip.ts': ts(3), 'docs/gossip.ts': starter },
      'unclear',
      "skipped solutions/gossip.ts, because it may be the course's own code",
    ],
  ])('the reason names what was found (%#)', async (tree, missing, reason) => {
    expect(await choose(tree)).toMatchObject({ missing, reason })
  })

  test('files that may hold work are listed, unless the reason already names them', async () => {
    const work = await choose({ 'gossip.ts': link, 'work.rar': '', 'report.pdf': '' })
    expect(work.skipped).toEqual(["report.pdf may hold work that wasn't graded"])
  })

  test("a document beside the starter may hold the student's work", async () => {
    const work = await choose({ 'gossip.ts': starter, 'report.docx': '', 'screen.png': '' })
    expect(work.skipped).toEqual(["report.docx, screen.png may hold work that wasn't graded"])
  })

  test('the reason lists at most five problems', async () => {
    const archives = Object.fromEntries(range(7).map((i) => [`${i}.rar`, '']))
    expect((await choose(archives)).reason.split('; ')).toHaveLength(5)
  })

  test("an edited file that no main file imports is a question, but its starter isn't", async () => {
    const manifest = findManifest('16g-on-call')
    const files = { 'fetcher.ts': 'export const mine = 1', 'publisher.ts': starterText(manifest, 'publisher.ts') }
    expect((await choose(files, { manifest })).reason).toBe('no edge-node.ts imports fetcher.ts')
  })
})

describe("beside the student's code for the lab", () => {
  test.each([
    ['report.pdf', '%PDF'],
    ['docs/Report.DOCX', 'PK'],
    ['Screenshot 2026-11-02 at 10.15.png', 'PNG'],
    ['README.md', 'See https://example.org, and my loop: for (const peer of peers) { send(peer) }'],
    ['README', 'I ran out of time.'],
    ['output.txt', '{ passed: 3 }'],
  ])('%s is no other work', async (name, text) => {
    expect((await choose({ 'gossip.ts': ts(3), [name]: text })).skipped).toEqual([])
  })

  test.each([
    ['README.md', `My final version:\n\n${ts(4)}`],
    ['draft.ts', 'const fanout = 3'],
    ['draft.ts.txt', 'function forward() {}'],
    ['gossip.py', 'class Gossip: pass'],
  ])('%s may be other work', async (name, text) => {
    const { skipped } = await choose({ 'gossip.ts': ts(3), [name]: text })
    expect(skipped).toEqual([`${name} may hold work that wasn't graded`])
  })

  test.each([
    ['docx', 'word/document.xml', '<w:p><w:t>Final:</w:t></w:p><w:p><w:t>export cl</w:t><w:t>ass Gossip {</w:t></w:p>'],
    ['odt', 'content.xml', '<text:p>Final:</text:p><text:p>export <text:span>class</text:span> Gossip {</text:p>'],
  ])("a .%s file may be other work only if the lab's class is pasted into it", async (extension, path, xml) => {
    const documentOf = (text: string) => zipSync({ [path]: Buffer.from(text) })
    const { skipped } = await choose({
      'gossip.ts': ts(3),
      [`final.${extension}`]: documentOf(xml),
      [`report.${extension}`]: documentOf(xml.replace('export', 'my')),
    })
    expect(skipped).toEqual([`final.${extension} may hold work that wasn't graded`])
  })
})

describe('with a part that Peerlab cannot read', () => {
  const unreadable = 'work.rar is in an unsupported format (submit a ZIP archive instead)'
  const withArchive = (passed: number): Tree => ({ 'gossip.ts': ts(passed), 'work.rar': '' })

  test('asks if the readable code scores no more than a starter could', async () => {
    expect(await choose(withArchive(1))).toMatchObject({
      missing: 'unclear',
      isAttempted: true,
      reason: `gossip.ts scores only 14 points, and the work may be elsewhere; ${unreadable}`,
    })
  })

  test('grades it from 15 points, and mentions the unread part', async () => {
    expect(await choose(withArchive(2))).toMatchObject({ remarks: [unreadable], skipped: [unreadable] })
  })

  test('grades code that passes every task, even in a lab without points', async () => {
    const manifest = { ...lab, tasks: lab.tasks.map((task) => ({ ...task, points: 0 })) }
    expect((await choose(withArchive(3), { manifest })).graded).toBe('gossip.ts')
  })

  test.each<Options>([{ anyway: true }, { manifest: { ...lab, challengeOf: 'another' } }])(
    'grades it untested with --anyway, or in a challenge (%#)',
    async (options) => {
      expect(await choose(withArchive(0), options)).toMatchObject({ graded: 'gossip.ts', runs: 0 })
    },
  )
})

describe('with several versions', () => {
  test('stops at one that passes everything, and says so', async () => {
    expect(await choose({ 'gossip.ts': ts(3), 'a.ts': ts(1), 'b.ts': ts(2) })).toMatchObject({
      runs: 1,
      remarks: ['graded gossip.ts instead of a.ts, b.ts, because it passes all public tests'],
      alternatives: [{ main: { name: 'a.ts' } }, { main: { name: 'b.ts' } }],
    })
  })

  test('gives the points of each, and says that the winner was renamed', async () => {
    expect((await choose({ 'gossip.ts': ts(0), 'a.ts': ts(1), 'b.ts': ts(2) })).remarks).toEqual([
      'graded b.ts instead of gossip.ts, a.ts, because no version does better on the public tests (15 points, against 0 and 14)',
      'b.ts was graded as gossip.ts',
    ])
  })

  test('names the helper that tells two versions apart', async () => {
    const main = `import './seen'\nimport './shared'\n${ts(3)}`
    const { remarks } = await choose({ 'gossip.ts': main, 'seen.ts': '1', 'seen (1).ts': '2', 'shared.ts': '' })
    expect(remarks[0]).toMatch(/^graded gossip\.ts \+ seen\.ts instead of gossip\.ts \+ seen \(1\)\.ts, because/)
  })

  test('compares five, but asks about six', async () => {
    const drafts = (count: number) => Object.fromEntries(range(count).map((i) => [`${i}.ts`, ts(1, `draft ${i}`)]))
    expect((await choose(drafts(5))).runs).toBe(5)
    expect((await choose(drafts(6))).reason).toBe(
      'found 6 versions of the lab, but Peerlab compares at most 5: 0.ts, 1.ts, 2.ts, 3.ts, 4.ts, 5.ts',
    )
  })

  test('asks if their diagnoses disagree', async () => {
    const manifest = findManifest('16a-late-blocks')
    const answering = (cause: string) =>
      starterText(manifest, 'block-fetcher.ts').replace("cause: ''", `cause: '${cause}'`)
    expect((await choose({ 'a.ts': answering('a'), 'b.ts': answering('b') }, { manifest })).reason).toBe(
      'several versions of the lab may give different answers in diagnosis(): a.ts, b.ts',
    )
  })

  test("leaves the choice open if one can't run, unless another passes everything", async () => {
    const untested = { 'gossip.ts': ts(0, 'uncompilable') }
    expect(await choose({ ...untested, 'a.ts': ts(2) })).toMatchObject({
      graded: 'gossip.ts',
      error: { message: 'no compiler' },
    })
    expect(await choose({ ...untested, 'a.ts': ts(3) })).not.toHaveProperty('error')
  })

  test('prefers more passed tasks when the points are equal, as in a challenge', async () => {
    const manifest = { ...lab, tasks: lab.tasks.map((task) => ({ ...task, points: 0 })) }
    expect((await choose({ 'gossip.ts': ts(1), 'a.ts': ts(2) }, { manifest })).graded).toBe('a.ts')
  })

  test('runs no tests if they are copies of one program', async () => {
    expect(await choose({ 'gossip.ts': ts(1), 'old/a.ts': ts(1) })).toMatchObject({ runs: 0, remarks: [] })
  })

  test.each([
    ['Version 9/gossip.ts', 'Version 10/gossip.ts'],
    ['ann/attempt1/a/gossip.ts', 'ann/attempt2/gossip.ts'],
    ['2026-11-30-09-10/gossip.ts', '2026-12-01-08-00/gossip.ts'],
  ])('skips %s for the later %s, whatever they score', async (earlier, later) => {
    expect(await choose({ [earlier]: ts(3), [later]: ts(1) })).toMatchObject({
      graded: later,
      remarks: [`skipped ${earlier}, because there's a newer attempt`],
    })
  })

  test.each([
    ['a/Version 1/gossip.ts', 'b/Version 2/gossip.ts'],
    ['Attempt 1/gossip.ts', 'Version 2/gossip.ts'],
    ['Version 1/gossip.ts', 'gossip.ts'],
  ])("compares %s with %s, which isn't in the same series", async (better, worse) => {
    expect((await choose({ [better]: ts(2), [worse]: ts(1) })).graded).toBe(better)
  })

  test('follows a language.txt, but only within its directory and only toward work', async () => {
    const tree = { 'a/gossip.ts': ts(2), 'a/gossip.go': go(1), 'a/notes.txt': 'ts', 'a/language.txt': ' Go\n' }
    expect(await choose(tree)).toMatchObject({
      graded: 'a/gossip.go',
      remarks: ['skipped a/gossip.ts, because language.txt selects Go'],
    })
    expect((await choose({ ...tree, 'b/gossip.ts': ts(3) })).graded).toBe('b/gossip.ts')
    expect((await choose({ ...tree, 'a/language.txt': 'rust' })).graded).toBe('a/gossip.ts')
    expect((await choose({ ...tree, 'a/gossip (1).go': go(2) })).graded).toBe('a/gossip (1).go')
  })

  test.each<[preferred: string, other: string, otherIsNewerByMs: number]>([
    ['gossip.ts', 'gossip.js', 60_000],
    ['gossip_final.ts', 'a.ts', 60_000],
    ['old/gossip.ts', 'gossip.ts', -60_000],
    ['labs/03-gossip/gossip.ts', 'a/gossip.ts', 59_999],
    ['gossip_final.ts', 'a/gossip.ts', 0],
    ['gossip.ts', 'a_gossip.ts', 0],
    ['gossip (2).ts', 'gossip (1).ts', 0],
    ['gossip.ts', 'Copy of gossip.ts', 0],
  ])('a tie goes to %s rather than %s, which is %d ms newer', async (preferred, other, newerByMs) => {
    const tree = { [preferred]: fileOf('', ts(1), 1e6), [other]: fileOf('', ts(1, 'other'), 1e6 + newerByMs) }
    expect((await choose(tree)).graded).toBe(preferred)
  })
})

describe("with the instructor's choice of a file", () => {
  const tree = { 'gossip.ts': ts(3), 'a.ts': `import './b'\n${ts(1)}`, 'b.ts': '', 'odd.ts': '1', 'work.rar': '' }

  test('grades the program that includes it, without asking about the rest', async () => {
    expect(await choose(tree, { selected: ['b.ts'], isOnlyLab: true })).toMatchObject({
      graded: 'a.ts',
      runs: 0,
      skipped: [],
    })
  })

  test("grades a file that doesn't look like the lab only if there's no other lab that it could be for", async () => {
    expect((await choose(tree, { selected: ['odd.ts'], isOnlyLab: true })).graded).toBe('odd.ts')
    expect((await choose(tree, { selected: ['odd.ts'] })).graded).toBe('gossip.ts')
  })

  test("grades a file among the course's own directories", async () => {
    const work = await choose({ 'labs/a.txt': '', 'docs/gossip.ts': ts(1) }, { selected: ['docs/gossip.ts'] })
    expect(work.graded).toBe('docs/gossip.ts')
  })
})

test("says which encoding it read, if a file isn't UTF-8", async () => {
  const { remarks } = await choose({ 'gossip.ts': Buffer.from(`\ufeff${ts(1)}`, 'utf16le') })
  expect(remarks).toEqual([expect.stringMatching(/^gossip\.ts was read as utf-16.* \(save it as UTF-8\)$/i)])
})

test("says why it can't read a file in UTF-16 without a byte order mark", async () => {
  expect(await choose({ 'gossip.ts': Buffer.from(ts(1), 'utf16le') })).toMatchObject({
    missing: 'unclear',
    reason: 'gossip.ts is UTF-16 without a byte order mark (save it as UTF-8)',
  })
})

test("the message board's files are never taken for a lab's", async () => {
  const tree = { 'labs/03-gossip/gossip.ts': ts(1), 'labs/message-board/src/gossip.ts': ts(3) }
  const { files } = await scanSubmission(folderOf(tree))
  expect(files.map(({ path }) => path)).toEqual(['labs/03-gossip/gossip.ts'])
})
