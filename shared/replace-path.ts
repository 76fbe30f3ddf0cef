import { renameSync, statSync } from 'node:fs'

/** Windows refuses in this way while a virus scanner, Excel or a preview has the file open. */
const busy = ['EPERM', 'EACCES', 'EBUSY']
const pause = 50
/** In ms: a scanner is done by then with a file, and with all that a folder was just filled with. */
const patience = { file: 1000, folder: 10_000 }

/** Renames a file or folder over what is there. Where that is refused it tries again for a while. */
export function replacePath(from: string, to: string, rename = renameSync): void {
  let atMost: number | undefined
  for (let waited = 0; ; waited += pause) {
    try {
      return rename(from, to)
    } catch (error) {
      atMost ??= statSync(from, { throwIfNoEntry: false })?.isDirectory() === true ? patience.folder : patience.file
      if (waited >= atMost || !busy.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pause)
    }
  }
}
