/** Installs the published packages in each way that the manual describes, outside the project. */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { beforeAll, expect, inject, suite, test } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { serveInstallRequest } from '../../../stage/http/install-page.ts'
import { unzipTo, Workbench } from '../../cli/class/platforms/platforms.ts'
import { findAnswers } from '../../support/find-answers.ts'
import { findBrowser } from '../../support/find-browser.ts'
import { countPdfPages } from '../support/pdf.ts'
import { followTutorial } from './follow-tutorial.ts'
import { env, isPackable, launcherIn, peerlab, run, scratchSpace, tarballOf, typescript } from './packages.ts'

const describe = suite.runIf(isPackable)
const it = test.runIf(isPackable)

const { tempDir, emptyFolder } = scratchSpace()

/** The tarball from `npm pack`, which the other distribution formats are built from. */
let packed: string

beforeAll(() => {
  packed = tarballOf('peerlab')
}, 1_800_000)

describe('Peerlab installed from the prebuilt Git branch', () => {
  let folder: string

  beforeAll(() => {
    const repository = join(tempDir, 'repository')
    run(tempDir, 'git', 'init', '--quiet', repository)
    run(
      repository,
      'git',
      '-c',
      'user.name=test',
      '-c',
      'user.email=test@localhost',
      'commit',
      '--allow-empty',
      '-m',
      'sources',
    )
    // npm clones the repository several times, and Git would recompress every file each time.
    run(repository, 'git', 'config', 'core.compression', '0')
    run(repository, 'git', 'config', 'pack.window', '0')
    run(projectRoot, process.execPath, 'cli/setup/packaging/pack-branch.ts', '--repository', repository, packed)
    folder = emptyFolder('Kurs #2, 100%, Übung 1')
    run(folder, 'npm', 'install', '--allow-git=all', `git+${pathToFileURL(repository).href}#package`)
    peerlab(folder, 'init')
  }, 1_800_000)

  it('class new creates a student repository with the chosen labs and no solutions', () => {
    const course = join(tempDir, 'course')
    peerlab(folder, 'class', 'new', course, '--key', join(tempDir, 'key'), '--labs', '03-gossip')
    expect(readdirSync(join(course, 'labs'))).toEqual(['03-gossip', '03-gossip-challenge'])
    const input = readFileSync(join(course, 'peerlab.tgz'))
    const paths = execFileSync('tar', ['-tzf', '-'], { input, encoding: 'utf8' }).split(/\r?\n/)
    expect(paths).toContain('package/labs/03-gossip/contract/index.ts')
    expect(paths).toContain('package/node_modules/@peerlab/engine/lab.ts')
    expect(
      paths.filter((path) =>
        /^package\/(?:solutions|labs\/(?!03-gossip(?:-challenge)?\/|LICENSE$|tsconfig\.json$))/.test(path),
      ),
    ).toEqual([])
    expect(findAnswers(course)).toEqual([])
  })

  it('module new creates a package that another workspace can install and use', () => {
    peerlab(folder, 'module', 'new', 'relays')
    run(folder, 'npm', 'pack', '--silent')
    const other = emptyFolder('with a module')
    run(other, 'npm', 'install', packed, join(folder, 'relays-0.1.0.tgz'))
    peerlab(other, 'init')
    expect(readdirSync(join(other, 'labs', 'relays'))).toEqual([
      'README.md',
      'manifest.json',
      'relay.test.ts',
      'relay.ts',
      'vitest.config.mts',
    ])
    cpSync(join(folder, 'solutions', 'relays', 'relay.ts'), join(other, 'labs', 'relays', 'relay.ts'))
    expect(peerlab(other, 'grade', 'relays')).toContain('100 of 100 points')
    expect(peerlab(other, 'run', 'relays', '--seed', '7')).toContain('Fingerprint')
    const start = spawnSync(process.execPath, [launcherIn(other), 'start', 'relays', '--no-open'], { cwd: other, env })
    expect(String(start.stderr)).toMatch(
      /relays requires Slidev.*\n.*npm(?:\.cmd)? install --save-dev --save-exact @slidev\/cli@/,
    )
  })

  // Gradescope's scripts need a Unix shell.
  it.skipIf(process.platform === 'win32')('exports a Gradescope package that grades a submission', async () => {
    const bench = new Workbench()
    const inBench = (path: string): string => join(bench.folder, path)
    peerlab(folder, 'export', 'gradescope', '06a-multiaddr', '--out', inBench('grader.zip'))
    unzipTo(readFileSync(inBench('grader.zip')), inBench('source'))
    cpSync(join(projectRoot, 'solutions', '06a-multiaddr', 'multiaddr.ts'), inBench('submission/multiaddr.ts'))
    for (const script of ['source/setup.sh', 'source/run_autograder']) {
      const result = await bench.run(inBench(script), [], { AUTOGRADER_ROOT: bench.folder }, bench.folder)
      expect(result).toMatchObject({ code: 0, stderr: '' })
    }
    expect(JSON.parse(readFileSync(inBench('results/results.json'), 'utf8'))).toHaveProperty('score', 100)
  })
})

