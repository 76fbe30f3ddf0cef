/** Tests how autograder packages are generated and written. write-package.sampled.test.ts checks their real contents. */
import { unzipSync } from 'fflate'
import fs, { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { classroom50Files } from '../../../../cli/class/platforms/classroom50.ts'
import {
  exportClassroom50,
  exportGradescope,
  exportPrairielearn,
} from '../../../../cli/class/platforms/export-grader.ts'
import { graderPackage } from '../../../../cli/class/platforms/grader-lock.ts'
import { gradescopeFiles } from '../../../../cli/class/platforms/gradescope.ts'
import { graderFiles, textFile, type PackageFiles } from '../../../../cli/class/platforms/package-files.ts'
import { prairielearnFiles } from '../../../../cli/class/platforms/prairielearn.ts'
import { OutputFolder } from '../../../../cli/class/platforms/write-package.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { blobId } from '../../../../cli/grading/lab/starter.ts'
import { runCommandLine } from '../../../../cli/main.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { filesOf, gossip } from '../../support/class.ts'
import { cliErrorOf, replace, restoreAfterEach } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

restoreAfterEach()
beforeEach(() => process.chdir(createTempDir()))

const real = { readdirSync, readFileSync }

/** Stubs `cli/` and `engine/` to contain only these entries, because packing their hundreds of files is slow. */
function smallProject(...names: readonly string[]): void {
  const directories = ['cli', 'engine'].map((name) => join(projectRoot, name))
  const entries = names.map((name) => ({ name, isDirectory: () => false, isFile: () => name !== 'pipe' }))
  replace(fs, {
    readdirSync: (path: string, options: never) =>
      directories.includes(path) ? [...entries] : real.readdirSync(path, options),
    readFileSync: (path: string, options: never) =>
      names.some((name) => path === join(directories[0]!, name) || path === join(directories[1]!, name))
        ? Buffer.of()
        : real.readFileSync(path, options),
  })
}

const textOf = (files: PackageFiles, path: string): string => new TextDecoder().decode(files.get(path)!.data)
const key = Uint8Array.of(1)

test('excludes dotfiles, tests, logs, and build output from a grader, and sorts its files', () => {
  smallProject(
    'z.ts',
    '.env',
    'dist',
    'a.test.ts',
    'a.log',
    'a.tsbuildinfo',
    'coverage',
    'pipe',
    'distance.ts',
    'a.log.ts',
    'my-dist',
  )
  expect([...graderFiles(gossip, 'x').keys()].filter((path) => path.startsWith('x/cli/'))).toEqual(
    ['a.log.ts', 'distance.ts', 'my-dist', 'z.ts'].map((name) => `x/cli/${name}`),
  )
})

test('an exported grader has the starter of each file, including one that students need not submit', () => {
  smallProject()
  const lab = findManifest('16g-on-call')
  const files = graderFiles(lab, 'x')
  const exported = lab.files.map((file) => [file, blobId(textOf(files, `x/labs/16g-on-call/${file}`))])
  expect(Object.fromEntries(exported)).toEqual(lab.starter)
})

test('an autograder that students can read has no answers for Rust and Go', () => {
  smallProject()
  const hints = textOf(classroom50Files(gossip), 'autograders/03-gossip/peerlab/sdk/starters/03-gossip/text.yaml')
  expect(hints.match(/^phrases:|\/answer:/gm)).toEqual(['phrases:'])
})

test('in an exported grader, only the scripts are marked as executable', () => {
  smallProject()
  const packages = [gradescopeFiles(gossip, key), prairielearnFiles(gossip, key, 'a'), classroom50Files(gossip)]
  expect(
    packages.map((files) => [...files].flatMap(([path, { isExecutable }]) => (isExecutable ? [path] : []))),
  ).toEqual([['setup.sh', 'run_autograder'], ['image/grade.sh'], []])
  expect(JSON.parse(textOf(packages[2]!, 'runtime.json'))).toEqual({ 'runs-on': 'ubuntu-latest', node: '26' })
  expect(textOf(packages[2]!, 'autograders/03-gossip/autograder.py')).toContain('LAB = "03-gossip"')
})

test('the Gradescope package has no grading key unless one is given', () => {
  smallProject()
  const files = gradescopeFiles(gossip, undefined)
  expect(files.has('key')).toBe(false)
  expect(textOf(files, 'run_autograder')).toMatch(/grade 03-gossip [^]*--format gradescope\n$/)
})

test('a PrairieLearn question disables networking, has a stable UUID, and shows an editor and every task', () => {
  smallProject()
  const files = prairielearnFiles(gossip, undefined, 'my/image')
  expect(JSON.parse(textOf(files, 'question/info.json'))).toMatchObject({
    // PrairieLearn stores grades under this UUID, so it must never change.
    ...{ uuid: '2d6882c7-89cd-4342-a9c2-974f1f56e2c4', title: gossip.title, tags: ['peerlab'], singleVariant: true },
    externalGradingOptions: {
      image: 'my/image',
      entrypoint: ['/opt/peerlab/grade.sh', gossip.id],
      enableNetworking: false,
    },
  })
  const page = textOf(files, 'question/question.html')
  expect(page.match(/\d+(?= points\)<\/li>)/g)!.map(Number)).toEqual(gossip.tasks.map(({ points }) => points))
  expect(page).toEqual(expect.stringContaining('<pl-file-editor file-name="gossip.ts"'))
  expect(textOf(files, 'image/Dockerfile')).toEqual(expect.stringContaining('--tag my/image'))
})

