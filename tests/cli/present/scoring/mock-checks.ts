/** Import this in `vi.hoisted()`. It lets a test fix a check, which really takes a new process. */
import { vi } from 'vitest'

export const checks = { areFixed: false }

vi.doMock('../../../../cli/class/submission-grader.ts', async (importOriginal) => {
  const digest = () => String(checks.areFixed)
  return { ...(await importOriginal()), graderDigest: digest, hashGrader: digest }
})
