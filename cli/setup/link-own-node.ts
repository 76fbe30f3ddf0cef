import { existsSync } from 'node:fs'
import { join } from 'node:path'
import cli from '../package.json' with { type: 'json' }
import { runNpm } from '../shared/run-npm.ts'

/**
 * Lets npm's scripts in a folder run on the Node of its packages. npm 10 does not link its program: the packages for other
 * systems, which are not installed, have one of the same name.
 */
export function linkOwnNode(folder: string): void {
  const packages = join(folder, 'node_modules')
  const own = Object.keys(cli.optionalDependencies).find((name) => existsSync(join(packages, name)))
  if (own === undefined || existsSync(join(packages, '.bin', 'node'))) return
  runNpm(folder, 'rebuild', own, '--ignore-scripts', '--silent')
}
