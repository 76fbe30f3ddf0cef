/** Tests the authoring tools: `module check` and `module starter`. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type * as Check from '../../../cli/labs/course/check-course.ts'
import type * as Show from '../../../cli/labs/course/show-course-check.ts'
import type * as Write from '../../../cli/labs/course/write-starters.ts'
import type * as Bundle from '../../../cli/grading/lab/bundle-contract.ts'
import type * as Contracts from '../../../cli/grading/lab/contract-of.ts'
import type * as Folders from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest, type Manifest, type ManifestTask } from '../../../cli/grading/lab/manifest.ts'
import type * as Starter from '../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { writeFiles } from '../support/class.ts'
import { fakeGrader } from '../support/fake-grader.ts'
import { cliErrorOf, restoreAfterEach } from '../support/fakes.ts'
import { terminal } from '../support/terminal.ts'
import { beginWithLabs, inWorkspace, namesIn, runCli, workspace } from '../support/workspace.ts'

const { checkCourse } = await inWorkspace<typeof Check>('labs/course/check-course.ts')
const { showCourseCheck } = await inWorkspace<typeof Show>('labs/course/show-course-check.ts')
const { writeStarters } = await inWorkspace<typeof Write>('labs/course/write-starters.ts')
const { bundleContract } = await inWorkspace<typeof Bundle>('grading/lab/bundle-contract.ts')
const { contractOf, mistakesOf } = await inWorkspace<typeof Contracts>('grading/lab/contract-of.ts')
const { foldersOf } = await inWorkspace<typeof Folders>('grading/lab/lab-folders.ts')
const { blobId, saveStarters, starterText } = await inWorkspace<typeof Starter>('grading/lab/starter.ts')

restoreAfterEach()
beginWithLabs('00-hello')

const hello = findManifest('00-hello')
const starter = starterText(hello, 'hello.ts')
const solution = readFileSync(join(projectRoot, 'solutions', hello.id, 'hello.ts'), 'utf8')
const hints = ['a', 'b'].map((letter) => letter.repeat(20))
const answer: ManifestTask = { ...hello.tasks[0]!, points: 60, hints }
const free: ManifestTask = { id: 'free', title: 'Free', points: 40, tier: 'stretch', hints }

/** The warm-up lab's checks, plus a task that always passes. */
const contract = readFileSync(join(projectRoot, 'labs', hello.id, 'contract', 'index.ts'), 'utf8').replace(
  'tasks: (draw) => ({',
  'tasks: (draw) => ({ free: [],',
)
const mistakes = `const send = "this.#host.send(from, { type: 'welcome' })"
const silent = { changes: [[send, '']], task: 'answer', says: /sent nothing/ }
export const mistakes = [
  { ...silent, name: 'silent' },
  { ...silent, name: 'unnamed', says: /twice/ },
  { ...silent, name: 'harmless', task: 'free' },
  { ...silent, name: 'lost', task: 'gone' },
]`

const validDesigns = `const send = "this.#host.send(from, { type: 'welcome' })"
export const validDesigns = [
  { name: 'reports-too', changes: [[send, send + "; this.#host.report('answered')"]] },
  { name: 'answers-twice', changes: [[send, send + '; ' + send]] },
  { name: 'outdated', changes: [['no such text', '']] },
]`

/** Writes a custom lab into the workspace. */
function writeCustomLab(changes: Partial<Manifest> = {}, text = starter): Manifest {
  const lab = { ...hello, id: 'mine', starter: { 'hello.ts': blobId(text) }, tasks: [free, answer], ...changes }
  writeFiles(workspace, {
    'labs/mine/manifest.json': JSON.stringify(lab, null, 2),
    'labs/mine/README.md': '| `free`   | –  |\n|`answer`|–|\n| `answer` | 60 |',
    'labs/mine/hello.ts': text,
    'labs/mine/hello.test.ts': '// my tests',
    'labs/mine/vitest.config.mts': '',
    'labs/mine/contract/index.ts': contract,
    'solutions/mine/hello.ts': solution,
    'solutions/mine/mistakes.ts': mistakes,
    'solutions/mine/valid-designs.ts': validDesigns,
  })
  return lab
}

