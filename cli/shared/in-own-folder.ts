import { mkdirSync, mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { tidyUp } from './remove-folder.ts'

/** Does something in a new folder beside the labs, on the disk that Peerlab works on, and takes the folder away. */
export async function inOwnFolder<T>(workspace: string, work: (folder: string) => T | Promise<T>): Promise<T> {
  const parent = join(workspace, '.peerlab')
  mkdirSync(parent, { recursive: true })
  const folder = mkdtempSync(join(parent, 'doctor-'))
  const remove = (): void => tidyUp(folder)
  process.once('exit', remove)
  try {
    return await work(folder)
  } finally {
    process.off('exit', remove)
    remove()
  }
}
