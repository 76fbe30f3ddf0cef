/** Tests what the autograder packages must and must not contain. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { build, type BuildFailure } from 'esbuild'
import { beforeEach, describe, expect, it } from 'vitest'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { classroom50Files } from '../../../../cli/class/platforms/classroom50.ts'
import { graderPackage } from '../../../../cli/class/platforms/grader-lock.ts'
import { gradescopeFiles } from '../../../../cli/class/platforms/gradescope.ts'
import { textFile, type PackageFiles } from '../../../../cli/class/platforms/package-files.ts'
import { prairielearnFiles } from '../../../../cli/class/platforms/prairielearn.ts'
import { OutputFolder, createZip } from '../../../../cli/class/platforms/write-package.ts'
import { foldersOf, labsFolder } from '../../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { blobId } from '../../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { call, peerlab } from '../../support/peerlab.ts'
import { modesIn } from './platforms.ts'
import { releaseTest, isRelease } from '../../../support/sample.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const lab = findManifest('03-gossip')
const key = new TextEncoder().encode('0123456789abcdef0123456789abcdef')

const packages: readonly (readonly [string, PackageFiles])[] = [
  ['Gradescope', gradescopeFiles(lab, key)],
  ['Classroom 50', classroom50Files(lab)],
  ['PrairieLearn', prairielearnFiles(lab, key, 'example/peerlab:1')],
]

function textOf(files: PackageFiles, path: string): string {
  return new TextDecoder().decode(files.get(path)!.data)
}

const pathsContaining = (files: PackageFiles, data: Uint8Array): string[] =>
  [...files].filter(([, file]) => Buffer.from(file.data).includes(Buffer.from(data))).map(([path]) => path)

let folder = ''
beforeEach(() => {
  folder = createTempDir()
})

describe.each(packages)('the package for %s', (platform, files) => {
  it('contains no slides, solutions, known-wrong solutions, tests, other labs, or installed packages', () => {
    const unwanted =
      /peerlab\/(?:solutions|slides)\/|peerlab\/labs\/(?!03-gossip\/)|mistakes|\.test\.ts$|node_modules|\/\./
    expect([...files.keys()].filter((path) => unwanted.test(path))).toEqual([])
    const solution = readFileSync(join(foldersOf(lab.id).solution, 'gossip.ts'))
    expect(pathsContaining(files, solution)).toEqual([])
  })

  it("contains the grader, its lock file, and the lab's manifest", () => {
    const paths = [...files.keys()]
    for (const file of ['cli/bin/peerlab.js', 'engine/lab.ts', 'package-lock.json', 'labs/03-gossip/manifest.json']) {
      expect(paths.filter((path) => path.endsWith(`peerlab/${file}`))).toHaveLength(1)
    }
  })

  // The packages share their copy of the grader.
  it.runIf(isRelease || platform === 'Gradescope')('contains every file that the grader imports', async () => {
    const directory = createTempDir()
    new OutputFolder(join(directory, 'out')).write(files)
    const root = join(directory, 'out', dirname([...files.keys()].find((path) => path.endsWith('/cli/main.ts'))!), '..')
    const entries = [
      'cli/commands/grade.ts',
      ...readdirSync(join(root, 'cli/grading')).map((name) => `cli/grading/${name}`),
    ]
    const { errors } = await build({
      absWorkingDir: root,
      entryPoints: entries.filter((path) => path.endsWith('.ts')),
      bundle: true,
      outdir: directory,
      write: false,
      format: 'esm',
      packages: 'external',
      platform: 'node',
      logLevel: 'silent',
    }).catch((error: BuildFailure) => error)
    expect(errors.map(({ text }) => text)).toEqual([])
  })
})

describe('the key for hidden tests', () => {
  it('the key for hidden tests appears only in a location that students cannot read', () => {
    const [gradescope, classroom50, prairielearn] = packages.map(([, files]) => files)
    expect(pathsContaining(gradescope, key)).toEqual(['key'])
    expect(pathsContaining(prairielearn, key)).toEqual(['question/tests/key'])
    expect(pathsContaining(classroom50, key)).toEqual([])
  })

  it('the key for hidden tests is passed to the grader only if a key was exported', () => {
    const passesKey = (files: PackageFiles, path: string): boolean => textOf(files, path).includes('--key')
    for (const given of [key, undefined]) {
      expect(passesKey(gradescopeFiles(lab, given), 'run_autograder')).toBe(given !== undefined)
      expect(passesKey(prairielearnFiles(lab, given, 'a'), 'question/info.json')).toBe(given !== undefined)
    }
  })

  it('a key for hidden tests is rejected for Classroom 50, and no files are written', async () => {
    const file = join(folder, 'key')
    writeFileSync(file, key)
    const args = ['export', 'classroom50', '03-gossip', '--out', join(folder, 'c50'), '--key', file]
    const { code, stderr } = await call(args)
    expect(code).toBe(2)
    expect(stderr).toContain('students can read all of its autograder files')
    expect(existsSync(join(folder, 'c50'))).toBe(false)
  })
})

describe('the code exported for students', () => {
  const workspace = (): string => join(folder, 'workspace')
  beforeEach(() => {
    mkdirSync(workspace())
    copyDirectory(labsFolder, join(workspace(), 'labs'))
    // Simulate an instructor who has solved the lab in their workspace.
    cpSync(join(foldersOf(lab.id).solution, 'gossip.ts'), join(workspace(), 'labs', lab.id, 'gossip.ts'))
  })

  it.each([
    ['classroom50', 'template', ['README.md', 'gossip.ts'], 'template/gossip.ts'],
    ['prairielearn', 'question/initial', ['gossip.ts'], 'question/initial/gossip.ts'],
  ])(
    'the code exported for students is the starter for %s, even if the instructor has solved the lab',
    async (platform, directory, names, file) => {
      const out = join(folder, platform)
      const { code, stderr } = await peerlab(['export', platform, 'gossip', '--out', out], {
        env: { PEERLAB_WORKSPACE: workspace() },
      })
      expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
      expect(readdirSync(join(out, directory)).sort()).toEqual(names)
      expect(blobId(readFileSync(join(out, file), 'utf8'))).toBe(lab.starter['gossip.ts'])
    },
  )
})

describe("an exported grader's lock file", () => {
  const { 'package.json': manifest, 'package-lock.json': lock } = graderPackage() as {
    'package.json': object
    'package-lock.json': { packages: { [location: string]: { version?: string; integrity?: string } } }
  }
  const project = JSON.parse(readFileSync(join(projectRoot, 'package-lock.json'), 'utf8')) as typeof lock

  it("an exported lock file has the project's versions and checksums, without packages that only the slides or tests need", () => {
    const locations = Object.keys(lock.packages).filter((location) => location !== '')
    for (const location of locations) expect(lock.packages[location]).toEqual(project.packages[location])
    expect(locations).toContain('node_modules/esbuild')
    expect(locations.filter((location) => /slidev|\/vue$|vitest|eslint|playwright|^slides/.test(location))).toEqual([])
  })

  it('npm ci accepts the exported lock file, but fails if a package is removed from that file', () => {
    const directory = join(folder, 'lock')
    for (const name of ['engine', 'cli'])
      cpSync(join(projectRoot, name, 'package.json'), join(directory, name, 'package.json'))
    const attempt = (): string => {
      writeFileSync(join(directory, 'package.json'), JSON.stringify(manifest))
      writeFileSync(join(directory, 'package-lock.json'), JSON.stringify(lock))
      // Without --loglevel, npm prints nothing if the tests were started with `npm --silent`.
      const args = ['ci', '--dry-run', '--offline', '--ignore-scripts', '--no-audit', '--loglevel=notice']
      return execFileSync('npm', args, {
        cwd: directory,
        encoding: 'utf8',
        stdio: 'pipe',
        shell: process.platform === 'win32',
      })
    }
    expect(attempt()).toMatch(/added \d+ packages/)
    Reflect.deleteProperty(lock.packages, 'node_modules/commander')
    expect(attempt).toThrow(/commander/)
  })
})

describe('writing a package', () => {
  it('puts executable scripts at the root of the Gradescope ZIP file', () => {
    const topLevel = [...packages[0]![1]].filter(([path]) => path.split('/').length <= 2)
    const modes = modesIn(createZip(new Map(topLevel)))
    expect(modes.get('setup.sh')).toBe(0o755)
    expect(modes.get('run_autograder')).toBe(0o755)
    expect(modes.get('peerlab/package.json')).toBe(0o644)
  })

  releaseTest("the package stays under the 10 MB download limit of Classroom 50's runner", () => {
    expect(createZip(packages[1]![1]).length).toBeLessThan(10 * 2 ** 20)
  })

  it('every export produces identical files with a fixed timestamp', () => {
    const before = packages[0]![1]
    const now = gradescopeFiles(lab, key)
    expect([...now.keys()]).toEqual([...before.keys()])
    expect([...now].filter(([path, { data }]) => Buffer.compare(data, before.get(path)!.data) !== 0)).toEqual([])
    // The timestamp starts at byte 10 of the local header, and must always be January 1, 1980.
    expect([...createZip(new Map([['a', textFile('')]])).subarray(10, 14)]).toEqual([0, 0, 33, 0])
  })

  it.each(['gradescope', 'classroom50', 'prairielearn'])(
    'export %s never overwrites a non-empty directory',
    async (name) => {
      const directory = join(folder, `full ${name}`)
      mkdirSync(directory)
      writeFileSync(join(directory, 'mine'), '')
      const { code, stderr } = await call(['export', name, '03-gossip', '--out', directory])
      expect(code).toBe(2)
      expect(stderr).toMatch(/^Error: .+\n.*--out.*\n$/)
      expect(readdirSync(directory)).toEqual(['mine'])
    },
  )

  it('rejects an ungraded or unknown lab', async () => {
    for (const [args, expected] of [
      [['gradescope', '00-hello'], /isn't a graded lab/],
      [['gradescope', '03-gosip'], /Did you mean "03-gossip"/],
    ] as const) {
      const { code, stderr } = await call(['export', ...args], { cwd: folder })
      expect(code).toBe(2)
      expect(stderr).toMatch(expected)
    }
  })
})
