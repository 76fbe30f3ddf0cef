import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { dirWith } from '../support/class.ts'

/** Each script has an invalid option, so a command that continues prints one of the errors below, and does no work. */
const scripts = {
  start: 'peerlab start --site-url x',
  build: 'peerlab build --site-url x',
  grade: 'peerlab grade gossip --student=',
  wrapper: 'npm run grade',
}
const invalidUrl = 'Error: Invalid URL "x" for --site-url.'
const startError = [
  invalidUrl,
  'Use the full URL of your published course, such as --site-url https://example.org/peerlab/',
]
const buildError = [invalidUrl, 'Use an HTTP or HTTPS URL, such as --site-url https://example.org/peerlab/']
const gradeError = ['Error: --student is empty.', "Use the student's ID from your roster."]

function createProject(npmrc = ''): string {
  return dirWith({ 'package.json': JSON.stringify({ scripts }), '.npmrc': npmrc })
}

/** Runs the real npm, and returns the lines of stderr. */
function runNpm(line: string, cwd: string, variables: NodeJS.ProcessEnv = {}): string[] {
  const env = { ...process.env, ...variables }
  const { stderr } = spawnSync(`npm --silent --no-update-notifier ${line}`, { cwd, env, shell: true, encoding: 'utf8' })
  return stderr.trim().split('\n')
}

function keptMessage(level: 'Warning' | 'Error', flags: string, script: string): string[] {
  return [
    `${level}: npm kept ${flags} for itself, because it only passes on the options that follow "--".`,
    `Repeat your command with "--" right after "${script}". If you didn't type ${flags}, check your npm_config_* variables.`,
  ]
}

test.each([
  ['grade', 'json=true\nout="a b"\nquestions', gradeError],
  ['start', 'PORT=4000\nPublic_Url=https://example.org\neditor=vim', startError],
  ['build', 'ANSWERS=false', buildError],
])('the %s script continues without a warning if .npmrc has %j', (script, npmrc, ownError) => {
  expect(runNpm(`run ${script}`, createProject(npmrc))).toEqual(ownError)
})

test('a script warns about a variable from the shell, and continues', () => {
  const lines = runNpm('start', createProject(), { npm_config_editor: 'my-editor' })
  expect(lines).toEqual([...keptMessage('Warning', '--edit', 'npm start'), ...startError])
})

// npm 12 rejects an unknown option itself.
const keepsOptions = Number.parseInt(spawnSync('npm --version', { shell: true, encoding: 'utf8' }).stdout, 10) < 12

describe.runIf(keepsOptions)('an option before "--"', () => {
  test.each([
    ['run grade --json --key=class.key', '--json', 'npm run grade', gradeError],
    ['run wrapper --submission=ada', '--submission', 'npm run grade', gradeError],
    ['start --plan lecture --port=80 --no-open', '--plan, --port, and --no-open', 'npm start', startError],
  ])('"npm %s" warns about %s, and continues', (line, flags, script, ownError) => {
    expect(runNpm(line, createProject('port=81'))).toEqual([...keptMessage('Warning', flags, script), ...ownError])
  })

  test('"npm run build --no-answers" stops in a clone', () => {
    const lines = runNpm('run build --no-answers -- --site-url x', projectRoot)
    expect(lines).toEqual(keptMessage('Error', '--no-answers', 'npm run build'))
  })

  test('"npm run build --no-answers" stops if the script runs "peerlab build"', () => {
    const lines = runNpm('run build --no-answers', createProject())
    expect(lines).toEqual(keptMessage('Error', '--no-answers', 'npm run build'))
  })

  test('--no-answers only causes a warning if --answers follows "--"', () => {
    const lines = runNpm('run build --no-answers -- --answers', createProject())
    expect(lines).toEqual([...keptMessage('Warning', '--no-answers', 'npm run build'), ...buildError])
  })
})
