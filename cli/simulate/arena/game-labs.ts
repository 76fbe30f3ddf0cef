import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'

/** The labs that have a game. */
export function gameLabs(): readonly Manifest[] {
  return readManifests().filter(({ id }) => existsSync(join(foldersOf(id).source, 'contract', 'game.ts')))
}
