/** Tests that the sandbox and the browser's compiler both point at a failure's real cause. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { Grader } from '../../../cli/grading/grader.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { gradeFiles } from '../../../cli/labs/grade-submission.ts'
import { compileLab } from '../../support/compile-lab.ts'
import { loadLab } from '../../../ui/player/lab-files.ts'

const grader = new Grader({ concurrency: 1 })
afterAll(() => grader.close())

async function failureOf(lab: string, task: string, text: string): Promise<string | undefined> {
  const manifest = findManifest(lab)
  const { tasks } = await gradeFiles(grader, manifest, [{ path: manifest.files[0]!, text }], { tasks: [task] })
  return tasks.find(({ id }) => id === task)!.message
}

test('an await in a helper is reported with its line', async () => {
  const code = 'export class Hello {\n onMessage() { this.reply() }\n async reply() { await 1 }\n}'
  expect(await failureOf('00-hello', 'answer', code)).toMatch(/left a promise pending.*hello\.ts:3/)
})

// The bundle has each of these on one line, where inserted code moves the columns.
test.each([
  ['a default value', '((a = one,\n b = none.x,\n c = one) => c)()'],
  ['an arrow function', '[1].map((a) => a).map((a) => a)\n .map(() => none.x)\n .map((a) => a)'],
  ['a promise chain', 'Promise.resolve()\n .then(String)\n .catch(String)'],
])('an error in %s is reported with its own line', async (_place, statement) => {
  const code = `let one = 1, none\nexport class Hello { onMessage() { ${statement} } }`
  expect(/hello\.ts:\d+/.exec((await failureOf('00-hello', 'answer', code))!)![0]).toBe('hello.ts:3')
})

test.each([
  ['const { x: [a] = one } = this', 'TypeError: one is not iterable'],
  [
    'class A extends ((a = one) => (a + 1) * 2) {}',
    'TypeError: Class extends value (a = one) => (a + 1) * 2 is not a constructor or null',
  ],
])("the error from %s quotes the student's code without the step counter", async (statement, error) => {
  const code = `let one = 1\nexport class Hello { onMessage() { ${statement} } }`
  expect(/TypeError.*(?=, at hello)/.exec((await failureOf('00-hello', 'answer', code))!)![0]).toBe(error)
})

test.each([
  ['(async () => await (1))()', false],
  ['(async () => { for await (const _ of []); })()', false],
  ['Promise.resolve().then(() => 1)', false],
  ['const unused = async () => await 1', true],
  ['({ then(run) { run() } }).then(() => 1)', true],
])('in the browser, a function that runs %s succeeds: %s', async (statement, ok) => {
  const source = `export function run() { ${statement}; return 1 }\nexport const next = () => 1`
  const { subject } = await loadLab(await compileLab({ 'a.ts': source }))
  expect(subject.call('run', []).ok).toBe(ok)
  expect(subject.call('next', []).ok).toBe(true)
})

test("an error inside a crypto library is reported with the student's line", async () => {
  const code = `import { sign } from '@peerlab/engine/lab'
    export class Hello { onMessage() { sign(new Uint8Array(1), {}) } }`
  expect(await failureOf('00-hello', 'answer', code)).toContain('at hello.ts:2')
})

test('a failure names the shared variable that the nodes changed, but not a constant', async () => {
  const solution = readFileSync(join(foldersOf('09-search').solution, 'random-walk.ts'), 'utf8')
  const shared = solution.replace(/#previousHop = .*/, '#previousHop = table.length && hops')
  const code = `${shared}\nconst table = [1], hops = new Map()`
  expect(await failureOf('09-search', 'copies', code)).toContain('they changed hops.')
})
