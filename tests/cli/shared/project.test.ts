/**
 * Tests the CLI's small utilities: formatting, suggestions, renaming, npm, and the files around an installed package.
 */
import { buildSync } from 'esbuild'
import childProcess from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test, vi } from 'vitest'
import { excerpt, formatCount, formatMillis, formatPercent } from '../../../cli/shared/format.ts'
import type * as Keep from '../../../cli/shared/temp-module.ts'
import { linkEngine } from '../../../cli/setup/link-engine.ts'
import { linkUiTypes } from '../../../cli/setup/link-ui.ts'
import type * as Roots from '../../../cli/shared/module-roots.ts'
import { Output, type Stream } from '../../../cli/shared/output.ts'
import type * as Project from '../../../cli/shared/project.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { replacePath } from '../../../shared/replace-path.ts'
import { runNpm } from '../../../cli/shared/run-npm.ts'
import { closest, closestNumbered } from '../../../cli/shared/suggest.ts'
import { explainSystemError } from '../../../cli/shared/system-failure.ts'
import { filesOf, writeFiles } from '../support/class.ts'
import { replace, restoreAfterEach } from '../support/fakes.ts'
import { terminal } from '../support/terminal.ts'
import { beginWithLabs, inWorkspace, workspace } from '../support/workspace.ts'

restoreAfterEach()
beginWithLabs()

test('formatters switch to the next unit or to the plural form exactly at the threshold value', () => {
  expect(formatMillis(9999)).toBe('9,999 ms')
  expect(formatMillis(10_000)).toBe('10 s')
  expect(formatPercent(0.001)).toBe('0.1%')
  expect(formatPercent(1.5)).toBe('150%')
  expect(formatCount(1, 'seeds')).toBe('1 seed')
  expect(formatCount(1, 'ms')).toBe('1 ms')
  expect(formatCount(3, '')).toBe('3')
  expect([0, 5].map((around) => excerpt('0123456789', around, 6))).toEqual(['012345…', '…345678…'])
})

test.each<[word: string, candidates: readonly string[], found: string | undefined]>([
  ['sce', ['scenarios'], 'scenarios'],
  ['sc', ['scenarios'], undefined],
  ['ios', ['scenarios'], undefined],
  ['maxevents', ['MaxEvents'], 'MaxEvents'],
  ['xxxnarios', ['scenarios'], 'scenarios'],
  ['xxxxarios', ['scenarios'], undefined],
  ['cat', ['cut', 'car'], 'cut'],
  ['cat', ['cube', 'cute', 'car'], 'car'],
  ['a', ['abc'], 'abc'],
])('the closest match for "%s" among %j is %s', (word, candidates, found) =>
  expect(closest(word, candidates)).toBe(found),
)

test('a misspelled name matches an ID with or without its numeric prefix', () => {
  expect(
    ['06a-multadr', 'multadr', 'other'].map((word) => closestNumbered(word, ['03-gossip', '06a-multiaddr'])),
  ).toEqual(['06a-multiaddr', '06a-multiaddr', undefined])
})

test('each text style has its own ANSI escape code, and live updates are disabled when TERM=dumb', () => {
  const { out } = terminal({ isTTY: true, hasColor: true, columns: 0 })
  const painted = [out.bold, out.dim, out.red, out.green, out.yellow, out.cyan].map((paint) => paint('x'))
  expect(new Set(painted.filter((text) => text.includes('mx'))).size).toBe(6)
  expect(out.hasColor).toBe(true)
  expect(out.columns).toBe(80)
  vi.stubEnv('TERM', 'dumb')
  expect(new Output({ isTTY: true } as Stream, false)).toMatchObject({ isTerminal: true, isLive: false })
})

test.each([
  ['file', 'EBUSY', 1000],
  ['.', 'EPERM', 10_000],
  ['gone', 'EACCES', 1000],
  ['file', 'ENOENT', 0],
])('renaming "%s" retries on %s for %i ms', (name, code, millis) => {
  writeFiles(workspace, { file: '' })
  let waited = 0
  vi.spyOn(Atomics, 'wait').mockImplementation((_array, _at, _value, time) => ((waited += time!), 'timed-out'))
  const failingRename = (): never => {
    throw Object.assign(new Error('refused'), { code })
  }
  expect(() => replacePath(join(workspace, name), 'to', failingRename)).toThrow('refused')
  expect(waited).toBe(millis)
})

test('a known OS error is recognized even if an unknown error precedes it', () => {
  expect(explainSystemError("ENOENT: no such file, open 'a'\nEDQUOT: quota exceeded")).toMatchObject({
    reason: 'the disk is full',
    message: expect.stringMatching(/is full\.$/),
  })
})

test.each([
  ['linux', ['npm', ['a b']]],
  ['win32', ['npm "a b"']],
] as const)(
  "on %s, npm is called with the arguments %j and without the parent process's npm_config_local_prefix",
  (platform, args) => {
    const execFileSync = vi.fn((..._args: unknown[]) => 'output')
    replace(childProcess, { execFileSync, execSync: execFileSync })
    vi.spyOn(process, 'platform', 'get').mockReturnValue(platform)
    vi.stubEnv('npm_config_local_prefix', 'elsewhere')
    expect(runNpm('folder', 'a b')).toBe('output')
    expect(execFileSync.mock.lastCall).toMatchObject([...args, { cwd: 'folder', stdio: ['ignore', 'pipe', 'inherit'] }])
    expect(execFileSync.mock.lastCall!.at(-1).env).not.toHaveProperty('npm_config_local_prefix')
  },
)

