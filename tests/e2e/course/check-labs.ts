import { expect, test } from 'vitest'
import { checkCourse } from '../../../cli/labs/course/check-course.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'

/** The author's gate for each second lab, from the first or the second on: two files, so that two processes share the labs. */
export function testLabs(from: 0 | 1): void {
  test.each(readManifests().filter((_, i) => i % 2 === from))(
    '$id: its starter earns almost nothing, its solution everything, known mistakes are caught, texts are complete',
    async (manifest) => {
      const found = []
      for await (const finding of checkCourse([manifest])) found.push(finding)
      expect(found.filter(({ problem }) => problem !== undefined)).toEqual([])
      expect(found.length).toBeGreaterThan(5)
    },
  )
}
