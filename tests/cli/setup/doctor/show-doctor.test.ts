/** `peerlab doctor` as a whole, on a fake computer: doctor.test.ts has each check on the real one. */
import fs, { readdirSync } from 'node:fs'
import files from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { checkBrowser } from '../../../../cli/setup/doctor/check-browser.ts'
import { checkEsbuild } from '../../../../cli/setup/doctor/check-esbuild.ts'
import { checkFolder, requireFolder } from '../../../../cli/shared/check-folder.ts'
import { checkRenaming } from '../../../../cli/setup/doctor/check-renaming.ts'
import { checkWatching } from '../../../../cli/setup/doctor/check-watching.ts'
import type * as Doctor from '../../../../cli/setup/doctor/show-doctor.ts'
import { CouldNotRun } from '../../../../cli/shared/failure.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { fakeGrader } from '../../support/fake-grader.ts'
import { fakePorts, newFolder, replace, restoreAfterEach } from '../../support/fakes.ts'
import { beginWithLabs, inWorkspace, namesIn, typed } from '../../support/workspace.ts'

await inWorkspace<typeof Doctor>('setup/doctor/show-doctor.ts')

restoreAfterEach()
beginWithLabs('00-hello')

/** @param disk what goes wrong when the disk is asked */
async function doctor(line: string, disk?: unknown) {
  fakePorts()
  vi.stubEnv('PEERLAB_BROWSER', process.execPath)
  const { close } = fakeGrader()
  replace(files, {
    statfs: () => (disk === undefined ? Promise.resolve({ bavail: 1e6, bsize: 1000 }) : Promise.reject(disk as Error)),
  })
  // No package is wanted, so none is missing.
  const { readFileSync } = fs
  replace(fs, {
    readFileSync: (path: string, how: never) =>
      path === join(projectRoot, 'package-lock.json') ? '{"packages":{}}' : readFileSync(path, how),
  })
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const ended = typed(line, { plain: line.includes('--plain') })
  let isOver = false
  void ended.finally(() => (isOver = true))
  while (!isOver) await setImmediate(vi.advanceTimersByTime(100))
  expect(namesIn('.peerlab')).toEqual([])
  expect(close.mock.calls.length).toBeGreaterThan(0)
  expect(vi.getTimerCount()).toBe(0)
  return await ended
}

test('--json has the documented checks and keys, and a fix only where something is wrong', async () => {
  const { code, out } = await doctor('doctor --json', new Error('broken'))
  const names = [
    'node',
    'packages',
    'install-scripts',
    'renaming',
    'judging',
    'browser',
    'folder',
    'port',
    'file-watching',
  ]
  expect(code).toBe(1)
  expect(JSON.parse(out)).toEqual([
    ...names.map((check) => ({ check, ok: true, message: expect.stringMatching(/^[^\n]+$/) as string, fix: null })),
    {
      check: 'disk',
      ok: false,
      message: 'The check "disk" could not run: broken',
      fix: expect.stringContaining('npm ci'),
    },
  ])
})

test('each check has one line, and the exit code is 0 if all is well', async () => {
  const { code, out } = await doctor('doctor')
  expect(code).toBe(0)
  expect(out).toEqual(expect.stringMatching(/^(?:✓ .*\n){9}✓ 1,000 MB are free on the disk of \S+\n$/))
  expect(process.listenerCount('SIGINT')).toBe(1)
  expect(out).toContain('✓ A lab file was judged in its sandbox.\n')
})

test.each<[line: string, error: unknown, last: RegExp]>([
  [
    'doctor --plain',
    new CouldNotRun('Gone.\nMore.', 'Do this.'),
    /\nwell: .*\nwrong: .* could not run: Gone\. Do this\.\n$/,
  ],
  ['doctor', 'EROFS: read-only file system, statfs', /\n✗ Nothing can be written here.* Copy Peerlab.*\n$/],
])('"%s" says in one line what is wrong and how to fix it', async (line, error, last) => {
  expect(await doctor(line, error)).toMatchObject({ code: 1, out: expect.stringMatching(last) })
})

test('a browser that somebody named has to exist', async () => {
  vi.stubEnv('PEERLAB_BROWSER', join(newFolder(), 'gone'))
  expect(await checkBrowser()).toMatchObject({
    message: expect.stringContaining('no such file'),
    fix: expect.any(String),
  })
  vi.stubEnv('PEERLAB_BROWSER', '')
  expect(await checkBrowser(async () => 'found')).toEqual({
    check: 'browser',
    message: expect.stringContaining(' found.'),
  })
})

test('a save that is not noticed is waited for five seconds', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const stop = vi.fn()
  const finding = checkWatching(newFolder(), () => stop)
  expect([4900, 100].map((millis) => (vi.advanceTimersByTime(millis), stop.mock.calls.length))).toEqual([0, 1])
  expect((await finding).message).toContain('within 5 seconds')
})

test('the folder that is renamed has new files, and no listener stays behind', async () => {
  const listeners = process.listenerCount('exit')
  let names: readonly string[] = []
  await checkRenaming(newFolder(), (from) => void (names = readdirSync(from)))
  expect(names).toHaveLength(20)
  expect(process.listenerCount('exit')).toEqual(listeners)
})

test('a folder with special signs is only refused if slides must be built there', () => {
  expect(checkFolder('/a#b/[c]#').message).toContain('contains # [ ], and')
  expect(checkFolder('/a#b', true).fix).toBeUndefined()
  expect(() => requireFolder('/a#b')).toThrow('stay white')
})

test('only the first line of what esbuild says is told', async () => {
  expect((await checkEsbuild(() => Promise.reject(new Error('\nfirst\nsecond')))).message).toMatch(/: first$/)
})
