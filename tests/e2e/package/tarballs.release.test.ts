/** Checks the published packages' contents, and installs Peerlab once. installed.release.test.ts has the other ways to install it. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { publint } from 'publint'
import { formatMessage } from 'publint/utils'
import { beforeAll, expect, suite, test } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { recordingPath } from '../../../recording/recording-path.ts'
import { unpack } from '../../../recording/pack.ts'
import { listDemoRuns } from '../../../recording/demo-runs.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { findDeadLinks } from './dead-links.ts'
import { startNode } from '../../cli/support/node-process.ts'
import {
  env,
  isPackable,
  launcherIn,
  peerlab,
  run,
  scratchSpace,
  tarballNames,
  tarballOf,
  typescript,
} from './packages.ts'

const describe = suite.runIf(isPackable)
const it = test.runIf(isPackable)

const { emptyFolder } = scratchSpace()

describe.each(tarballNames)('%s', (name) => {
  let dir: string

  beforeAll(() => {
    const cwd = emptyFolder(`${name} unpacked`)
    execFileSync('tar', ['-xzf', '-'], { cwd, input: readFileSync(tarballOf(name)) })
    dir = join(cwd, 'package')
  })

  it("has only regular files under package/, as npm's registry requires", () => {
    const listing = execFileSync('tar', ['-tvzf', '-'], { input: readFileSync(tarballOf(name)), maxBuffer: Infinity })
    const entries = String(listing).trim().split(/\r?\n/)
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

describe('Peerlab installed from its tarball', () => {
  let folder: string

  beforeAll(() => {
    const packed = tarballOf('peerlab')
    expect(statSync(packed).size).toBeLessThan(48e6)
    folder = emptyFolder('Kurs #2, 100%, Übung 1')
    run(folder, 'npm', 'install', packed)
  })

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

  it("runs the student's full node without any optional package", async () => {
    const node = startNode(['--name', 'Ada'], {
      cwd: folder,
      script: launcherIn(folder),
      env: { PEERLAB_WORKSPACE: undefined },
    })
    await node.prints(/Joined as Ada/)
    // Windows has no SIGTERM, so it terminates the process without an exit code.
    expect(await node.kill('SIGTERM')).toBe(process.platform === 'win32' ? null : 0)
  })

  it('installs no authoring dependencies', () => {
    const names = readdirSync(join(folder, 'node_modules'))
    expect(names.filter((name) => /^(?:@slidev|vue|libp2p|@libp2p|playwright-core|node-.*)$/.test(name))).toEqual([])
  })
})
