import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { foldersOf } from '../labs/lab-folders.ts'
import { readManifests, type Manifest } from '../labs/manifest.ts'

/** The labs that have a game. */
export function gameLabs(): readonly Manifest[] {
  return readManifests().filter(({ id }) => existsSync(join(foldersOf(id).source, 'contract', 'game.ts')))
}
