import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { copyDirectory } from '../../shared/copy-directory.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { createTempDir } from '../support/temp-dir.ts'

test('the example incident is a complete lab that passes module check', () => {
  const cwd = createTempDir()
  const env = { ...process.env, PEERLAB_WORKSPACE: cwd }
  copyDirectory(join(projectRoot, 'docs', 'examples', 'incident'), cwd)
  for (const command of ['starter', 'check']) {
    const args = [join(projectRoot, 'cli', 'bin', 'peerlab.js'), 'module', command, 'slow-replies']
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' })
    expect(status, stdout + stderr).toBe(0)
  }
})
