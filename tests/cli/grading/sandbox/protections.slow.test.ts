import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Bundler } from '../../../../cli/grading/bundler.ts'
import { findProtections } from '../../../../cli/grading/sandbox/protections.ts'
import { dirWith } from '../../support/class.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

restoreAfterEach()

test("confined processes don't load a debugger from NODE_OPTIONS", async () => {
  const dir = dirWith({ 'debugger.cjs': 'process.exit(1)', 'lab.ts': 'export const a = 1' })
  const expected = findProtections()
  vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(join(dir, 'debugger.cjs'))}`)
  expect(findProtections()).toEqual(expected)
  const bundler = new Bundler({ isForPlayer: true })
  onTestFinished(() => bundler.close())
  expect((await bundler.bundle(dir, 'lab.ts'))!.code).toContain('a = 1')
})

test.skipIf(process.platform === 'win32')(
  'a probe that hangs is killed, and never costs the sandbox a protection',
  () => {
    const node = join(createTempDir(), 'node')
    writeFileSync(node, "#!/bin/sh\ntrap '' TERM\nexec sleep 3600\n", { mode: 0o755 })
    expect(() => findProtections(node, 200)).toThrow("Couldn't set up the sandbox")
  },
)
