import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { safeLine } from '../../../shared/safe-text.ts'
import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { labsFolder } from '../../grading/lab/lab-folders.ts'
import { detectInDirectory, languageNames, languageOfFile, workingLanguage } from '../../grading/languages/index.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'

/** A lab file that plays in the arena. */
export interface EnteredFile {
  readonly name: string
  readonly folder: string
  /** A path relative to `folder`. Its extension determines the language. */
  readonly file: string
}

export interface Players {
  readonly files: readonly EnteredFile[]
  /** Messages that explain who was excluded and why, or which of several files was chosen. */
  readonly notes: readonly string[]
}

/** In some games, players can also write the attacker. */
export const attackerFile = 'attacker.ts'

export const codeFilePattern = /\.(?:[cm]?[jt]s|rs|go)$/

/** Adds the language to the name of a player who doesn't use TypeScript, as in `ada (Rust)`. */
export function displayName({ name, file }: EnteredFile): string {
  const language = languageOfFile(file)
  return language === undefined ? name : `${name} (${languageNames[language]})`
}

/**
 * Returns the files in a player's directory, which must be a lab directory or contain one. Returns an empty list
 * otherwise.
 */
export function playerFiles(manifest: Manifest, path: string, name = playerNameForDir(path)): readonly EnteredFile[] {
  const { id } = manifest
  const candidateDirs = [path, join(path, id), join(path, 'labs', id)]
  const find = (file: string, player: string): readonly EnteredFile[] => {
    const folder = candidateDirs.find((dir) => existsSync(join(dir, file)))
    return folder === undefined ? [] : [{ name: player, folder, file }]
  }
  const folder = candidateDirs.find((dir) => hasMainFile(manifest, dir))
  const main = folder === undefined ? [] : [{ name, folder, file: mainFileIn(manifest, folder) }]
  return [...main, ...find(attackerFile, `${name} (attacker)`)]
}

/** Returns the path of the main file in the language that the player has worked in. */
function mainFileIn(manifest: Manifest, folder: string): string {
  const language = isOwnLab(folder) ? workingLanguage(manifest) : undefined
  try {
    const { source } = detectInDirectory(manifest, folder, { language })
    return source === undefined ? manifest.files[0]! : join(source.dir, source.main)
  } catch (error) {
    if (!(error instanceof LabProblem)) throw error
    throw new UsageError(`Couldn't read the code in ${formatArgument(folder)}: ${error.message}.`)
  }
}

function hasMainFile(manifest: Manifest, dir: string): boolean {
  return existsSync(join(dir, manifest.files[0]!)) || existsSync(join(dir, mainFileIn(manifest, dir)))
}

export function isOwnLab(folder: string): boolean {
  return resolve(dirname(folder)) === resolve(labsFolder)
}

/**
 * Returns the player name for a directory. Labs in the workspace belong to the current user, so they're named "yours".
 */
export function playerNameForDir(folder: string): string {
  const labDir = folder.replace(/[\\/](?:rust|rust[\\/]src|go)$/, '')
  return isOwnLab(labDir) ? 'yours' : safeLine(basename(labDir), 40)
}
