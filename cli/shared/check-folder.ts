import { CouldNotRun } from './failure.ts'
import type { Finding } from './finding.ts'

const check = 'folder'

/** In an address, # ends the path and % begins an escape; brackets, * and $ mean something in patterns of files. */
const special = /[#%?*$"[\]{}]|[!+@](?=\()/g

/**
 * Whether decks can be built in the folder.
 *
 * @param isBuilt they are there already, and can be shown from any folder
 */
export function checkFolder(root: string, isBuilt = false): Finding {
  const found = isBuilt ? '' : [...new Set(root.match(special))].join(' ')
  if (found === '') return { check, message: `The slides can be shown from ${root}` }
  return {
    check,
    message: `The path ${root} contains ${found}, and slides built there stay white.`,
    fix: `Rename that folder, or move Peerlab to a path without ${found}.`,
  }
}

/** Refuses a folder in which slides would stay white. */
export function requireFolder(root: string): void {
  const { message, fix } = checkFolder(root)
  if (fix !== undefined) throw new CouldNotRun(message, fix)
}