describe('a command that needs optional packages', () => {
  let folder: string

  beforeAll(() => {
    folder = emptyFolder('optional packages')
    run(folder, 'npm', 'install', packed)
    peerlab(folder, 'init')
  })

  /** Expects the command to fail, and returns the arguments of the npm command that its error message suggests. */
  function suggestedInstall(...args: readonly string[]): string[] {
    const options = { cwd: folder, env, encoding: 'utf8' } as const
    const { status, stderr } = spawnSync(process.execPath, [launcherIn(folder), ...args], options)
    expect({ status, stderr }).toEqual({ status: 3, stderr: expect.stringMatching(/^Error: .* optional package/) })
    return /npm(?:\.cmd)? (install --save-dev .*)/.exec(stderr)![1]!.split(' ')
  }

  it('runs live nodes once the suggested install command has been run', () => {
    // libp2p's packages require each other's latest versions, which stale metadata in npm's cache doesn't list.
    run(folder, 'npm', ...suggestedInstall('live', 'gossip'), '--no-prefer-offline', '--prefer-online')
    const result: unknown = JSON.parse(peerlab(folder, 'live', 'gossip', '--nodes', '3', '--seed', '7', '--json'))
    expect(result).toMatchObject({ scenario: 'gossip', nodes: 3 })
  })

  /** Returns the number of pages. */
  async function exportPdf(deck: string): Promise<number> {
    // If browser tests are running too, their setup may still be installing a browser.
    const url = inject('browserUrl') as string | undefined
    const browser = url === undefined ? await findBrowser() : await (await fetch(url)).text()
    const output = execFileSync(process.execPath, [launcherIn(folder), 'export', deck, '--out', 'a.pdf'], {
      cwd: folder,
      env: { ...env, PEERLAB_BROWSER: browser },
      encoding: 'utf8',
    })
    const pages = countPdfPages(readFileSync(join(folder, 'a.pdf')))
    expect(output).toContain(`(${pages} pages)`)
    return pages
  }

  it('exports a PDF once the suggested install command has been run', async () => {
    const install = suggestedInstall('export', 'futures')
    expect(suggestedInstall('rehearse')).toEqual(install)
    run(folder, 'npm', ...install)
    expect(await exportPdf('futures')).toBeGreaterThan(10)
  })

  // The tutorial uses a Unix shell, and it needs the optional packages that the previous tests installed.
  it.skipIf(process.platform === 'win32')(
    'follows the module tutorial from an empty directory to a graded class',
    () => {
      followTutorial(emptyFolder('tutorial'), join(folder, 'node_modules'), env)
    },
    600_000,
  )
})

