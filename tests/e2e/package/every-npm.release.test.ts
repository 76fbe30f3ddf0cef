/**
 * Checks how npm resolves the command in a clone and in a Git install, using a stub project with our real manifests.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { beforeAll, describe, expect, it } from 'vitest'
import { createTempDir } from '../../support/temp-dir.ts'
import cli from '../../../cli/package.json' with { type: 'json' }
import { readPackedManifest, writeManifest } from '../../../cli/setup/packed-manifest.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import project from '../../../package.json' with { type: 'json' }

/** One version for each way that npm handles `--allow-git`. */
const npmVersions = ['11.12.1', '12.2.3']

const tempDir = createTempDir()
const repository = join(tempDir, 'repository')
/** Kept in a subdirectory, because npm would treat a parent directory with node_modules as the project root. */
const npmDir = join(tempDir, 'programs')

const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(?:npm_(?!config)|npm_config_local|PEERLAB_WORKSPACE)/i.test(name),
    ),
  ),
  PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
  npm_config_audit: 'false',
  npm_config_prefer_offline: 'true',
}

const git = (...args: string[]): string =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...args], {
    cwd: repository,
    env,
    encoding: 'utf8',
  })

/** Runs `npm` or `npx` from the given npm version. */
function run(version: string, cwd: string, program: string, ...args: string[]): { stdout: string; stderr: string } {
  const script = join(npmDir, 'node_modules', `npm-${version}`, 'bin', `${program}-cli.js`)
  const { stdout, stderr } = spawnSync(process.execPath, [script, ...args], { cwd, env, encoding: 'utf8' })
  return { stdout: stdout.trim(), stderr }
}

beforeAll(() => {
  mkdirSync(npmDir)
  const aliases = npmVersions.map((version) => `npm-${version}@npm:npm@${version}`)
  execFileSync('npm', ['install', '--silent', '--ignore-scripts', ...aliases], {
    cwd: npmDir,
    env,
    shell: process.platform === 'win32',
  })
  mkdirSync(join(repository, 'cli', 'bin'), { recursive: true })
  const program = "#!/usr/bin/env node\nconsole.log('peerlab', ...process.argv.slice(2))\n"
  writeFileSync(join(repository, 'cli', 'bin', 'peerlab.js'), program, { mode: 0o755 })
  const { name, version, bin } = project
  const scripts = { prepare: "node -e \"require('fs').appendFileSync('prepared', 'x')\"" }
  writeFileSync(
    join(repository, 'package.json'),
    JSON.stringify({ name, version, bin, workspaces: ['cli'], scripts, files: ['cli'], dependencies: {} }),
  )
  writeFileSync(join(repository, 'cli', 'package.json'), JSON.stringify({ name: cli.name, version, bin: cli.bin }))
  git('init', '--quiet')
  git('add', '.')
  git('commit', '--quiet', '-m', 'sources')
  git('checkout', '--quiet', '-b', 'package')
  writeManifest(repository, readPackedManifest(repository))
  git('commit', '--quiet', '-am', 'package')
  git('checkout', '--quiet', '-')
}, 300_000)

describe.each(npmVersions)('npm %s', (version) => {
  it.each(['', '#package'])(
    'Peerlab can be installed from <git URL>%s with the command in docs/install.md',
    (branch) => {
      const docs = readFileSync(join(projectRoot, 'docs', 'install.md'), 'utf8')
      const [, install = ''] = /`npm (install .*)"git\+file:\S*#package"`/.exec(docs) ?? []
      const folder = createTempDir()
      run(version, folder, 'npm', ...install.trim().split(' '), `git+${pathToFileURL(repository).href}${branch}`)
      expect(run(version, folder, 'npx', '--no', 'peerlab', 'init').stdout).toMatch(/^peerlab init$/m)
    },
  )

  it('in a clone, "npx peerlab" runs the local CLI without reinstalling anything', () => {
    const clone = createTempDir()
    git('clone', '--quiet', repository, clone)
    expect(run(version, clone, 'npx', 'peerlab', 'start').stderr).toContain('peerlab-needs-npm-ci')
    run(version, clone, 'npm', 'install')
    const prepared = readFileSync(join(clone, 'prepared'), 'utf8')
    for (const folder of [clone, join(clone, 'cli', 'bin')])
      expect(run(version, folder, 'npx', 'peerlab', 'start').stdout).toMatch(/^peerlab start$/m)
    expect(readFileSync(join(clone, 'prepared'), 'utf8')).toBe(prepared)
  })
})
