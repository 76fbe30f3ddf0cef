/** Many of these wait out one of the project's 10-second timeouts, so they run concurrently. */
import { describe, test } from 'vitest'
import { alternative, mistakes, puzzles } from '../../../solutions/message-board/mistakes.ts'
import { applyEdits, boardFile, copyBoard, runTests, solution } from './run-project.ts'

const steps = ['test/core', 'test/stretch']
const cases = Object.entries(mistakes).flatMap(([step, boards]) =>
  Object.entries(boards).map(([name, mistake]) => ({ step, name, ...mistake })),
)

describe.concurrent('the message board', () => {
  test('the starter fails one test, which names the function to write', async (context) => {
    const { failures } = await runTests(copyBoard(), ...steps)
    context.expect(failures).toEqual([context.expect.stringContaining('Step 1: write loadKey()')])
  })

  test.for(cases)('a board that $name first fails in step $step', async ({ step, message, edits }, context) => {
    const { failures } = await runTests(copyBoard({ [boardFile]: applyEdits(solution, edits) }), ...steps)
    context.expect(failures[0]).toMatch(new RegExp(`^Step ${step}:`))
    context.expect(failures[0]).toContain(message)
  })

  test('a board with another valid design passes', async (context) => {
    const dir = copyBoard({ [boardFile]: applyEdits(solution, alternative) })
    context.expect(await runTests(dir, ...steps)).toEqual({ status: 0, failures: [] })
  })

  test('each puzzle fails with the error that its hint explains', async (context) => {
    const { failures } = await runTests(copyBoard(), 'test/puzzles', '--bail=0')
    context.expect(failures).toEqual(puzzles.map(({ error }) => context.expect.stringContaining(`\n${error}`)))
  })
})