/** Returns the problem reported by the first check whose name contains `words`. Later checks don't run. */
async function problemOf(words: string, lab: Manifest): Promise<string> {
  for await (const { check, warning, problem = warning === undefined ? 'none' : `warning: ${warning}` } of checkCourse([
    lab,
  ]))
    if (check.includes(words)) return problem
  return 'no such check'
}

describe('module check', () => {
  const worth = (points: number): Partial<Manifest> => ({ tasks: [{ ...free, points }, answer] })
  const divided = (core: number, stretch: number): Partial<Manifest> => ({
    graded: true,
    tasks: [
      { ...answer, points: core },
      { ...free, points: stretch },
    ],
  })

  test.each<[check: string, changes: Partial<Manifest>, expected: string]>([
    ['valid', { graded: true }, 'none'],
    ['valid', worth(1), 'none'],
    ['valid', { graded: true, tasks: [{ ...free, tier: 'core' }, answer] }, 'none'],
    ['valid', divided(85, 15), 'none'],
    ['valid', divided(100, 0), 'none'],
    ['valid', divided(60, 39), 'add up to 99 (60 + 39)'],
    ['valid', divided(61, 40), 'add up to 101 (61 + 40)'],
    ['valid', divided(87.5, 12.5), 'none'],
    ['valid', divided(66.7, 33.3), 'task answer has "points": 66.7'],
    ['valid', divided(101, -1), 'task free has "points": -1'],
    ['valid', { tasks: [free] }, 'the lab has no core task'],
    ['valid', { tasks: [free], challengeOf: hello.id }, 'none'],
    ['valid', { tasks: [answer, { ...free, tier: 'bonus' as never }] }, 'task free has "tier": "bonus"'],
    ['valid', { ...hello, ...divided(85, 15) }, '85 core and 15 stretch points, but a built-in lab needs 60 and 40'],
    ...[{ files: [] }, { exports: [] }, { minutes: 0 }, { module: '' }].map((empty): [string, object, string] => [
      'valid',
      empty,
      'must not be empty',
    ]),
    ['valid', { files: ['hello.ts', 'gone.ts'] }, "gone.ts is missing from the lab's directory"],
    ['valid', { starter: {} }, 'hello.ts has changed'],
    ['hints', {}, 'none'],
    [
      'hints',
      { tasks: [free, { ...answer, hints: hints.slice(1) }] },
      'task answer needs at least two hints, but has 1',
    ],
    [
      'hints',
      { tasks: [{ ...free, hints: [...hints, 'c'.repeat(19)] }] },
      `hint 3 of task free is too short: "${'c'.repeat(19)}"`,
    ],
    ['README', {}, 'none'],
    ['README', { graded: true, tasks: [answer, free] }, 'needs a row that starts with: | `free` | 40 |'],
    ['README', { tasks: [{ ...free, id: 'other' }] }, 'needs a row that starts with: | `other` | – |'],
    ['same tasks', {}, 'none'],
    ['same tasks', { tasks: [answer, free] }, 'none'],
    ['same tasks', { tasks: [free, answer, answer] }, 'the manifest lists free, answer, answer, but'],
    ['same tasks', { tasks: [answer] }, 'the manifest lists answer, but the checks define free, answer'],
    ['enough', {}, 'none'],
    ['enough', { graded: true }, 'warning: solutions/mine/mistakes.ts has 4, but we recommend at least 8'],
    ['starter', worth(14), 'none'],
    ['starter', worth(15), 'the starter earns 15 points'],
  ])('the "%s" check gives the expected result for a custom lab (case %#)', async (check, changes, expected) => {
    expect(await problemOf(check, { ...writeCustomLab(), ...changes })).toContain(expected)
  })

  test('too few known-wrong solutions are an error in a built-in lab', async () => {
    const lab = { ...hello, graded: true }
    expect(await problemOf('enough', lab)).toMatch(/^solutions\/00-hello.* but needs at least 8$/)
  })

  test.each([
    [solution, 'every task already passes'],
    ['export {}', 'task answer ended with status "missing"'],
    ['export class Hello { onMessage() { throw 1 } }', 'task answer ended with status "crashed"'],
  ])('rejects a starter that already passes, lacks an export, or crashes (%#)', async (text, expected) => {
    fakeGrader()
    expect(await problemOf('starter', writeCustomLab({}, text))).toContain(expected)
  })

  test('says which file and line a crash comes from, in both the starter and the solution', async () => {
    const details = { explanation: { happened: 'it threw, at hello.ts:1', replay: 'npx peerlab run mine/answer' } }
    fakeGrader(() => ({ verdicts: [{ task: 'answer', status: 'crashed', details }] }))
    const lab = writeCustomLab({}, 'export class Hello { onMessage() { throw new Error("no") } }')
    expect(await problemOf('starter', lab)).toMatch(/it threw Error: no, at labs\/mine\/hello\.ts:1$/m)
    expect(await problemOf('reference', lab)).toMatch(/it threw, at solutions\/mine\/hello\.ts:1$/)
  })

  test("reports files that are missing from the lab's directory", async () => {
    const lab = writeCustomLab()
    await contractOf('mine')
    for (const name of ['labs/mine/README.md', 'solutions/mine/mistakes.ts']) rmSync(join(workspace, name))
    expect(await problemOf('README', lab)).toBe('README.md is missing')
    expect(await problemOf('enough', lab)).toEqual(expect.stringContaining('has 0, but we recommend at least 1'))
    await expect(problemOf('valid', { ...lab, scenario: 'gone' })).rejects.toThrow('gone')
    rmSync(join(workspace, 'labs/mine/manifest.json'))
    expect(await problemOf('valid', lab)).toContain("doesn't match the directory name")
  })

  test("fails if the reference solution loses points, or a known-wrong solution isn't caught with the expected message", async () => {
    const grader = fakeGrader(() => ({ verdicts: [{ task: 'answer', status: 'failed', message: 'why' }] }))
    writeCustomLab(worth(0))
    const { code, out } = await runCli('module check mine', { plain: true })
    expect(code).toBe(1)
    expect(out.match(/^mine$/gm)).toEqual(['mine'])
    expect(out.match(/^failed: .*\n.*/gm)).toEqual([
      'failed: the reference solution earns full points\n    the solution earns 0 of 60 points (answer failed): why',
      expect.stringContaining(
        'unnamed is caught\n    the failure message from answer doesn\'t match the "says" pattern',
      ),
      'failed: the known-wrong solution harmless is caught\n    task free passes despite the bug',
      'failed: the known-wrong solution lost is caught\n    the lab has no checks for task gone',
    ])
    expect(out).toMatch(/\n9 passed, 4 failed\n$/)
    expect(grader.grade.mock.lastCall![1]).toEqual({ folder: join(workspace, 'solutions', 'mine') })
    expect(grader.close.mock.calls).toHaveLength(1)
    expect(namesIn('.peerlab', 'starters')).toEqual([blobId(starter)])
  })

  test("fails if a valid design loses points or doesn't apply", async () => {
    fakeGrader()
    const lab = writeCustomLab()
    expect(await problemOf('reports-too', lab)).toBe('none')
    expect(await problemOf('answers-twice', lab)).toMatch(/^task answer fails:\nproperty [^]*remove this design\.$/)
    expect(await problemOf('outdated', lab)).toBe(
      `can't apply outdated: "no such text" must occur once in the reference solution, but occurs 0 times\n` +
        'Update its changes in solutions/mine/valid-designs.ts.',
    )
  })

  test("only warns if a rewrite of an author's solution loses points", async () => {
    fakeGrader()
    const lab = writeCustomLab()
    writeFiles(workspace, { 'solutions/mine/hello.ts': starter })
    expect(await problemOf('other random numbers', lab)).toMatch(/^warning: task answer fails:\n/)
  })

  test('checks every lab by default and passes if there are no problems', async () => {
    fakeGrader()
    const context = terminal()
    await showCourseCheck(context)
    expect(context.captured.out).toEqual(expect.stringMatching(/^00-hello\n(?:✓ .*\n){18}18 passed, 0 failed\n$/))
    expect(process.exitCode).toBeUndefined()
  })
})

