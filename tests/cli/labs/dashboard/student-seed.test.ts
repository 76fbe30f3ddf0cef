import { join } from 'node:path'
import { expect, test } from 'vitest'
import { getOrCreateStudentSeed } from '../../../../cli/labs/dashboard/student-seed.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

test('a student gets a six-digit incident seed, and the same one the next time', () => {
  const dir = createTempDir()
  const path = join(dir, '.peerlab', 'incident-seed')
  const seed = getOrCreateStudentSeed(path)
  expect(String(seed)).toMatch(/^\d{6}$/)
  expect(getOrCreateStudentSeed(path)).toBe(seed)
})