test('an installed package declares the types of each entry point of @peerlab/ui', () => {
  writeFiles(workspace, {
    'node_modules/peerlab/ui/public/charts.ts': '',
    'node_modules/peerlab/ui/public/player.ts': '',
  })
  linkUiTypes(join(workspace, 'node_modules', 'peerlab'))
  expect(filesOf(join(workspace, 'node_modules', '@peerlab', 'ui'))).toEqual({
    'charts.d.ts': "export * from '../../peerlab/ui/public/charts.js'\n",
    'player.d.ts': "export * from '../../peerlab/ui/public/player.js'\n",
  })
})

test('the @peerlab/engine shim has code and types for each entry point, and is created only inside node_modules', () => {
  const engine = JSON.stringify({ version: '1.2.3', exports: { '.': './index.ts', './lab': './a.ts/lab.ts' } })
  writeFiles(workspace, {
    'node_modules/peerlab/engine/package.json': engine,
    'node_modules/@peerlab/engine/half': '',
    'clone/engine/package.json': engine,
  })
  for (const root of ['node_modules/peerlab', 'clone']) linkEngine(join(workspace, root))
  const linked = join(workspace, 'node_modules', '@peerlab', 'engine')
  const { 'package.json': text, ...files } = filesOf(linked)
  expect(JSON.parse(text!)).toMatchObject({
    name: '@peerlab/engine',
    version: '1.2.3',
    exports: { '.': { default: './index.js' }, './lab': { types: './lab.d.ts' } },
  })
  expect(files).toMatchObject({
    'index.js': "export * from '../../peerlab/stage/dist/engine/index.js'\n",
    'lab.d.ts': "export * from '../../peerlab/engine/a.ts/lab.js'\n",
  })
  expect(existsSync(join(workspace, '@peerlab'))).toBe(false)
  writeFiles(linked, { 'index.js': 'as it was' })
  linkEngine(join(workspace, 'node_modules', 'peerlab'))
  expect(filesOf(linked)['index.js']).toBe('as it was')
})

let loads = 0

test("moduleRoots() returns Peerlab's directory, direct dependencies that have the module keyword, and the workspace", async () => {
  const keywords = (value: unknown): string => JSON.stringify({ keywords: value })
  writeFiles(workspace, {
    'package.json': JSON.stringify({
      dependencies: { a: '1', other: '1', text: '1', broken: '1', gone: '1', fs: '1' },
      devDependencies: { b: '1' },
    }),
    ...Object.fromEntries(
      ['a', 'b', 'unnamed'].map((name) => [`node_modules/${name}/package.json`, keywords(['peerlab-module'])]),
    ),
    'node_modules/other/package.json': keywords(['other']),
    'node_modules/text/package.json': keywords('peerlab-module'),
    'node_modules/broken/package.json': '{',
  })
  // The result is cached, so we load a fresh copy of the module.
  const { moduleRoots } = await inWorkspace<typeof Roots>(`shared/module-roots.ts?${loads++}`)
  expect(moduleRoots()).toEqual([
    projectRoot,
    ...['a', 'b'].map((name) => join(workspace, 'node_modules', name)),
    workspace,
  ])
})

test('an installed Peerlab uses the nearest directory with labs as its workspace, or else the current directory', async () => {
  // Node doesn't strip types inside node_modules.
  const entryPoints = [join(projectRoot, 'cli', 'shared', 'project.ts')]
  const { outputFiles } = buildSync({ entryPoints, bundle: true, format: 'esm', platform: 'node', write: false })
  const installed = 'node_modules/peerlab/cli/project.mjs'
  writeFiles(workspace, {
    [installed]: outputFiles[0]!.text,
    'a/yarn.lock': '',
    'a/labs/one/manifest.json': '',
    'a/labs/notes': '',
    'a/b/labs/two/notes': '',
    'a/b/c/labs': '',
    'other/notes': '',
  })
  vi.stubEnv('PEERLAB_WORKSPACE', undefined)
  const calledIn = async (folder: string): Promise<typeof Project> => {
    process.chdir(join(workspace, folder))
    return (await import(`${pathToFileURL(join(workspace, installed)).href}?${loads++}`)) as typeof Project
  }
  expect(await calledIn('a/b/c')).toMatchObject({
    isInstalled: true,
    workspaceRoot: join(workspace, 'a'),
    reinstallHint: 'Reinstall the Peerlab package: yarn add <file or URL>',
  })
  expect((await calledIn('other')).workspaceRoot).toBe(join(workspace, 'other'))
})

test('temporary modules are kept until the process exits', async () => {
  const once = vi.spyOn(process, 'once').mockReturnValue(process)
  const { writeTempModule } = await inWorkspace<typeof Keep>(`shared/temp-module.ts?${loads++}`)
  const files = ['a', 'b'].map((code) => new URL(writeTempModule(code)))
  expect(files.map((file) => readFileSync(file, 'utf8'))).toEqual(['a', 'b'])
  expect(once.mock.calls).toEqual([['exit', expect.any(Function)]])
  ;(once.mock.lastCall![1] as () => void)()
  expect(files.filter(existsSync)).toEqual([])
})