describe('a custom lab', () => {
  test("loads its checks and solutions from the workspace, but can't override a built-in lab", async () => {
    writeCustomLab()
    writeFiles(workspace, { 'labs/00-hello/contract/index.ts': '' })
    expect(['mine', '00-hello', 'none'].map((lab) => foldersOf(lab).root)).toEqual([
      workspace,
      projectRoot,
      projectRoot,
    ])
    expect(await contractOf('mine')).toBe(await contractOf('mine'))
    expect(await mistakesOf('mine')).toHaveLength(4)
    expect(await mistakesOf('none')).toEqual([])
    const exportsOf = async (): Promise<string[]> =>
      Object.keys((await import(await bundleContract('mine', 'node'))) as object)
    expect(await exportsOf()).toEqual(['contract', 'mistakes', 'solution', 'validDesigns'])
    rmSync(join(workspace, 'solutions'), { recursive: true })
    expect(await exportsOf()).toEqual(['contract'])
  })

  test('a custom lab fails to load if its checks are missing, and a syntax error is reported with its line', async () => {
    for (const load of [contractOf, (lab: string) => bundleContract(lab, 'node')])
      await expect(load('none')).rejects.toThrow('"none" has no checks')
    writeCustomLab()
    writeFiles(workspace, { 'labs/mine/contract/index.ts': '\nconst = 1' })
    expect(await cliErrorOf(() => bundleContract('mine', 'node'))).toMatch(
      /^3 Couldn't load the checks for mine\.\n.*index\.ts:2/,
    )
  })

  test("a custom lab's starter code is backed up without using git, and a student's work never overwrites the backup", async () => {
    const lab = writeCustomLab({ files: ['hello.ts', 'gone.ts'] }, '// the starter')
    const work = (text: string): void => (writeFileSync(join(workspace, 'labs/mine/hello.ts'), text), saveStarters(lab))
    work('// my work')
    expect(await cliErrorOf(() => starterText(lab, 'hello.ts'))).toBe(
      "3 Couldn't find the original starter for labs/mine/hello.ts.\n" +
        'Back up that file, replace its code with the starter, and then run: npx peerlab module starter mine',
    )
    for (const text of ['// the starter', '// my work']) work(text)
    saveStarters(hello)
    expect(starterText(lab, 'hello.ts')).toBe('// the starter')
    expect(namesIn('.peerlab', 'starters')).toHaveLength(1)
    expect(await cliErrorOf(() => starterText({ ...hello, starter: {} }, 'hello.ts'))).toMatch(
      /^3 Couldn't find the starter .* in the git history.*\n.*back up your file, and replace it/,
    )
  })
})

