/**
 * `npm run pack:offline`: bundles the package and its dependencies for every platform into one tarball that installs
 * offline. By default, it goes where the presentation server looks for it, and `--to` overrides that directory.
 */
import { mkdirSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { offlinePackage } from '../../shared/project.ts'
import { npmPack, runNpm } from '../../shared/run-npm.ts'
import { writeManifest } from '../packed-manifest.ts'
import { withUnpacked } from './unpacked.ts'

/** These match the names of esbuild's platform packages. */
const platforms = ['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64', 'win32-x64', 'win32-arm64']

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { to: { type: 'string', default: dirname(offlinePackage) } },
})
const target = resolve(values.to)
const file = join(target, basename(offlinePackage))
mkdirSync(target, { recursive: true })

withUnpacked(positionals[0], (folder, published) => {
  // Vitest would need more binaries for every platform, and `npx` wouldn't find it among the bundled packages.
  const { vitest: _vitest, ...dependencies } = published.dependencies
  // npm looks up optional peers in the registry, even though it doesn't install them.
  const manifest = { ...published, dependencies, peerDependencies: undefined, peerDependenciesMeta: undefined }
  const esbuildBinaries = Object.fromEntries(platforms.map((each) => [`@esbuild/${each}`, dependencies['esbuild']!]))
  // npm skips optional dependencies for other platforms, but --force installs them if they're regular dependencies.
  writeManifest(folder, { ...manifest, dependencies: { ...dependencies, ...esbuildBinaries } })
  const onlyFiles = ['--ignore-scripts', '--no-bin-links', '--no-package-lock']
  runNpm(folder, 'install', '--force', '--omit=dev', ...onlyFiles, '--no-audit', '--silent')
  const optionalDependencies = { ...manifest.optionalDependencies, ...esbuildBinaries }
  const bundleDependencies = Object.keys({ ...dependencies, ...optionalDependencies })
  // It has the published package's name and version, so publishing it by mistake would use up that version.
  writeManifest(folder, { ...manifest, optionalDependencies, bundleDependencies, private: true })
  writeAtomically(file, npmPack(folder))
})
console.log(`Wrote ${file}. To install it offline, run: npm install --no-audit ./peerlab.tgz`)
