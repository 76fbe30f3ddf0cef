import { describe, expect, test } from 'vitest'
import { mistakesOf } from '../../../cli/grading/lab/contract-of.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { judgeLab, withLoadedCode } from '../../../cli/labs/course/grade-derived.ts'
import { patchedSolution } from '../../../cli/labs/starter/solution-text.ts'
import { withOutbox } from '../../../engine/judging/rewrites.ts'

/** These labs follow packets by their contents. */
const labsWithDelays = ['03-gossip', '12-onion']

for (const manifest of readManifests()) {
  const { id, files } = manifest
  // Each task's first known-wrong solution stands for the others, which are only graded without an outbox.
  const mistakes = Array.from(Map.groupBy(await mistakesOf(id), ({ task }) => task).values(), ([first]) => first)

  describe.each(labsWithDelays.includes(id) ? [0, 1] : [0])(`${id} with a %i ms outbox`, (delayMs) => {
    test.each(mistakes)('$name still fails $task', async (mistake) => {
      const patched = patchedSolution(id, files, mistake, 'mistakes.ts')
      const texts = Array.from(patched, ([name, { text }]) => [name, text] as const)
      const [verdict] = await withLoadedCode(manifest, texts, (load) =>
        judgeLab(manifest, async (options) => withOutbox(await load(options), delayMs), mistake.task),
      )
      expect(verdict?.status).toBeOneOf(['failed', 'crashed', 'missing'])
    })
  })
}
