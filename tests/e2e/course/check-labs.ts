import { expect, test } from 'vitest'
import { checkCourse, type SelectEdits } from '../../../cli/labs/course/check-course.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'

/** Runs `module check` on one share of the labs, so that several test files can split the work. */
export function testLabs(share: number, shares: number, select?: SelectEdits): void {
  test.each(readManifests().filter((_, i) => i % shares === share - 1))(
    '$id: the starter earns almost no points, right solutions earn all, wrong ones fail, and the docs are complete',
    async (manifest) => {
      const findings = []
      for await (const finding of checkCourse([manifest], select)) findings.push(finding)
      expect(findings.filter(({ problem }) => problem !== undefined)).toEqual([])
      expect(findings.length).toBeGreaterThan(5)
    },
  )
}

/** A push grades the first, the middle, and the last known-wrong solution. The release tests grade every edit. */
export const fewMistakes: SelectEdits = (all, kind) =>
  kind === 'mistakes' ? all.filter((_, i) => [0, all.length >> 1, all.length - 1].includes(i)) : []
