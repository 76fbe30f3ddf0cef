/** Every other registry here is a decoy on loopback, so these tests are harmless even if a guard is broken. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { writeFiles } from '../../../cli/support/class.ts'
import { shellFor } from './registry.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const it = test.runIf(process.platform === 'linux')

/** Accepts every upload, and records its token. */
async function fakeRegistry() {
  const uploads: (string | undefined)[] = []
  const server = createServer((request, response) => {
    if (request.method === 'PUT') uploads.push(request.headers.authorization)
    request.resume().on('end', () => response.writeHead(request.method === 'PUT' ? 200 : 404).end('{}'))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const { port } = server.address() as AddressInfo
  return { server, uploads, port, url: `http://127.0.0.1:${port}/` }
}

function dirWithTarball(fields = {}): string {
  const dir = createTempDir()
  const manifest = { name: '@scope/example', version: '1.0.0', ...fields }
  writeFiles(dir, { 'package.json': '{}', 'package/package.json': JSON.stringify(manifest) })
  execFileSync('tar', ['-czf', 'example.tgz', 'package/package.json'], { cwd: dir })
  return dir
}

it("publishes to its own server, whatever this machine's environment and npmrc say", async () => {
  const own = await fakeRegistry()
  const decoy = await fakeRegistry()
  const dir = dirWithTarball()
  const home = createTempDir()
  writeFiles(home, { '.npmrc': `@scope:registry=${decoy.url}\n//127.0.0.1:${own.port}/:_authToken=secret` })
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('HOME', home)
  vi.stubEnv('NPM_TOKEN', 'secret')
  for (const name of ['npm_config_userconfig', 'NPM_CONFIG_GLOBALCONFIG']) vi.stubEnv(name, join(home, '.npmrc'))
  for (const name of ['NPM_CONFIG_REGISTRY', 'npm_config_@scope:registry', 'HTTP_PROXY']) vi.stubEnv(name, decoy.url)
  const shell = await shellFor(own.server, dir, 'v1.0.0')
  await shell('npm publish ./example.tgz')
  expect({ own: own.uploads, decoy: decoy.uploads }).toEqual({ own: ['Bearer rehearsal'], decoy: [] })
  expect(await shell('env')).not.toContain('secret')
})

it("doesn't reach a registry that the script itself names", async () => {
  const own = await fakeRegistry()
  const decoy = await fakeRegistry()
  const shell = await shellFor(own.server, dirWithTarball(), 'v1.0.0')
  const host = `//localhost:${decoy.port}/`
  await shell(`npm publish ./example.tgz --registry http:${host} --${host}:_authToken=other || true`)
  expect(decoy.uploads).toEqual([])
})

it("refuses a project's scoped registry", async () => {
  const own = await fakeRegistry()
  const decoy = await fakeRegistry()
  const dir = dirWithTarball()
  writeFiles(dir, { '.npmrc': `@scope:registry=${decoy.url}` })
  await expect(shellFor(own.server, dir, 'v1.0.0')).rejects.toThrow(`npm has the setting @scope:registry=${decoy.url}`)
})

it('refuses a package with a publishConfig', async () => {
  const own = await fakeRegistry()
  const decoy = await fakeRegistry()
  const dir = dirWithTarball({ publishConfig: { registry: decoy.url } })
  await expect(shellFor(own.server, dir, 'v1.0.0')).rejects.toThrow('example.tgz has a publishConfig')
})

it.each([
  ['has stopped', null],
  ['listens on every interface', { address: '0.0.0.0', family: 'IPv4', port: 1 }],
])('refuses a server that %s', async (_, address) => {
  await expect(shellFor({ address: () => address }, createTempDir(), 'v1.0.0')).rejects.toThrow("isn't listening on")
})
