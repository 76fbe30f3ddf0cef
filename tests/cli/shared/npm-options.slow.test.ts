import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { createTempDir } from '../../support/temp-dir.ts'
import { writeFiles } from '../support/class.ts'

/** Runs the real npm, and returns the last line of the error. The lab `x1` doesn't exist, so nothing is graded. */
function fixFor(line: string, npmrc = ''): string | undefined {
  const cwd = createTempDir()
  const scripts = { start: 'peerlab start', grade: 'peerlab grade' }
  writeFiles(cwd, { 'package.json': JSON.stringify({ scripts }), '.npmrc': npmrc, 'ada/gossip.ts': '' })
  const { stderr } = spawnSync(`npm --silent --no-update-notifier ${line}`, { cwd, shell: true, encoding: 'utf8' })
  return stderr.trim().split('\n').at(-1)
}

// npm 12 rejects an unknown option itself.
const keepsOptions = Number.parseInt(spawnSync('npm --version', { shell: true, encoding: 'utf8' }).stdout, 10) < 12

test.runIf(keepsOptions).each([
  ['run grade --submission ada x1', 'Run: npm run grade -- x1 --submission ada'],
  ['run grade x1 --student bo', 'Put "--" before your arguments: npm run grade -- ... --student <id>'],
  ['start --plan x1 --port=80 --no-open', 'Run: npm start -- --plan x1 --port 80 --no-open'],
])('"npm %s" prints the command that passes the options on', (line, fix) => {
  expect(fixFor(line, 'port=81')).toBe(fix)
})

test("settings in an .npmrc don't stop a command", () => {
  expect(fixFor('run grade x1', 'json=true\nout="a b"\nquestions')).toBe(fixFor('run grade x1'))
})
