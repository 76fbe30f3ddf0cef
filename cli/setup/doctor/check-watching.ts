import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { onSave } from '../../labs/watch/on-save.ts'
import type { Finding } from '../../shared/finding.ts'
import { inOwnFolder } from '../../shared/in-own-folder.ts'

const check = 'file-watching'
/** Between two looks at the clock, in ms: other checks may stop this process for seconds, which then count as one look. */
const step = 100

/** Saves a file beside the labs, and waits until it is noticed as `peerlab lab watch` notices it. */
export async function checkWatching(workspace: string, watch = onSave, patience = 50 * step): Promise<Finding> {
  if (await inOwnFolder(workspace, (folder) => isNoticed(folder, watch, patience))) {
    return { check, message: 'A saved file is noticed.' }
  }
  return {
    check,
    message: `A file saved in ${workspace} was not noticed within ${patience / 1000} seconds.`,
    fix: 'Move Peerlab to a folder on a disk of this computer.',
  }
}

function isNoticed(folder: string, watch: typeof onSave, patience: number): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (isNoticed: boolean): void => {
      clearInterval(timer)
      stop()
      resolve(isNoticed)
    }
    const stop = watch(folder, () => end(true))
    let left = patience / step
    const timer = setInterval(() => --left <= 0 && end(false), step)
    writeFileSync(join(folder, 'saved.ts'), 'export {}\n')
  })
}
