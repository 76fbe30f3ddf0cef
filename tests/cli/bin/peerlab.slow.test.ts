import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { linkBundledNode } from '../../../cli/setup/link-bundled-node.js'
import { createTempDir } from '../../support/temp-dir.ts'
import manifest from '../../../cli/package.json' with { type: 'json' }
import runtime from '../../../cli/runtime/package.json' with { type: 'json' }
import { launcher, peerlab, start } from '../support/peerlab.ts'

describe('the launcher', () => {
  it('ignores the package.json and tsconfig.json in the current directory', async () => {
    const folder = createTempDir()
    writeFileSync(join(folder, 'tsconfig.json'), 'invalid JSON')
    writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }')
    const result = await peerlab(['--version'], { cwd: folder })
    expect(result).toEqual({ code: 0, stdout: `${manifest.version}\n`, stderr: '' })
  })

  it('suggests "npm ci" and exits with code 3 if the dependencies aren\'t installed', async () => {
    const bin = join(createTempDir(), 'not installed', 'cli', 'bin')
    mkdirSync(bin, { recursive: true })
    copyDirectory(dirname(launcher), bin)
    writeFileSync(join(bin, 'package.json'), '{ "type": "module" }')
    const { code, stdout, stderr } = await peerlab(['--version'], { script: join(bin, 'peerlab.js') })
    expect({ code, stdout }).toEqual({ code: 3, stdout: '' })
    expect(stderr.trimEnd().split('\n')).toHaveLength(2)
    expect(stderr).toContain('Run "npm ci" in')
  })

  const node = olderNode()
  it.skipIf(node === undefined)(
    'explains how to install Node if the bundled one is missing or fails to start',
    async () => {
      const dir = join(createTempDir(), 'no node')
      const nodeDir = join(dir, 'node_modules', 'node-here', 'bin')
      mkdirSync(join(dir, 'cli', 'bin'), { recursive: true })
      mkdirSync(nodeDir, { recursive: true })
      const script = join(dir, 'cli', 'bin', 'peerlab.js')
      copyDirectory(dirname(launcher), dirname(script))
      writeFileSync(join(dir, 'cli', 'package.json'), '{ "type": "module" }')
      mkdirSync(join(dir, 'cli', 'runtime'))
      writeFileSync(
        join(dir, 'cli', 'runtime', 'package.json'),
        '{ "optionalDependencies": { "node-here": "24.0.0" } }',
      )
      expect((await peerlab(['doctor'], { script, node: node! })).stderr).toContain('to finish the install')
      writeFileSync(join(dir, 'node_modules', '.package-lock.json'), '{}')
      const runLauncher = async (): Promise<string> => {
        const { code, stderr } = await peerlab(['doctor'], { script, node: node! })
        expect(code).toBe(3)
        expect(stderr).toMatch(/\nInstall Node [\d.]+ or newer and try again.\n$/)
        return stderr
      }
      expect(await runLauncher()).toContain('Peerlab requires Node 22.13 or newer')
      for (const [program, reason] of [
        ['#!/no/such/loader\n', 'ENOENT'],
        ['#!/bin/sh\necho "node: libatomic.so.1 is missing" >&2\nexit 127\n', 'libatomic.so.1 is missing'],
        ['#!/bin/sh\nkill -ABRT $$\n', 'it exited with SIGABRT'], // as on an outdated macOS
      ] as const) {
        writeFileSync(join(nodeDir, process.platform === 'win32' ? 'node.exe' : 'node'), program, { mode: 0o755 })
        expect(await runLauncher()).toMatch(
          new RegExp(`Peerlab's bundled Node failed to start on this machine: .*${reason}`),
        )
      }
    },
  )

  it.skipIf(node === undefined)(
    'the launcher suggests installing Node in .peerlab/node, and uses that installation on the next launch',
    async () => {
      const cwd = createTempDir()
      const script = join(cwd, 'node_modules', 'peerlab', 'cli', 'bin', 'peerlab.js')
      copyDirectory(dirname(launcher), dirname(script))
      writeFileSync(join(script, '..', '..', 'package.json'), JSON.stringify(manifest))
      copyDirectory(join(launcher, '../../runtime'), join(script, '../../runtime'))
      const { stderr } = await peerlab([], { script, cwd, node: node! })
      const [, prefix = '', name = ''] = /npm install --prefix (\S+) ([\w-]+)@/.exec(stderr) ?? []
      expect(prefix, stderr).toBe('.peerlab/node')
      const bin = join(cwd, prefix, 'node_modules', name, 'bin')
      mkdirSync(bin, { recursive: true })
      writeFileSync(join(bin, 'node'), '#!/bin/sh\necho newer\n', { mode: 0o755 })
      expect(await peerlab([], { script, cwd, node: node! })).toMatchObject({ code: 0, stdout: 'newer\n' })
    },
  )

  it.skipIf(node === undefined)('switches to the bundled Node when launched with an older version', async () => {
    const result = await peerlab(['run', 'hello', '--seed', '1', '--json'], { node: node! })
    expect({ code: result.code, stderr: result.stderr }).toEqual({ code: 0, stderr: '' })
    expect(JSON.parse(result.stdout)).toMatchObject({ scenario: 'hello', seed: 1 })
    expect((await peerlab(['rnu'], { node: node! })).code).toBe(2)
  })

  it("links the bundled Node for npm scripts if npm hasn't linked it", () => {
    const [name] = Object.keys(runtime.optionalDependencies)
    const dir = join(createTempDir(), 'not linked')
    const nodeDir = join(dir, 'node_modules', name!)
    mkdirSync(nodeDir, { recursive: true })
    writeFileSync(join(nodeDir, 'package.json'), JSON.stringify({ name, version: '24.0.0', bin: { node: 'program' } }))
    writeFileSync(join(nodeDir, 'program'), '')
    linkBundledNode(dir)
    expect(existsSync(join(dir, 'node_modules', '.bin', 'node'))).toBe(true)
  })

  it('exits without an error when stdout is closed early', async () => {
    const child = start(['scenarios', '--json'])
    child.stdout!.destroy()
    child.stderr!.setEncoding('utf8')
    let stderr = ''
    child.stderr!.on('data', (chunk: string) => (stderr += chunk))
    const [code] = (await once(child, 'close')) as [number]
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  })
})

/** Finds a Node on the PATH that's older than Peerlab's minimum version. */
function olderNode(): string | undefined {
  for (const dir of (process.env['PATH'] ?? '').split(delimiter)) {
    const node = join(dir, process.platform === 'win32' ? 'node.exe' : 'node')
    try {
      const major = Number.parseInt(execFileSync(node, ['--version'], { encoding: 'utf8', stdio: 'pipe' }).slice(1), 10)
      if (major >= 18 && major < 22) return node
    } catch {
      // This directory has no Node binary.
    }
  }
  return undefined
}
