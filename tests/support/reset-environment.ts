import { afterAll, afterEach, beforeEach } from 'vitest'
import { assertNoRefusedConnections } from './guard-connections.ts'
import { removeTempDirs } from './temp-dir.ts'

afterEach(assertNoRefusedConnections)
afterAll(removeTempDirs)

beforeEach(({ task, onTestFinished }) => {
  const cwd = process.cwd()
  if (!task.concurrent) onTestFinished(() => process.chdir(cwd))
})

/**
 * Clears the environment variables that change how the CLI behaves, so that a test has the same result in every shell
 * and in CI. A test that needs one of them sets it with `vi.stubEnv` or passes it to its child process.
 */
const variables = [
  'NO_COLOR',
  'FORCE_COLOR',
  'PEERLAB_DEBUG',
  'PEERLAB_PATIENCE',
  // GitHub Actions sets this to a file that the GitHub Classroom report would append to.
  'GITHUB_OUTPUT',
]
for (const name of variables) Reflect.deleteProperty(process.env, name)
process.env['TERM'] = 'xterm'
