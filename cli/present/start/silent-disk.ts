import { statfsSync } from 'node:fs'

/**
 * Disks of which Linux reports nothing that another system has changed, by their numbers in `man statfs`: Windows drives in
 * WSL (9p), NFS, three versions of SMB, and FUSE, as Docker Desktop and virtual machines share folders.
 */
const silent = new Set([0x01021997, 0x6969, 0x517b, 0xff534d42, 0xfe534d42, 0x65735546])

/** Whether Vite has to look at files again and again to notice that they were saved. */
export function isSilentDisk(
  folder: string,
  measure: (folder: string) => { readonly type: number } = statfsSync,
): boolean {
  return process.platform === 'linux' && silent.has(measure(folder).type)
}
