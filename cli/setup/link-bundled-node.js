import { execSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { npmEnvironment } from '../shared/npm-environment.js'

/**
 * Makes a directory's npm scripts use the bundled Node. npm 10 doesn't link that binary, because the uninstalled
 * packages for other platforms declare a binary with the same name. This is plain JavaScript for the system's Node.
 */
export function linkBundledNode(dir) {
  const runtime = JSON.parse(readFileSync(new URL('../runtime/package.json', import.meta.url), 'utf8'))
  const packages = join(dir, 'node_modules')
  const installedPackage = Object.keys(runtime.optionalDependencies).find((name) => existsSync(join(packages, name)))
  if (installedPackage === undefined || existsSync(join(packages, '.bin', 'node'))) return
  execSync(`npm rebuild ${installedPackage} --ignore-scripts`, { cwd: dir, env: npmEnvironment() })
}
