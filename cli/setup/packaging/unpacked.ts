import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { readPackedManifest, writeManifest, type PackageManifest } from '../packed-manifest.ts'
import { projectRoot } from '../../shared/project.ts'
import { tidyUp } from '../../shared/remove-folder.ts'
import { runNpm } from '../../shared/run-npm.ts'

/**
 * Does something with the package unpacked in a folder of its own, and removes that afterwards.
 *
 * @param file what `npm pack` has made. Default: it is made now
 */
export function withUnpacked(
  file: string | undefined,
  work: (folder: string, manifest: PackageManifest) => void,
): void {
  const place = mkdtempSync(join(tmpdir(), 'peerlab-package-'))
  try {
    if (file === undefined) runNpm(projectRoot, 'pack', '--pack-destination', place)
    const input = readFileSync(file ?? join(place, readdirSync(place)[0]!))
    const folder = join(place, 'package')
    execFileSync('tar', ['-xzf', '-'], { cwd: place, input })
    const manifest = readPackedManifest(folder)
    writeManifest(folder, manifest)
    work(folder, manifest)
  } finally {
    tidyUp(place)
  }
}

/** Packs an unpacked package again, replacing the file atomically. This is three times as fast as `npm pack`. */
export function writeTarball(dir: string, file: string): void {
  const tarball = execFileSync('tar', ['-czf', '-', basename(dir)], {
    cwd: dirname(dir),
    env: { ...process.env, COPYFILE_DISABLE: '1' }, // or macOS adds a hidden file for each file
    maxBuffer: Infinity,
  })
  writeAtomically(file, tarball)
}