test('a PrairieLearn question has an editor for each language that it accepts, or says that it only accepts TypeScript', () => {
  smallProject()
  const withGo = prairielearnFiles({ ...gossip, compilers: ['go'] }, undefined, 'a')
  expect(textOf(withGo, 'question/question.html').match(/(?<=editor file-name=")[^"]+/g)).toEqual([
    'gossip.ts',
    'gossip.go',
  ])
  expect(textOf(withGo, 'question/initial/gossip.go')).toMatch(/^package main/m)
  expect(textOf(withGo, 'image/Dockerfile')).toContain('RUN sh toolchains.sh install go\n')
  expect(textOf(prairielearnFiles(gossip, undefined, 'a'), 'question/question.html')).toContain(
    'only accepts TypeScript',
  )
})

describe('peerlab export', () => {
  test.each([
    ['03-gossip', 'rust,zig', 'Unknown language "zig"'],
    ['07-nat', 'go', "isn't available in Go"],
  ])('rejects exporting %s with --lang %s', async (lab, lang, problem) => {
    expect(await cliErrorOf(() => exportGradescope(terminal(), { lab, lang, out: undefined }))).toContain(problem)
  })

  test.each([
    [
      'gradescope gossip --key key',
      'gradescope-03-gossip.zip',
      'key',
      /\nIn Gradescope, upload it.*\nGive .* 100 points,/,
    ],
    ['classroom50 gossip', 'classroom50-03-gossip', 'runtime.json', /\nCopy autograders\/03-gossip to.*\nUse template/],
    [
      'prairielearn gossip --key key',
      'prairielearn-03-gossip',
      'question/tests/key',
      /--tag peerlab-grader-03-gossip:latest .*\nCopy/,
    ],
    [
      'classroom50 gossip --out c --lang go',
      'c',
      'autograders/03-gossip/peerlab/toolchains.sh',
      /\nRust submissions won't/,
    ],
    ['prairielearn gossip --out q --image a/b:1', 'q', 'image/Dockerfile', /--tag a\/b:1 /],
  ])('"export %s" writes %s containing %s, and prints the next steps', async (args, name, file, expected) => {
    smallProject()
    writeFileSync('key', 'a'.repeat(64))
    const context = terminal()
    await runCommandLine(['export', ...args.split(' ')], context)
    const paths = Object.keys(
      name.endsWith('.zip') ? unzipSync(readFileSync(name)) : filesOf(join(process.cwd(), name)),
    )
    expect(paths).toEqual(expect.arrayContaining([file]))
    expect(context.captured.out).toEqual(expect.stringMatching(expected))
    expect(context.captured.out).toContain(`${name} (${paths.length} files)\n`)
  })

  test('validates the output path and the image name before it writes anything', async () => {
    mkdirSync('empty')
    writeFileSync('file', '')
    const request = { lab: 'gossip', out: 'file' }
    for (const write of [exportClassroom50, exportPrairielearn])
      expect(await cliErrorOf(() => write(terminal(), request))).toMatch(/^2 .*file already exists/)
    expect(await cliErrorOf(() => exportGradescope(terminal(), { ...request, out: 'empty' }))).toMatch(
      /^2 --out must be a file[^]*autograder\.zip/,
    )
    for (const image of ['-a', 'a b', 'a;'])
      expect(await cliErrorOf(() => exportPrairielearn(terminal(), { ...request, out: 'empty', image }))).toMatch(
        /^2 Invalid Docker image name/,
      )
  })
})

test('OutputFolder replaces an empty directory, and makes the result and its scripts accessible to other users', () => {
  mkdirSync('out')
  const folder = new OutputFolder('out')
  folder.check()
  folder.write(
    new Map([
      ['a/b/run', textFile('', true)],
      ['text', textFile('')],
    ]),
  )
  expect(readdirSync('.')).toEqual(['out'])
  if (process.platform !== 'win32')
    expect(['', 'a/b/run', 'text'].map((path) => statSync(join('out', path)).mode & 0o101)).toEqual([0o101, 0o101, 0])
})

test('OutputFolder leaves nothing behind if a write fails', () => {
  const files = new Map(['a', 'a/b'].map((path) => [path, textFile('')]))
  expect(() => new OutputFolder('out').write(files)).toThrow("Couldn't write")
  expect(readdirSync('.')).toEqual([])
})

