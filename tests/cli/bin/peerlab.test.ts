import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { linkOwnNode } from '../../../cli/setup/link-own-node.ts'
import manifest from '../../../cli/package.json' with { type: 'json' }
import { newFolder } from '../support/fakes.ts'
import { launcher, peerlab, start } from '../support/peerlab.ts'

describe('the launcher', () => {
  it('does not depend on the project that the current folder belongs to', async () => {
    const folder = newFolder()
    writeFileSync(join(folder, 'tsconfig.json'), 'this is no JSON')
    writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }')
    const ended = await peerlab(['--version'], { cwd: folder })
    expect(ended).toEqual({ code: 0, stdout: `${manifest.version}\n`, stderr: '' })
  })

  it('says "npm ci" and exits with 3 where the packages are not installed', async () => {
    const bin = join(newFolder(), 'not installed', 'cli', 'bin')
    mkdirSync(bin, { recursive: true })
    cpSync(dirname(launcher), bin, { recursive: true })
    writeFileSync(join(bin, 'package.json'), '{ "type": "module" }')
    const { code, stdout, stderr } = await peerlab(['--version'], { script: join(bin, 'peerlab.js') })
    expect({ code, stdout }).toEqual({ code: 3, stdout: '' })
    expect(stderr.trimEnd().split('\n')).toHaveLength(2)
    expect(stderr).toContain('Run "npm ci" in')
  })

  const node = olderNode()
  it.skipIf(node === undefined)('says what to install where the packages bring no Node that starts', async () => {
    const place = join(newFolder(), 'no node')
    const own = join(place, 'node_modules', 'node-here', 'bin')
    mkdirSync(join(place, 'cli', 'bin'), { recursive: true })
    mkdirSync(own, { recursive: true })
    const script = join(place, 'cli', 'bin', 'peerlab.js')
    cpSync(launcher, script)
    writeFileSync(
      join(place, 'cli', 'package.json'),
      '{ "type": "module", "optionalDependencies": { "node-here": "24.0.0" } }',
    )
    const tell = async (): Promise<string> => {
      const { code, stderr } = await peerlab(['doctor'], { script, node: node! })
      expect(code).toBe(3)
      expect(stderr).toMatch(/\nInstall Node [\d.]+ or newer and try again.\n$/)
      return stderr
    }
    expect(await tell()).toContain('Peerlab needs 22.13 or newer')
    for (const [program, why] of [
      ['#!/no/such/loader\n', 'ENOENT'],
      ['#!/bin/sh\necho "node: libatomic.so.1 is missing" >&2\nexit 127\n', 'libatomic.so.1 is missing'],
      ['#!/bin/sh\nkill -ABRT $$\n', 'it ended with SIGABRT'], // as on a macOS that is too old
    ] as const) {
      writeFileSync(join(own, process.platform === 'win32' ? 'node.exe' : 'node'), program, { mode: 0o755 })
      expect(await tell()).toMatch(new RegExp(`Peerlab's own Node does not start on this computer: .*${why}`))
    }
  })

  it.skipIf(node === undefined)("suggests a place for Node outside the user's dependencies, and finds it", async () => {
    const cwd = newFolder()
    const script = join(cwd, 'node_modules', 'peerlab', 'cli', 'bin', 'peerlab.js')
    cpSync(launcher, script)
    writeFileSync(join(script, '..', '..', 'package.json'), JSON.stringify(manifest))
    const { stderr } = await peerlab([], { script, cwd, node: node! })
    const [, prefix = '', name = ''] = /npm install --prefix (\S+) ([\w-]+)@/.exec(stderr) ?? []
    expect(prefix, stderr).toBe('.peerlab/node')
    const bin = join(cwd, prefix, 'node_modules', name, 'bin')
    mkdirSync(bin, { recursive: true })
    writeFileSync(join(bin, 'node'), '#!/bin/sh\necho newer\n', { mode: 0o755 })
    expect(await peerlab([], { script, cwd, node: node! })).toMatchObject({ code: 0, stdout: 'newer\n' })
  })

  it.skipIf(node === undefined)('hands over to the Node of the project when an older one starts it', async () => {
    const good = await peerlab(['run', 'hello', '--seed', '1', '--json'], { node: node! })
    expect({ code: good.code, stderr: good.stderr }).toEqual({ code: 0, stderr: '' })
    expect(JSON.parse(good.stdout)).toMatchObject({ scenario: 'hello', seed: 1 })
    expect((await peerlab(['rnu'], { node: node! })).code).toBe(2)
  })

  it('leaves its Node to the scripts of npm, also where npm has not linked it', () => {
    const [name] = Object.keys(manifest.optionalDependencies)
    const place = join(newFolder(), 'not linked')
    const own = join(place, 'node_modules', name!)
    mkdirSync(own, { recursive: true })
    writeFileSync(join(own, 'package.json'), JSON.stringify({ name, version: '24.0.0', bin: { node: 'program' } }))
    writeFileSync(join(own, 'program'), '')
    linkOwnNode(place)
    expect(existsSync(join(place, 'node_modules', '.bin', 'node'))).toBe(true)
  })

  it('ends quietly when its reader has seen enough', async () => {
    const child = start(['scenarios', '--json'])
    child.stdout!.destroy()
    child.stderr!.setEncoding('utf8')
    let stderr = ''
    child.stderr!.on('data', (chunk: string) => (stderr += chunk))
    const [code] = (await once(child, 'close')) as [number]
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  })
})

/** A Node on this machine that is older than the one that Peerlab asks for. */
function olderNode(): string | undefined {
  for (const place of (process.env['PATH'] ?? '').split(delimiter)) {
    const node = join(place, process.platform === 'win32' ? 'node.exe' : 'node')
    try {
      const major = Number.parseInt(execFileSync(node, ['--version'], { encoding: 'utf8', stdio: 'pipe' }).slice(1), 10)
      if (major >= 18 && major < 22) return node
    } catch {
      // There is none in this folder.
    }
  }
  return undefined
}
