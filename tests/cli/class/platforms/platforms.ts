/**
 * Recreates each platform's directory layout in a temporary directory, with a fake npm that links this project's
 * packages.
 */
import { execFile, execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { unzipSync } from 'fflate'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

export interface ProcessResult {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

/** A temporary directory and the tools for one test. */
export class Workbench {
  readonly folder = createTempDir()
  /** A PATH with an npm that logs its arguments, and with the Node that runs the tests. */
  readonly #path: string

  constructor() {
    const bin = join(this.folder, 'bin')
    mkdirSync(bin)
    writeFileSync(join(bin, 'npm'), npm(join(this.folder, 'npm.log')))
    writeFileSync(join(bin, 'node'), `#!/bin/sh\nexec "${process.execPath}" "$@"\n`)
    for (const each of ['npm', 'node']) chmodSync(join(bin, each), 0o755)
    this.#path = [bin, process.env['PATH']].join(delimiter)
  }

  /**
   * Returns a PATH whose Node is too old. Its curl serves a release with the fake npm and the Node that runs the tests.
   *
   * @param checksum The release's published SHA-256, which is correct by default.
   */
  withOldNode(checksum?: string): string {
    const bin = createTempDir()
    const archive = `node-v26.0.0-linux-${process.arch}.tar.gz`
    execFileSync('tar', ['-czf', join(bin, archive), '-C', this.folder, './bin'])
    const published = checksum ?? hash('sha256', readFileSync(join(bin, archive)))
    writeFileSync(join(bin, 'SHASUMS256.txt'), `${published}  ${archive}\n${published}  node-v26.0.0-win-x64.zip\n`)
    const curl = `for url; do :; done; cp "${bin}/\${url#https://nodejs.org/dist/latest-v26.x/}" .`
    for (const [name, script] of Object.entries({ node: 'exit 3', npm: 'exit 3', 'apt-get': '', curl }))
      writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
    return [bin, process.env['PATH']].join(delimiter)
  }

  /** Runs a program and waits for it to exit. */
  run(
    program: string,
    args: readonly string[],
    env: { readonly [name: string]: string },
    cwd: string,
  ): Promise<ProcessResult> {
    return new Promise((resolve) => {
      execFile(program, args, { cwd, env: { PATH: this.#path, ...env } }, (error, stdout, stderr) => {
        resolve({ code: error === null ? 0 : Number(error.code ?? 1), stdout, stderr })
      })
    })
  }
}

/** Extracts an archive as `unzip` would, applying the Unix modes from the central directory. */
export function unzipTo(zip: Uint8Array, folder: string): void {
  const modes = modesIn(zip)
  for (const [path, data] of Object.entries(unzipSync(zip))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), data, { mode: modes.get(path)! })
  }
}

/** Reads each file's mode from its central directory header (APPNOTE.TXT, section 4.3.12). */
export function modesIn(zip: Uint8Array): Map<string, number> {
  const bytes = Buffer.from(zip)
  const modes = new Map<string, number>()
  const end = bytes.lastIndexOf(Buffer.from('PK\u0005\u0006', 'latin1'))
  let at = bytes.readUInt32LE(end + 16)
  for (let count = bytes.readUInt16LE(end + 10); count > 0; count--) {
    const name = bytes.toString('utf8', at + 46, at + 46 + bytes.readUInt16LE(at + 28))
    modes.set(name, (bytes.readUInt32LE(at + 38) >>> 16) & 0o777)
    at += 46 + bytes.readUInt16LE(at + 28) + bytes.readUInt16LE(at + 30) + bytes.readUInt16LE(at + 32)
  }
  return modes
}

/** Returns a fake npm that links third-party packages from this project and workspaces from the exported package. */
function npm(log: string): string {
  return `#!/bin/sh
set -eu
echo "$*" >> "${log}"
[ "$1" = ci ] || exit 0
test -f package-lock.json
mkdir -p node_modules/@peerlab
for each in "${join(projectRoot, 'node_modules')}"/*; do
  case "$each" in
    */@peerlab) ;;
    *) ln -s "$each" node_modules/ ;;
  esac
done
ln -s ../../engine node_modules/@peerlab/engine
ln -s ../../cli node_modules/@peerlab/cli
`
}
