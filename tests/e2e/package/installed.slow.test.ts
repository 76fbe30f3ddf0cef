/** Tests the published packages by installing them into empty directories outside the project. */
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { gunzipSync } from 'node:zlib'
import { publint } from 'publint'
import { formatMessage } from 'publint/utils'
import { afterAll, beforeAll, expect, inject, onTestFinished, suite, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import project from '../../../package.json' with { type: 'json' }
import { recordingPath } from '../../../recording/recording-path.ts'
import { unpack } from '../../../recording/pack.ts'
import { listDemoRuns } from '../../../recording/demo-runs.ts'
import { serveInstallRequest } from '../../../stage/http/install-page.ts'
import { countPdfPages } from '../support/pdf.ts'
import { unzipTo, Workbench } from '../../cli/class/platforms/platforms.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { findBrowser } from '../../support/find-browser.ts'
import { findDeadLinks } from './dead-links.ts'
import { startNode } from '../../cli/support/node-process.ts'
import { followTutorial } from './follow-tutorial.ts'
import { isUntouchedLab } from '../../../course/labs/untouched.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'

// Peerlab refuses to pack a student's work, so these tests can't run in a clone with edited labs. CI never skips them.
const isPackable = 'CI' in process.env || readManifests().every(({ id }) => isUntouchedLab(projectRoot, id))
const describe = suite.runIf(isPackable)
const it = test.runIf(isPackable)

const typescript = join(projectRoot, 'node_modules', 'typescript', 'bin', 'tsc')
const tempDir = mkdtempSync(join(tmpdir(), 'peerlab-package-'))

afterAll(() => rmSync(tempDir, { recursive: true, force: true }), 100_000)

/** Mimics a user's shell: it has the same Node version as the tests, but none of the variables from our npm scripts. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(?:npm_(?!config)|npm_config_local|NODE_(?!EXTRA)|VITE|PEERLAB_WORKSPACE)/i.test(name),
    ),
  ),
  PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
  npm_config_audit: 'false',
  npm_config_prefer_offline: 'true',
  // These are npm 12's defaults, so our documented commands have to opt in to anything they need.
  npm_config_allow_git: 'none',
  npm_config_allow_remote: 'none',
}

function run(cwd: string, program: string, ...args: readonly string[]): string {
  return execFileSync(program, args, { cwd, env, encoding: 'utf8', shell: process.platform === 'win32' })
}

function emptyFolder(name: string): string {
  mkdirSync(join(tempDir, name))
  return join(tempDir, name)
}

/** Equivalent to `npx peerlab`, without npx's startup time. */
function peerlab(folder: string, ...args: readonly string[]): string {
  return run(folder, process.execPath, launcherIn(folder), ...args)
}

const launcherIn = (folder: string): string => join(folder, 'node_modules', 'peerlab', 'cli', 'bin', 'peerlab.js')

/** Returns the only tarball in a directory. */
function packedIn(folder: string): string {
  const [file, ...others] = readdirSync(folder)
  expect(others).toEqual([])
  return join(folder, file!)
}

/** The tarball from `npm pack`, which the other distribution formats are built from. */
let packed: string
/** The directory with the tarballs of the engine and the Slidev addon and theme. */
let otherPackages: string

beforeAll(() => {
  const folder = emptyFolder('packed')
  run(projectRoot, 'npm', 'pack', '--silent', '--pack-destination', folder)
  packed = packedIn(folder)
  otherPackages = emptyFolder('other packages')
  for (const script of ['pack-engine.ts', 'pack-slidev.ts'])
    execFileSync(process.execPath, [join(projectRoot, 'cli', 'setup', 'packaging', script), otherPackages])
}, 1_800_000)

const tarballOf = (name: string): string =>
  name === 'peerlab' ? packed : join(otherPackages, `${name}-${project.version}.tgz`)

describe.each(['peerlab', 'peerlab-engine', 'slidev-addon-peerlab', 'slidev-theme-peerlab'])('%s', (name) => {
  let dir: string

  beforeAll(() => {
    const cwd = emptyFolder(`${name} unpacked`)
    execFileSync('tar', ['-xzf', '-'], { cwd, input: readFileSync(tarballOf(name)) })
    dir = join(cwd, 'package')
  })

  it("has only regular files under package/, as npm's registry requires", () => {
    const listing = execFileSync('tar', ['-tvzf', '-'], { input: readFileSync(tarballOf(name)), maxBuffer: Infinity })
    const entries = String(listing).trim().split('\n')
    expect(entries.filter((entry) => !/^-.* package\/\S/.test(entry))).toEqual([])
  })

  it('passes publint', async () => {
    const { messages, pkg } = await publint({ pkgDir: dir, pack: false, level: 'warning' })
    const problems = messages.map((message) => formatMessage(message, pkg, { color: false }))
    // Both directories become packages of their own: engine/ in an exported autograder, and ui/ in an author's build.
    const deliberate = /^\.\/(?:engine|ui)\/package\.json has an "exports" field/
    expect(problems.filter((text) => !deliberate.test(text ?? ''))).toEqual([])
  })

  it('the package has a publishable manifest and omits everything that is only needed in a Git clone', () => {
    const manifest = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8')) as { readonly bin?: object }
    const text: unknown = expect.any(String)
    expect(manifest).toMatchObject({ description: text, license: text, engines: { node: text } })
    for (const field of ['private', 'scripts', 'workspaces', 'devDependencies'])
      expect(manifest).not.toHaveProperty(field)
    expect(Object.keys(manifest.bin ?? {})).toEqual(name === 'peerlab' ? ['peerlab'] : [])
  })

  it('has a README and its licenses', () => {
    const courseFiles = name === 'peerlab' ? ['slides/LICENSE', 'labs/LICENSE', 'CHANGELOG.md'] : []
    expect(['README.md', 'LICENSE', ...courseFiles].filter((path) => !existsSync(join(dir, path)))).toEqual([])
  })

  it('contains every file that its Markdown pages link to', () => {
    expect(findDeadLinks(dir)).toEqual([])
  })
})

describe('Peerlab installed from the prebuilt Git branch', () => {
  let folder: string

  beforeAll(() => {
    expect(statSync(packed).size).toBeLessThan(36e6)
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
  }, 1_800_000)

  it('init copies the labs without overwriting existing files', () => {
    writeFileSync(join(folder, 'README.md'), 'mine')
    expect(peerlab(folder, 'init')).toContain('Next: npx peerlab lab next')
    const lab = join(folder, 'labs', '03-gossip', 'gossip.ts')
    writeFileSync(lab, '// my work')
    rmSync(join(folder, 'labs', '08-dos'), { recursive: true })
    expect(peerlab(folder, 'init')).toContain('New labs: 08-dos.')
    expect([join(folder, 'README.md'), lab].map((file) => readFileSync(file, 'utf8'))).toEqual(['mine', '// my work'])
    expect(existsSync(join(folder, 'labs', '08-dos', 'manifest.json'))).toBe(true)
  })

  it('grades and runs the lab files in the workspace', () => {
    for (const file of ['03-gossip/gossip.ts', '06a-multiaddr/multiaddr.ts'])
      cpSync(join(projectRoot, 'solutions', file), join(folder, 'labs', file))
    expect(peerlab(folder, 'grade', '06a-multiaddr')).toContain('100 of 100 points')
    expect(peerlab(folder, 'run', 'gossip', '--seed', '1', '--lab', '03-gossip')).toContain('Fingerprint')
  })

  it('type-checks the workspace', () => {
    run(folder, process.execPath, typescript, '--skipDefaultLibCheck')
  })

  it("serves the decks, the student's lab code, and the practice site", async () => {
    const port = await unusedPort()
    const server = spawn(process.execPath, [launcherIn(folder), 'start', '--no-open', '--port', String(port)], {
      cwd: folder,
      env,
    })
    server.stderr.pipe(process.stderr)
    const exited = once(server, 'exit')
    try {
      await Promise.race([once(server.stdout, 'data'), exited])
      for (const [path, text] of [
        ['', 'Peerlab'],
        ['lab-code/03-gossip.json', 'labs/03-gossip/gossip.ts'],
        ['practice/', 'Peerlab'],
      ] as const) {
        expect(await (await fetch(`http://localhost:${port}/${path}`)).text()).toContain(text)
      }
      const [run] = await listDemoRuns()
      const recorded = await fetch(`http://localhost:${port}/${recordingPath(run!)}`)
      expect(unpack(new Uint8Array(gunzipSync(await recorded.bytes()))).events).toBeGreaterThan(0)
    } finally {
      server.kill()
      await exited
    }
  })

  it('class new creates a student repository with the chosen labs and no solutions', () => {
    const course = join(tempDir, 'course')
    peerlab(folder, 'class', 'new', course, '--key', join(tempDir, 'key'), '--labs', '03-gossip')
    expect(readdirSync(join(course, 'labs'))).toEqual(['03-gossip', '03-gossip-challenge'])
    const input = readFileSync(join(course, 'peerlab.tgz'))
    const paths = execFileSync('tar', ['-tzf', '-'], { input, encoding: 'utf8' }).split('\n')
    expect(paths).toContain('package/labs/03-gossip/contract/index.ts')
    expect(paths).toContain('package/node_modules/@peerlab/engine/lab.ts')
    expect(
      paths.filter((path) => /^package\/(?:solutions|labs\/(?!03-gossip(?:-challenge)?\/|LICENSE$))/.test(path)),
    ).toEqual([])
  })

  it('module new creates a package that another workspace can install and use', () => {
    peerlab(folder, 'init', '--module', 'relays')
    run(folder, 'npm', 'pack', '--silent')
    const other = emptyFolder('with a module')
    run(other, 'npm', 'install', packed, join(folder, 'relays-0.1.0.tgz'))
    peerlab(other, 'init')
    expect(readdirSync(join(other, 'labs', 'relays'))).toEqual(['README.md', 'manifest.json', 'relay.ts'])
    cpSync(join(folder, 'solutions', 'relays', 'relay.ts'), join(other, 'labs', 'relays', 'relay.ts'))
    expect(peerlab(other, 'grade', 'relays')).toContain('100 of 100 points')
    expect(peerlab(other, 'run', 'relays', '--seed', '7')).toContain('Fingerprint')
    const start = spawnSync(process.execPath, [launcherIn(other), 'start', 'relays', '--no-open'], { cwd: other, env })
    expect(String(start.stderr)).toMatch(
      /relays requires Slidev.*\n.*npm install --save-dev --save-exact @slidev\/cli@/,
    )
  })

  it('installs no authoring dependencies', () => {
    const names = readdirSync(join(folder, 'node_modules'))
    expect(names.filter((name) => /^(?:@slidev|vite|vue|libp2p|@libp2p|playwright-core|node-.*)$/.test(name))).toEqual(
      [],
    )
  })

  // Gradescope's scripts need a Unix shell.
  it.skipIf(process.platform === 'win32')('exports a Gradescope package that grades a submission', async () => {
    const bench = new Workbench()
    onTestFinished(() => bench.dispose())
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

  it("runs the student's full node without any optional package", async () => {
    const node = startNode(['--name', 'Ada'], {
      cwd: folder,
      script: launcherIn(folder),
      env: { PEERLAB_WORKSPACE: undefined },
    })
    await node.prints(/Joined as Ada/)
    expect(await node.kill('SIGTERM')).toBe(0)
  })

  it('runs live nodes once the suggested install command has been run', () => {
    // libp2p's packages require each other's latest versions, which stale metadata in npm's cache doesn't list.
    run(folder, 'npm', ...suggestedInstall('live', 'gossip'), '--no-prefer-offline', '--prefer-online')
    const result: unknown = JSON.parse(peerlab(folder, 'live', 'gossip', '--nodes', '3', '--seed', '7', '--json'))
    expect(result).toMatchObject({ scenario: 'gossip', nodes: 3 })
  })

  it('exports a PDF once the suggested install command has been run', async () => {
    const install = suggestedInstall('export', 'futures')
    expect(suggestedInstall('rehearse')).toEqual(install)
    run(folder, 'npm', ...install)
    // If browser tests are running too, their setup may still be installing a browser.
    const url = inject('browserUrl') as string | undefined
    const browser = url === undefined ? await findBrowser() : await (await fetch(url)).text()
    const output = execFileSync(process.execPath, [launcherIn(folder), 'export', 'futures', '--out', 'a.pdf'], {
      cwd: folder,
      env: { ...env, PEERLAB_BROWSER: browser },
      encoding: 'utf8',
    })
    const pages = countPdfPages(readFileSync(join(folder, 'a.pdf')))
    expect(pages).toBeGreaterThan(10)
    expect(output).toContain(`(${pages} pages)`)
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
    const offlineFlags = [`--registry=${address}/registry/`, `--cache=${join(tempDir, 'empty cache')}`]
    // Run npm asynchronously, because this process has to serve its requests.
    await promisify(execFile)('npm', [...install.split(' '), ...offlineFlags], {
      cwd: folder,
      env,
      shell: process.platform === 'win32',
    })
  } finally {
    server.close()
  }
  expect(missing).toEqual([])
  expect(run(folder, 'npx', '--no', 'peerlab', 'init')).toContain('Next: npx peerlab lab next')
  cpSync(join(projectRoot, 'solutions', '00-hello'), join(folder, 'labs', '00-hello'), { recursive: true })
  peerlab(folder, 'lab', 'check', '00-hello') // Throws if any task fails.
})

describe('the standalone engine package', () => {
  it('runs its README example and type-checks in strict mode', () => {
    const folder = emptyFolder('engine installed')
    run(folder, 'npm', 'install', tarballOf('peerlab-engine'))
    const readme = readFileSync(join(folder, 'node_modules', '@peerlab', 'engine', 'README.md'), 'utf8')
    const [, lines = ''] = /```js\n([^]*?)```/.exec(readme) ?? []
    writeFileSync(join(folder, 'first.mjs'), lines)
    expect(run(folder, process.execPath, 'first.mjs')).toMatch(/machine: [\da-f]{16}\n$/)
    const strict = ['--noEmit', '--strict', '--allowJs', '--checkJs', '--skipDefaultLibCheck', '--lib', 'es2022,dom']
    run(folder, process.execPath, typescript, ...strict, '--target', 'es2022', '--module', 'nodenext', 'first.mjs')
  })
})
