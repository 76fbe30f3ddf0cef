import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { readPackedManifest, writeManifest, type PackageManifest } from '../packed-manifest.ts'
import { projectRoot } from '../../shared/project.ts'
import { runNpm } from '../../shared/run-npm.ts'

/**
 * Extracts the package into a temporary directory, calls `work`, and then removes the directory.
 *
 * @param file a tarball from `npm pack`. If it's undefined, we pack the project first.
 */
export function withUnpacked(
  file: string | undefined,
  work: (folder: string, manifest: PackageManifest) => void,
): void {
  using tempDir = createTempFolder('package')
  if (file === undefined) runNpm(projectRoot, 'pack', '--pack-destination', tempDir.path)
  const input = readFileSync(file ?? join(tempDir.path, readdirSync(tempDir.path)[0]!))
  const folder = join(tempDir.path, 'package')
  execFileSync('tar', ['-xzf', '-'], { cwd: tempDir.path, input })
  const manifest = readPackedManifest(folder)
  writeManifest(folder, manifest)
  work(folder, manifest)
}
