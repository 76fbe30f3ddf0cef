/** Builds the autograder with a real npm. The other platform tests use a fake one. */
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { npmEnvironment } from '../../../cli/shared/npm-environment.js'
import { unzipTo } from '../../cli/class/platforms/platforms.ts'
import { peerlab } from '../../cli/support/peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const lab = '06a-multiaddr'

it.runIf(process.platform === 'linux')("Gradescope's autograder installs its dependencies and grades", async () => {
  const root = createTempDir()
  await peerlab(['export', 'gradescope', lab, '--out', join(root, 'grader.zip')])
  unzipTo(readFileSync(join(root, 'grader.zip')), join(root, 'source'))
  cpSync(join(foldersOf(lab).solution, 'multiaddr.ts'), join(root, 'submission', 'multiaddr.ts'))
  const env = {
    ...npmEnvironment(),
    // With this Node, the setup installs nothing on the machine.
    PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
    AUTOGRADER_ROOT: root,
    PEERLAB_WORKSPACE: undefined,
    npm_config_prefer_offline: 'true',
  }
  for (const script of ['setup.sh', 'run_autograder'])
    execFileSync(join(root, 'source', script), { cwd: root, env, stdio: 'pipe' })

  expect(JSON.parse(readFileSync(join(root, 'results', 'results.json'), 'utf8'))).toHaveProperty('score', 100)
})
