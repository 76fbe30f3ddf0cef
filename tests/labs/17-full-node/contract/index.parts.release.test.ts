import { expect, test } from 'vitest'
import { gradeInProcess } from '../../../../cli/labs/course/grade-derived.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { solutionText } from '../../../../cli/labs/starter/solution-text.ts'

const manifest = findManifest('17-full-node')

/** Grades the solution with the solutions of the earlier labs as its parts. */
function gradeWithParts(edit: (text: string) => string, task?: string) {
  const parts = Object.entries(manifest.parts!).map(([file, lab]) => [
    file,
    solutionText(lab, findManifest(lab).files[0]!),
  ])
  const files = [['full-node.ts', solutionText(manifest.id, 'full-node.ts')], ...parts]
  return gradeInProcess(
    manifest,
    files.map(([file, text]) => [file, edit(text)]),
    task,
  )
}

test('the solutions of labs 02, 03, and 05 plug in unchanged', async () => {
  const verdicts = await gradeWithParts((text) => text)
  expect(verdicts.map(({ finding }) => finding?.happened)).toEqual(manifest.tasks.map(() => undefined))
})

test.each([
  ['a part', 'this.#dialMore()', /^This run passes with the built-in parts, so start with from-lab02\.ts/],
  [
    'the node',
    'return this.#sendStatus(from)',
    /^This run also fails with the built-in parts, so start with full-node/,
  ],
])('a bug in %s is attributed to the right file', async (_place, removed, cause) => {
  const [verdict] = await gradeWithParts((text) => text.replace(removed, 'return'), 'join')
  expect(verdict.finding.cause).toMatch(cause)
})