// On Windows, pnpm's launcher is a batch file, which `run` can't start.
it.skipIf(process.platform === 'win32')(
  'grades, runs live nodes, and type-checks after a clean reinstall with pnpm and the suggested commands',
  () => {
    const tools = emptyFolder('pnpm')
    run(tools, 'npm', 'install', '--prefix', '.', 'pnpm@12')
    const folder = emptyFolder('with pnpm')
    const pnpm = (...args: string[]): string => run(folder, join(tools, 'node_modules', '.bin', 'pnpm'), ...args)
    const follow = (advice: string): string => pnpm(.../run: pnpm (.*)/.exec(advice)![1]!.split(' '))
    pnpm('add', '--ignore-scripts', packed)
    follow(peerlab(folder, 'init'))
    follow(spawnSync(process.execPath, [launcherIn(folder), 'live', 'gossip'], { cwd: folder, env }).stderr.toString())
    rmSync(join(folder, 'node_modules'), { recursive: true })
    pnpm('install', '--ignore-scripts')
    copyDirectory(join(projectRoot, 'solutions', '00-hello'), join(folder, 'labs', '00-hello'))
    // Each of these throws if it fails.
    run(folder, process.execPath, typescript)
    pnpm('exec', 'vitest', 'run', 'labs/00-hello')
    peerlab(folder, 'lab', 'check', '00-hello')
    peerlab(folder, 'live', 'gossip', '--nodes', '3', '--seed', '7')
    run(folder, process.execPath, '--eval', "import('@peerlab/engine')")
  },
  600_000,
)

it("installs offline with the commands on the presenter's install page", async () => {
  run(projectRoot, process.execPath, 'cli/setup/packaging/pack-offline.ts', '--to', tempDir, packed)
  /** Registry requests, which an offline install must not make. */
  const missing: string[] = []
  const server = createServer((request, response) => {
    if (serveInstallRequest(join(tempDir, 'peerlab.tgz'), request, response)) return
    missing.push(request.url!)
    response.writeHead(404).end()
  })
  await once(server.listen(0, 'localhost'), 'listening')
  const address = `http://localhost:${(server.address() as AddressInfo).port}`
  const folder = emptyFolder('from the room')
  try {
    const page = await (await fetch(`${address}/install`)).text()
    const [, install = ''] = /<pre>npm (install [^\n]*)\nnpx peerlab init</.exec(page) ?? []
    const offlineFlags = [`--registry=${address}/registry/`, `--cache=${join(tempDir, 'empty-cache')}`]
    // Run npm asynchronously, because this process has to serve its requests.
    await promisify(execFile)('npm', [...install.split(' '), ...offlineFlags, '--no-update-notifier'], {
      cwd: folder,
      env,
      shell: process.platform === 'win32',
    })
  } finally {
    server.close()
  }
  expect(missing).toEqual([])
  // npm refuses to publish a private package.
  expect(JSON.parse(readFileSync(join(folder, 'node_modules/peerlab/package.json'), 'utf8')).private).toBe(true)
  expect(run(folder, 'npx', '--no', 'peerlab', 'init')).toContain('Next: npx peerlab lab next')
  copyDirectory(join(projectRoot, 'solutions', '00-hello'), join(folder, 'labs', '00-hello'))
  peerlab(folder, 'lab', 'check', '00-hello') // Throws if any task fails.
})

describe('the standalone engine package', () => {
  it('runs its README example and type-checks in strict mode', () => {
    const folder = emptyFolder('engine installed')
    run(folder, 'npm', 'install', tarballOf('peerlab-engine'))
    const readme = readFileSync(join(folder, 'node_modules', '@peerlab', 'engine', 'README.md'), 'utf8')
    expect(readme).toContain('](reference.md)')
    expect(existsSync(join(folder, 'node_modules', '@peerlab', 'engine', 'reference.md'))).toBe(true)
    const [, lines = ''] = /```js\n([^]*?)```/.exec(readme) ?? []
    writeFileSync(join(folder, 'first.mjs'), lines)
    expect(run(folder, process.execPath, 'first.mjs')).toMatch(/machine: [\da-f]{16}\n$/)
    const strict = ['--noEmit', '--strict', '--allowJs', '--checkJs', '--skipDefaultLibCheck', '--lib', 'es2022,dom']
    run(folder, process.execPath, typescript, ...strict, '--target', 'es2022', '--module', 'nodenext', 'first.mjs')
  })
})
