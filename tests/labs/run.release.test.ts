import { spawnSync } from 'node:child_process'
import { cpSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { projectRoot } from '../../cli/shared/project.ts'
import { writeFiles } from '../cli/support/class.ts'
import { createTempDir } from '../support/temp-dir.ts'

const script = 'tests/labs/run.js'
const root = createTempDir()

// The clone's own labs may hold a student's work, so the script runs in a project with an empty test for each lab.
beforeAll(() => {
  cpSync(join(projectRoot, script), join(root, script))
  for (const dir of ['cli', 'node_modules']) symlinkSync(join(projectRoot, dir), join(root, dir), 'junction')
  writeFiles(root, { 'package.json': '{ "type": "module" }' })
  for (const lab of ['03-gossip', '03-gossip-challenge', '13-agreement'])
    writeFiles(root, { [`labs/${lab}/lab.test.js`]: "test('round 3', () => {})" })
})

function labsTestedBy(line: string): string[] {
  const args = [script, ...line.split(' '), '--globals', '--no-cache', '--reporter=tap-flat']
  const { stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  const passed = stdout.matchAll(/^ok \d+ - labs\/([\w-]+)\/.* # time=/gm)
  return Array.from(passed, ([, lab]) => lab!).sort()
}

test.each([
  ['3', ['03-gossip']],
  ['chains', ['13-agreement']],
  ['labs/03-gossip/gossip.ts', ['03-gossip']],
  ['gossip-challenge', ['03-gossip-challenge']],
  ['-t 3', ['03-gossip', '13-agreement']],
])('"npm run test:labs -- %s" tests %j', (line, labs) => {
  expect(labsTestedBy(line)).toEqual(labs)
})