describe('module starter', () => {
  test('"module starter" records the hashes of the current starter files in the manifest, and changes no other field', async () => {
    const before = writeCustomLab({ files: ['hello.ts', 'more.ts'] })
    writeFiles(workspace, { 'labs/mine/more.ts': '// more' })
    const path = join(workspace, 'labs/mine/manifest.json')
    const blob = blobId('// more')
    expect(await runCli('module starter mine')).toMatchObject({
      code: 0,
      out: expect.stringMatching(`^more.ts: ${blob}\nUpdated labs/mine/manifest`),
    })
    const text = readFileSync(path, 'utf8')
    expect(JSON.parse(text)).toEqual({ ...before, starter: { ...before.starter, 'more.ts': blob } })
    expect(namesIn('.peerlab', 'starters')).toContain(blob)
    expect((await runCli('module starter mine')).out).toEqual(expect.stringContaining('already up to date'))
    expect(readFileSync(path, 'utf8')).toEqual(text)
    writeFileSync(path, JSON.stringify({ ...before, starter: undefined }))
    expect(await cliErrorOf(() => writeStarters(terminal(), 'mine'))).toMatch(/^3 .*\nAdd "starter": \{\}/)
  })

  test('creates the test file that "module check" finds missing, and keeps one that exists', async () => {
    const lab = writeCustomLab()
    const path = join(workspace, 'labs/mine/hello.test.ts')
    writeStarters(terminal(), 'mine')
    expect(readFileSync(path, 'utf8')).toBe('// my tests')
    rmSync(path)
    expect(await problemOf('test file', lab)).toBe(
      'warning: labs/mine/hello.test.ts is missing. To create it, run: npx peerlab module starter mine',
    )
    writeStarters(terminal(), 'mine')
    expect(readFileSync(path, 'utf8')).toContain('test.for(lab.tasks)')
    expect(await problemOf('test file', lab)).toBe('none')
  })

  test("doesn't back up a built-in lab's starter code, because git already tracks that code", () => {
    writeStarters(terminal(), 'hello')
    expect(namesIn()).toEqual(['labs'])
  })
})
