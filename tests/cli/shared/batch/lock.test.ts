import fs, { readdirSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Lock } from '../../../../cli/shared/batch/lock.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

it('leaves no lock file behind when the disk is full', () => {
  const directory = createTempDir()
  const write = vi.spyOn(fs, 'writeFileSync').mockImplementationOnce((file, _, options) => {
    fs.writeFileSync(file, '', options)
    throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' })
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    write.mockRestore()
    syncBuiltinESMExports()
  })
  expect(() => Lock.acquire(join(directory, 'results'), { operation: 'sweep', onLost: () => undefined })).toThrow(
    'no space left',
  )
  expect(readdirSync(directory)).toEqual([])
})
