/** A registry on loopback, and a shell whose npm can publish nowhere else. */
import { execFile, execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { globSync, writeFileSync } from 'node:fs'
import type { Server } from 'node:http'
import { createRequire } from 'node:module'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { run } from '../packages.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

/** Runs a Bash script, and returns its stdout. It's asynchronous, because this process has to serve npm's requests. */
export type Shell = (script: string) => Promise<string>

/** Installs Verdaccio into an empty directory, which keeps it out of every clone, and starts it without uplinks. */
export async function startVerdaccio(dir: string): Promise<Server> {
  run(dir, 'npm', 'install', '--prefix=.', '--silent', '--ignore-scripts', 'verdaccio@6.10.4')
  const { runServer } = createRequire(join(dir, 'package.json'))('verdaccio')
  const config = {
    storage: './storage',
    max_body_size: '100mb',
    web: { enable: false },
    auth: { htpasswd: { file: './htpasswd' } },
    uplinks: {},
    packages: { '**': { access: '$all', publish: '$all' } },
    log: { type: 'stdout', level: 'fatal' },
  }
  writeFileSync(join(dir, 'config.yaml'), JSON.stringify(config))
  const server: Server = await runServer(join(dir, 'config.yaml'))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server
}

/**
 * Returns a shell in `dir` that has none of this machine's credentials or npm settings. It takes a server instead of a
 * URL, so the registry can only be one that this process started. Throws if anything in `dir` names another registry.
 *
 * @param tag the Git tag, which the workflow's scripts read from `$TAG`
 */
export async function shellFor(server: Pick<Server, 'address'>, dir: string, tag: string): Promise<Shell> {
  const registry = loopbackUrl(server)
  const env = { ...isolatedEnvironment(registry, dir), TAG: tag }
  const shell: Shell = async (script) =>
    (await promisify(execFile)('bash', ['--norc', '-eo', 'pipefail', '-c', script], { cwd: dir, env })).stdout

  // npm also reads a project's .npmrc and its own built-in one, and a scope's registry overrides the default.
  for (const [name, value] of Object.entries<string>(JSON.parse(await shell('npm config list --json')))) {
    if (/(?:^|:)registry$/.test(name) && value !== registry) throw refusal(`npm has the setting ${name}=${value}`)
  }
  for (const file of globSync('**/*.tgz', { cwd: dir })) {
    const manifest = execFileSync('tar', ['-xzOf', file, 'package/package.json'], { cwd: dir, encoding: 'utf8' })
    if ('publishConfig' in JSON.parse(manifest)) throw refusal(`${file} has a publishConfig`)
  }
  return shell
}

function loopbackUrl(server: Pick<Server, 'address'>): string {
  const address = server.address()
  if (typeof address === 'object' && address?.address === '127.0.0.1') return `http://127.0.0.1:${address.port}/`
  throw refusal("the registry isn't listening on 127.0.0.1")
}

/** Only PATH comes from this process's environment. */
function isolatedEnvironment(registry: string, dir: string): NodeJS.ProcessEnv {
  const home = createTempDir(dir)
  writeFileSync(join(home, 'user.npmrc'), `${registry.replace('http:', '')}:_authToken=rehearsal\n`)
  return {
    PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
    HOME: home,
    npm_config_userconfig: join(home, 'user.npmrc'),
    npm_config_globalconfig: join(home, 'global.npmrc'),
    npm_config_registry: registry,
    // If a script passes --registry, npm still sends the request to our server, which can't forward it.
    npm_config_proxy: registry,
    npm_config_https_proxy: registry,
    npm_config_noproxy: '127.0.0.1',
    npm_config_fetch_retries: '0',
    npm_config_update_notifier: 'false',
  }
}

const refusal = (reason: string): Error => new Error(`Refusing to publish, because ${reason}.`)
