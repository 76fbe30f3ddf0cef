import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { projectRoot } from '../../cli/shared/project.ts'
import { typescript } from '../e2e/package/packages.ts'

// "npm run typecheck" checks the same files on a push, but with the native compiler.
test('"npx tsc --noEmit" finds no error', () => {
  const { status, stdout } = spawnSync(process.execPath, [typescript, '--noEmit'], {
    cwd: projectRoot,
    encoding: 'utf8',
  })
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' })
})
