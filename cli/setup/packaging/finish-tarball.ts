/**
 * npm's `postpack` script: replaces the clone's manifest with the published one in the tarball that `npm pack` has just
 * written. Editing package.json while npm packs would be faster, but an interrupted pack would leave the clone without
 * its scripts.
 */
import { resolve } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { npmPack } from '../../shared/run-npm.ts'
import { withUnpacked } from './unpacked.ts'

const { env } = process
const hasTarball = env['npm_command'] === 'pack' && env['npm_config_dry_run'] !== 'true'

if (hasTarball) {
  const name = `${env['npm_package_name']}-${env['npm_package_version']}.tgz`
  const file = resolve(env['INIT_CWD'] ?? '.', env['npm_config_pack_destination'] ?? '.', name)
  withUnpacked(file, (dir) => writeAtomically(file, npmPack(dir)))
}
