/**
 * `npm run pack:offline`: the package with all that it needs, for every system, in one file from which npm installs it
 * without a network. `--to` names another folder than the one from which the stage serves it; `--with-node` puts a Node for
 * each system beside it, for those whose own is too old.
 */
import { mkdirSync, rmSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import cli from '../../package.json' with { type: 'json' }
import { offlinePackage } from '../../shared/project.ts'
import { runNpm } from '../../shared/run-npm.ts'
import { writeManifest } from '../packed-manifest.ts'
import { withUnpacked, writeTarball } from './unpacked.ts'

/** As esbuild names its packages. */
const systems = ['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64', 'win32-x64', 'win32-arm64']

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { to: { type: 'string', default: dirname(offlinePackage) }, 'with-node': { type: 'boolean' } },
})
const target = resolve(values.to)
const file = join(target, basename(offlinePackage))
mkdirSync(target, { recursive: true })

withUnpacked(positionals[0], (folder, published) => {
  // npm looks up optional peers in the registry, even though it doesn't install them.
  const manifest = { ...published, peerDependencies: undefined, peerDependenciesMeta: undefined }
  const { dependencies } = manifest
  const programs = Object.fromEntries(systems.map((each) => [`@esbuild/${each}`, dependencies['esbuild']!]))
  // npm leaves out what is optional and for another system; what is needed it takes by force.
  writeManifest(folder, { ...manifest, dependencies: { ...dependencies, ...programs } })
  const onlyFiles = ['--ignore-scripts', '--no-bin-links', '--no-package-lock']
  runNpm(folder, 'install', '--force', '--omit=dev', ...onlyFiles, '--no-audit', '--silent')
  rmSync(join(folder, 'node_modules', '.package-lock.json'), { force: true })
  const bundleDependencies = Object.keys({ ...dependencies, ...programs })
  writeManifest(folder, { ...manifest, optionalDependencies: programs, bundleDependencies })
  writeTarball(folder, file)
})
if (values['with-node'] === true) {
  const nodes = Object.entries(cli.optionalDependencies).map(([name, version]) => `${name}@${version}`)
  runNpm(target, 'pack', '--silent', ...nodes)
  console.log('To use one of these builds of Node: npm install --no-audit --prefix .peerlab/node ./node-<system>.tgz')
}
console.log(`${file} installs without a network: npm install --no-audit ./peerlab.tgz`)
