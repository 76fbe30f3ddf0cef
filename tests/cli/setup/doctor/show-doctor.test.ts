/** Tests `peerlab doctor` on a fake machine. doctor.slow.test.ts runs the individual checks on the real one. */
import fs, { readdirSync } from 'node:fs'
import files from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Sandbox } from '../../../../cli/grading/sandbox/sandbox.ts'
import { checkBrowser } from '../../../../cli/setup/doctor/check-browser.ts'
import { checkEsbuild } from '../../../../cli/setup/doctor/check-esbuild.ts'
import { checkFolder, assertBuildablePath } from '../../../../cli/shared/check-folder.ts'
import { checkGrading } from '../../../../cli/setup/doctor/check-grading.ts'
import { checkRenaming } from '../../../../cli/setup/doctor/check-renaming.ts'
import { checkWatching } from '../../../../cli/setup/doctor/check-watching.ts'
import type * as Doctor from '../../../../cli/setup/doctor/show-doctor.ts'
import { ExecutionError } from '../../../../cli/shared/failure.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { fakeGrader } from '../../support/fake-grader.ts'
import { cliErrorOf, fakePorts, replace, restoreAfterEach } from '../../support/fakes.ts'
import { beginWithLabs, inWorkspace, namesIn, runCli } from '../../support/workspace.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { normalizePaths } from '../../../support/transcript.ts'

const { checkRuntime } = await inWorkspace<typeof Doctor>('setup/doctor/show-doctor.ts')

restoreAfterEach()
beginWithLabs('00-hello')

/** @param diskError the error that the disk check should hit */
async function doctor(line: string, diskError?: unknown) {
  fakePorts()
  vi.stubEnv('PEERLAB_BROWSER', process.execPath)
  const { close } = fakeGrader()
  replace(files, {
    statfs: () =>
      diskError === undefined ? Promise.resolve({ bavail: 1e6, bsize: 1000 }) : Promise.reject(diskError as Error),
  })
  // An empty lockfile makes the package check pass.
  const { readFileSync } = fs
  replace(fs, {
    readFileSync: (path: string, how: never) =>
      path === join(projectRoot, 'package-lock.json') ? '{"packages":{}}' : readFileSync(path, how),
  })
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const result = runCli(line, { plain: line.includes('--plain') })
  let isOver = false
  void result.finally(() => (isOver = true))
  while (!isOver) await setImmediate(vi.advanceTimersByTime(100))
  expect(namesIn('.peerlab')).toEqual([])
  expect(close.mock.calls.length).toBeGreaterThan(0)
  expect(vi.getTimerCount()).toBe(0)
  return await result
}

test('prints one line per check, and exits with code 0 if they all pass', async () => {
  const { code, out } = await doctor('doctor')
  const text = normalizePaths(out, { browser: process.execPath, project: projectRoot })
  await expect(text.replace(/(?<=Node |esbuild )\d+\.\d+\.\d+/g, '<version>')).toMatchFileSnapshot(
    'snapshots/doctor.txt',
  )
  expect(code).toBe(0)
  expect(process.listenerCount('SIGINT')).toBe(1)
})

test('--json prints the documented checks and keys, with a fix only for failed checks', async () => {
  const { code, out } = await doctor('doctor --json', new Error('broken'))
  const passed = 'node packages install-scripts renaming judging browser folder port file-watching'.split(' ')
  const message = 'The "disk" check couldn\'t run: broken'
  expect(code).toBe(1)
  expect(JSON.parse(out)).toEqual([
    ...passed.map((check) => ({ check, ok: true, message: expect.any(String), fix: null })),
    { check: 'disk', ok: false, message, fix: expect.stringContaining('npm ci') },
  ])
})

test.each<[line: string, error: unknown, last: RegExp]>([
  [
    'doctor --plain',
    new ExecutionError('Gone.\nMore.', 'Do this.'),
    /\nOK: .*\nProblem: .* couldn't run: Gone\. Do this\.\n$/,
  ],
  [
    'doctor',
    'EROFS: read-only file system, statfs',
    /\n✗ Can't write because the disk is read-only.* Copy Peerlab.*\n$/,
  ],
])('"%s" prints a failed check\'s problem and fix on one line', async (line, error, last) => {
  expect(await doctor(line, error)).toMatchObject({ code: 1, out: expect.stringMatching(last) })
})

test('on Bun, doctor names the runtime, and the commands that need Node say so', async () => {
  process.versions['bun'] = '1.5.0'
  onTestFinished(() => void delete process.versions['bun'])
  const problem = 'needs Node, but Peerlab is running on Bun 1.5.0.'
  const fix = 'Install Node if you haven\'t yet, and run the command with "bunx peerlab", without --bun.'
  expect(checkRuntime().message).toBe('Peerlab is running on Bun 1.5.0.')
  expect(await cliErrorOf(() => checkGrading(createTempDir()))).toBe(`3 The grader ${problem}\n${fix}`)
  expect(await cliErrorOf(() => new Sandbox({ process: '', realm: '' }))).toBe(`3 The grader ${problem}\n${fix}`)
  expect((await runCli('arena')).err).toBe(`Error: The arena ${problem}\n${fix}\n`)
  expect((await runCli('node')).err).toBe(`Error: "peerlab node" ${problem}\n${fix}\n`)
})

test('the browser check fails if PEERLAB_BROWSER points to a missing file', async () => {
  vi.stubEnv('PEERLAB_BROWSER', join(createTempDir(), 'gone'))
  expect(await checkBrowser()).toMatchObject({
    message: expect.stringContaining("that file doesn't exist"),
    fix: expect.any(String),
  })
  vi.stubEnv('PEERLAB_BROWSER', '')
  expect(await checkBrowser(async () => 'found')).toEqual({
    check: 'browser',
    message: expect.stringMatching(/: found$/),
  })
})

test('the file watching check times out after five seconds', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const stop = vi.fn()
  const pending = checkWatching(createTempDir(), () => stop)
  expect([4900, 100].map((millis) => (vi.advanceTimersByTime(millis), stop.mock.calls.length))).toEqual([0, 1])
  expect((await pending).message).toContain('within 5 seconds')
})

test('the rename check renames a directory of newly created files, and removes its process exit listener afterward', async () => {
  const listeners = process.listenerCount('exit')
  let names: readonly string[] = []
  await checkRenaming(createTempDir(), (from) => void (names = readdirSync(from)))
  expect(names).toHaveLength(20)
  expect(process.listenerCount('exit')).toEqual(listeners)
})

test('special characters in the project path are reported only if the slides have to be built in that directory', () => {
  expect(checkFolder('/a#b/[c]#').message).toContain('contains # [ ], which')
  expect(checkFolder('/a#b', true).fix).toBeUndefined()
  expect(() => assertBuildablePath('/a#b')).toThrow('blank pages')
})

test('the esbuild check reports only the first line of an error', async () => {
  expect((await checkEsbuild(() => Promise.reject(new Error('\nfirst\nsecond')))).message).toMatch(/: first$/)
})
