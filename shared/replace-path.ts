import { existsSync, readdirSync, renameSync, rmdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { isJunk } from './junk-files.ts'

/** Windows returns these errors while a virus scanner, Excel, or a preview pane has the file open. */
const busyCodes = ['EPERM', 'EACCES', 'EBUSY']
const retryDelayMs = 50
/** Long enough for a virus scanner to finish with one file, or with a directory of newly written files. */
const retryTimeoutMs = { file: 1000, folder: 10_000 }

/** Renames a file or directory, replacing the destination. Retries for a limited time if either path is in use. */
export function replacePath(from: string, to: string, rename = renameSync): void {
  let timeoutMs: number | undefined
  for (let waitedMs = 0; ; waitedMs += retryDelayMs) {
    try {
      return rename(from, to)
    } catch (error) {
      timeoutMs ??=
        statSync(from, { throwIfNoEntry: false })?.isDirectory() === true ? retryTimeoutMs.folder : retryTimeoutMs.file
      if (waitedMs >= timeoutMs || !busyCodes.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryDelayMs)
    }
  }
}

/** Renames a directory to a path that's missing or looks empty. Junk there is kept, since it may be an editor's backup. */
export function replaceEmptyDirectory(from: string, to: string): void {
  if (existsSync(to)) {
    for (const name of readdirSync(to).filter(isJunk)) replacePath(join(to, name), join(from, name))
    rmdirSync(to)
  }
  replacePath(from, to)
}
