import { rmSync } from 'node:fs'

/** Removes a folder with all that is in it. While a virus scanner has a file of it open, Windows refuses: it tries again. */
export function removeFolder(path: string): void {
  // Each pause is 50 ms longer than the last: 3 seconds together.
  rmSync(path, { recursive: true, force: true, maxRetries: 10, retryDelay: 50 })
}

/** The same for a folder that is only in the way: if it cannot be removed it stays, and nobody loses work for that. */
export function tidyUp(path: string): void {
  try {
    removeFolder(path)
  } catch {
    // The next build or the system clears it away.
  }
}
