import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../shared/write-atomically.ts'

type Names = { readonly [name: string]: string }

export interface PackageManifest {
  readonly name: string
  readonly version: string
  readonly bin: Names
  readonly dependencies: Names
  readonly optionalDependencies?: Names
  readonly bundleDependencies: readonly string[]
}

/** What only authors need. npm would also build again whatever has workspaces or a script called "build". */
const forAuthors = ['workspaces', 'scripts', 'devDependencies', 'overrides', 'allowScripts']

/**
 * The command in the project's own manifest. If it were called `peerlab` there, `npx peerlab` would install the clone into
 * npm's cache at each call, which takes seconds; so npx finds the link that `npm ci` has made. Where there is none yet, the
 * shell says that this name is not found. Where somebody has installed the sources from git, npx takes the first command of
 * the package `peerlab`, whatever its name is.
 */
const nameInClone = 'peerlab-needs-npm-ci'

/** The manifest of a package's folder as others install it. */
export function readPackedManifest(folder: string): PackageManifest {
  const { bin, ...manifest } = readManifest(folder)
  const fields = Object.entries(manifest).filter(([name]) => !forAuthors.includes(name))
  return { ...Object.fromEntries(fields), bin: { peerlab: Object.values(bin)[0]! } } as unknown as PackageManifest
}

/** Writes it whole or not at all. */
export function writeManifest(folder: string, manifest: PackageManifest): void {
  writeAtomically(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
}

/**
 * Gives the command its own name in the manifest of a clone while `npm pack` reads that, and takes it away again: npm packs
 * the file as it is on the disk.
 */
export function nameCommand(folder: string, isPacking: boolean): void {
  const manifest = readManifest(folder)
  const program = manifest.bin[nameInClone]
  if (program === undefined || isPacking === 'peerlab' in manifest.bin) return
  writeManifest(folder, { ...manifest, bin: { [nameInClone]: program, ...(isPacking ? { peerlab: program } : {}) } })
}

const readManifest = (folder: string): PackageManifest =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as PackageManifest
