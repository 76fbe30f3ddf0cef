import { arenaSlots, type ArenaPlayer } from '../../../stage/labs/session-arena.ts'
import { isStarterText } from '../../grading/lab/is-starter-text.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { minPlayersWithoutBots, writeBots } from '../../simulate/arena/bots.ts'
import { attackerFile, playerFiles } from '../../simulate/arena/players.ts'
import { withUniqueNames } from '../../simulate/arena/read-files.ts'
import { playFiles } from '../../simulate/arena/run-arena.ts'
import { writeUpload } from './write-upload.ts'

/** Plays the participants' code with the seeds from 1 to `seedCount`, and returns the result as JSON. */
export async function playUploads(lab: string, players: readonly ArenaPlayer[], seedCount: number): Promise<string> {
  const manifest = findManifest(lab)
  using folders = new DisposableStack()
  const entered = players.flatMap(({ name, files }) =>
    playerFiles(manifest, folders.use(writeUpload(files)).path, name)
      // Every participant has a copy of the starter attacker, so an attacker only plays if it has been modified.
      .filter(({ file }) => file !== attackerFile || !isStarterText(files[file]!, manifest, file)),
  )
  const needsBots = entered.length < minPlayersWithoutBots
  const bots = needsBots ? await writeBots(manifest, folders.use(createTempFolder('bots')).path) : []
  const seeds = Array.from({ length: seedCount }, (_, i) => i + 1)
  return JSON.stringify(await playFiles(manifest, [withUniqueNames(entered), bots], { seeds, concurrency: arenaSlots }))
}
