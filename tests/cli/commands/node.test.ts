import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withTimeout } from '../../../network/host/local-program.ts'
import { call } from '../support/peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test.each([
  ['another process is using the directory', 'peerlab-node.pid', String(process.ppid), '--data <dir>'],
  ['the key is damaged', 'node.key', 'abc', 'Restore the file'],
])("doesn't start if %s", async (_condition, file, content, fix) => {
  const dir = createTempDir()
  writeFileSync(join(dir, file), content)
  expect(await call(['node', '--built-in', '--data', dir])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining(fix),
  })
})

test('interrupts a handler that never returns', () => {
  const program = withTimeout(() => {
    for (;;);
  }, 10)
  expect(program({ kind: 'start', now: 0 })).toMatchObject({ ok: false, error: { name: 'Timeout' } })
})