test.each([
  ["ENOSPC: no space left on device, mkdtemp 'a'", 'the disk is full'],
  ["EIO: i/o error, mkdtemp 'a'", 'EIO: i/o error'],
])("OutputFolder.check() explains why the output directory can't be created: %s", async (message, expected) => {
  replace(fs, {
    mkdtempSync: () => {
      throw new Error(message)
    },
  })
  expect(await cliErrorOf(() => new OutputFolder('out').check())).toContain(`out: ${expected}.\n`)
})

describe("an exported grader's lock file", () => {
  function packagesOf(packages: object): readonly string[] {
    replace(fs, { readFileSync: () => JSON.stringify({ name: 'p', lockfileVersion: 3, packages }) })
    const { 'package.json': head, 'package-lock.json': lock } = graderPackage()
    expect(head).toMatchObject({ name: 'p', private: true })
    expect(lock).toMatchObject({
      requires: true,
      lockfileVersion: 3,
      packages: { '': { workspaces: ['engine', 'cli'] } },
    })
    return Object.keys((lock as { readonly packages: object }).packages)
  }

  test('an exported lock file contains exactly the packages that Node would resolve from the CLI and the engine', () => {
    const needed = {
      engine: {},
      cli: { dependencies: { a: '1', linked: '1' }, optionalDependencies: { gone: '1' } },
      'cli/node_modules/a': { dependencies: { b: '1' }, peerDependencies: { c: '1' } },
      'cli/node_modules/b': { dependencies: { a: '1' } },
      'node_modules/c': {},
      'node_modules/linked': { link: true, resolved: 'far' },
      far: {},
      'node_modules/@peerlab/cli': { link: true, resolved: 'cli' },
    }
    const others = { 'node_modules/a': {}, 'node_modules/b': { resolved: 'b.tgz' }, slides: {} }
    expect(packagesOf({ ...needed, ...others })).toEqual(['', ...Object.keys(needed)])
  })

  test("a lock file can't be exported if a required dependency is missing", () => {
    expect(() => packagesOf({ engine: { dependencies: { a: '1' } }, cli: {} })).toThrow(
      'engine depends on a, which is missing',
    )
  })
})

test.each([1, 2])('an autograder that is exported with revision %i grades that revision', async (revision) => {
  smallProject()
  const args = ['export', 'gradescope', '17-full-node', '--out', 'a.zip', '--revision', `17-full-node=${revision}`]
  await runCommandLine(args, terminal())
  const manifest = unzipSync(readFileSync('a.zip'))['peerlab/labs/17-full-node/manifest.json']
  expect(JSON.parse(new TextDecoder().decode(manifest))).toHaveProperty('revision', revision)
})

describe('the notice that an autograder has no hidden tests', () => {
  const notice = 'This autograder has only the public tests, which students can see.'

  async function noticesOf(platform: string, ...options: readonly string[]): Promise<string[]> {
    smallProject()
    const context = terminal()
    expect(await runCommandLine(['export', platform, 'gossip', ...options], context)).toBe(0)
    return context.captured.out.split('\n').filter((line) => line.startsWith(notice))
  }

  test.each([
    ['gradescope', 'To include hidden tests, export again with --key <file>.'],
    ['prairielearn', 'To include hidden tests, export again with --key <file>.'],
    ['classroom50', 'To run hidden tests yourself, use: npx peerlab grade --key <file>'],
  ])('follows an export for %s without a key', async (platform, advice) => {
    expect(await noticesOf(platform)).toEqual([`${notice} ${advice}`])
  })

  test.each(['gradescope', 'prairielearn'])("doesn't follow an export for %s with a key", async (platform) => {
    writeFileSync('class.key', '0123456789abcdef'.repeat(4))
    expect(await noticesOf(platform, '--key', 'class.key')).toEqual([])
  })
})

describe.each([
  ['gradescope', 'out'],
  ['prairielearn', 'out/question/tests/key'],
])('an export for %s with a key', (platform, secret) => {
  function exportTo(out: string): Promise<number> {
    smallProject()
    writeFileSync('class.key', '0123456789abcdef'.repeat(4))
    return runCommandLine(['export', platform, 'gossip', '--key', 'class.key', '--out', out], terminal())
  }

  test.skipIf(process.platform === 'win32')('lets only its owner read the key', async () => {
    await exportTo('out')
    expect(statSync(secret).mode & 0o777).toBe(0o600)
  })

  test.each(['repo/labs', 'link'])('writes nothing to %s, which is in a student repository', async (dir) => {
    mkdirSync('repo/labs', { recursive: true })
    writeFileSync('repo/.peerlab-class.json', '{}')
    fs.symlinkSync(join(process.cwd(), 'repo/labs'), 'link', 'junction')
    expect([await exportTo(`${dir}/out`), readdirSync('repo/labs')]).toEqual([2, []])
  })
})
