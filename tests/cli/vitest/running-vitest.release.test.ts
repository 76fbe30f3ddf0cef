import { expect, test } from 'vitest'
import { StudentWorkspace } from './student-workspace.ts'

test("a lab passes on the workspace's own copy of Vitest", async () => {
  const workspace = new StudentWorkspace('00-hello')
  workspace.installVitest('5.0.0')
  workspace.solve('00-hello')
  expect(await workspace.output('run')).toMatch(/Tests +2 passed \(2\)/)
})

test("a student's failing test gets its diagram on the workspace's own copy of Vitest", async () => {
  const workspace = new StudentWorkspace('00-hello')
  workspace.installVitest('5.0.0')
  expect(await workspace.output('run', '-t', 'welcomes')).toMatch(/─ hello ─/)
})

test("an unsupported Vitest names the fix, and still runs the workspace's other tests", async () => {
  const workspace = new StudentWorkspace('00-hello')
  workspace.installVitest('6.0.0')
  workspace.write({ 'pnpm-lock.yaml': '', 'own.test.ts': "import { test } from 'vitest'\ntest('own', () => {})" })
  const { output, tests } = await workspace.runVitest()
  expect(tests.map(({ title, status }) => [title, status])).toEqual([['own', 'passed']])
  expect(output).toContain(`Peerlab's labs require Vitest 5, but this is Vitest 6.0.0.
In ${workspace.dir}, run: pnpm add --ignore-scripts --save-dev --save-exact vitest@5`)
})
