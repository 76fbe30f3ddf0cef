/** Makes a prerelease in a copy of the clone, and publishes it to a registry on loopback, after a release. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, cpSync, existsSync, globSync, mkdirSync, readFileSync } from 'node:fs'
import type { Server } from 'node:http'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { projectRoot } from '../../../../cli/shared/project.ts'
import project from '../../../../package.json' with { type: 'json' }
import { writeFiles } from '../../../cli/support/class.ts'
import { readSource } from '../../../support/read-source.ts'
import { env, isPackable, run, scratchSpace } from '../packages.ts'
import { shellFor, startVerdaccio, type Shell } from './registry.ts'

const [major, minor] = project.version.split('.').map(Number)
const release = `${major}.${minor + 1}.0`
const version = `${major}.${minor + 1}.1-rc.1`
const packages = ['peerlab', '@peerlab/engine', 'slidev-addon-peerlab', 'slidev-theme-peerlab']

/** The job that publishes may not run code from the repository, so its script is in the workflow. */
const publishScript: string = parse(readSource('.github/workflows/release.yml')).jobs.npm.steps.at(-1).run

const runnerEnv = {
  ...env,
  CI: 'true',
  NO_COLOR: '1',
  GITHUB_SERVER_URL: 'https://git.example',
  GITHUB_REPOSITORY: 'ada/course',
  PEERLAB_TEST_CHILD_SERVERS: undefined,
}

// The workflow packs and publishes on Linux.
describe.runIf(isPackable && process.platform === 'linux')('a release', () => {
  const { emptyFolder } = scratchSpace()
  const copy = emptyFolder('clone')
  const dist = join(copy, 'dist')
  /** Holds a sweep and a class from before the version changed. */
  const work = emptyFolder('work')
  let registry: Server
  let shell: Shell

  const inCopy = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: copy, env: runnerEnv, encoding: 'utf8', maxBuffer: Infinity })
  const peerlab = (command: string): string =>
    run(work, process.execPath, join(copy, 'cli', 'bin', 'peerlab.js'), ...command.split(' '))

  function commit(message: string): void {
    inCopy('git', 'add', '--all')
    inCopy('git', '-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '--no-gpg-sign', '-qm', message)
  }

  /** Returns the gradebook, which has the time and the version of each grading. */
  function gradeClass(): string {
    peerlab('class grade submissions --labs 06a-multiaddr --out grades')
    return readFileSync(join(work, 'grades', 'gradebook.csv'), 'utf8')
  }

  beforeAll(async () => {
    const files = run(projectRoot, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0')
    const existing = files.filter((file) => file !== '' && existsSync(join(projectRoot, file)))
    execFileSync('cp', ['-a', '--parents', '-t', copy, 'node_modules', ...existing], { cwd: projectRoot })
    inCopy('git', 'init', '--quiet')
    commit('sources')
    peerlab('sweep hello --seeds 1..2 --out before.jsonl')
    cpSync(join(copy, 'solutions/06a-multiaddr/multiaddr.ts'), join(work, 'submissions/ada/multiaddr.ts'))
    gradeClass()
    inCopy('npm', 'run', 'release:version', '--', version)
    commit(`chore: release ${version}`)
    inCopy('npm', 'run', 'release:version', '--', '--check', `v${version}`)
    inCopy('npm', 'ci', '--dry-run', '--ignore-scripts') // Fails if the lock file and the manifests disagree.
    inCopy('.ci/pack')
    registry = await startVerdaccio(emptyFolder('registry'))
    await publishRelease()
    shell = await shellFor(registry, dist, `v${version}`)
    await shell(publishScript)
  })

  afterAll(() => registry?.close().closeAllConnections())

  /** Only the version tells a release from a prerelease, so its packages are just the prerelease's manifests. */
  async function publishRelease(): Promise<void> {
    const dir = emptyFolder('release')
    mkdirSync(join(dir, 'npm'))
    for (const file of globSync('npm/*.tgz', { cwd: dist })) {
      const manifest = JSON.parse(run(dist, 'tar', '-xzOf', file, 'package/package.json'))
      writeFiles(dir, { 'package/package.json': JSON.stringify({ ...manifest, version: release }) })
      run(dir, 'tar', '-czf', file, 'package/package.json')
    }
    const releaseShell = await shellFor(registry, dir, `v${release}`)
    await releaseShell(publishScript)
  }

  test('passes the quick tests', () => {
    expect(inCopy('npm', 'test')).toMatch(/Tests .*\d+ passed/)
  })

  test('publishes a release as latest and a prerelease as next, with the repository that provenance requires', async () => {
    for (const name of packages) {
      const published = JSON.parse(await shell(`npm view ${name}@${version} --json`))
      expect(published['dist-tags'], name).toEqual({ latest: release, next: version })
      expect(published.repository.url, name).toBe('git+https://git.example/ada/course.git')
    }
  })

  test('skips the published packages when the job runs again', async () => {
    const lines = (await shell(publishScript)).trim().split('\n')
    expect(lines.sort()).toEqual(packages.map((name) => `${name}@${version} is already published.`).sort())
  })

  /** Our registry has no third-party packages, so the tests install its tarballs, and not its package names. */
  const download = async (name: string): Promise<string> =>
    join(dist, (await shell(`npm pack --silent ${name}@next`)).trim())

  test('lets a new user pass a lab and open a slide', async () => {
    const output = inCopy(process.execPath, 'tests/e2e/package/first-run.ts', await download('peerlab'))
    expect(output).toContain('Loaded the slide')
  })

  test('publishes an engine that knows its version', async () => {
    const dir = emptyFolder('engine')
    run(dir, 'npm', 'install', '--prefix=.', await download('@peerlab/engine'))
    expect(run(dir, process.execPath, '-p', "require('@peerlab/engine').engineVersion")).toBe(`${version}\n`)
  })

  test("resumes and merges the previous version's sweep", () => {
    copyFileSync(join(work, 'before.jsonl'), join(work, 'after.jsonl'))
    expect(peerlab('sweep hello --seeds 1..5 --out after.jsonl')).toContain('(3 new)')
    const merged = JSON.parse(peerlab('sweep merge after.jsonl --json'))
    expect(merged).toMatchObject({ runs: 5, version: [project.version, version].sort().join(', ') })
  })

  test("keeps the previous version's grades without regrading", () => {
    const before = readFileSync(join(work, 'grades', 'gradebook.csv'), 'utf8')
    expect(before).toContain(`,${project.version},`)
    expect(gradeClass()).toBe(before)
  })
})
