import { statSync } from 'node:fs'
import { basename, dirname, extname, resolve } from 'node:path'
import { isLabFolder } from '../../../course/labs/submission/name-variants.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatArgument } from '../../shared/format.ts'
import { safeLine } from '../../../shared/safe-text.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { isMainFile, isProjectFolder } from '../../class/submissions/lab-languages.ts'
import {
  codeFilePattern,
  displayName,
  playerNameForDir,
  playerFiles,
  type EnteredFile,
  type Players,
} from './players.ts'
import { readArchive, readDirectory, readSubmissions } from './read-submissions.ts'

/**
 * Finds the players in the command's arguments. Each path is a code file, one player's directory or ZIP file, or a
 * download of a whole class. Throws if a path has no player at all.
 *
 * @param scratch a temporary directory for copies of the submitted code
 */
export async function readFiles(manifest: Manifest, paths: readonly string[], scratch: string): Promise<Players> {
  const found: Players[] = []
  for (const path of paths) {
    const players = await playersAt(manifest, path, scratch)
    if (players.files.length === 0) {
      throw new UsageError(
        [`No files for lab ${manifest.id} found in ${formatArgument(path)}.`, ...players.notes.slice(0, 10)].join('\n'),
        `Pass files such as ${manifest.files[0]!}, or a directory or ZIP file of submissions.`,
      )
    }
    found.push(players)
  }
  return { files: withUniqueNames(found.flatMap(({ files }) => files)), notes: found.flatMap(({ notes }) => notes) }
}

async function playersAt(manifest: Manifest, argument: string, scratch: string): Promise<Players> {
  const path = resolve(argument)
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats === undefined) throw new UsageError(`No such file or directory: ${formatArgument(argument)}`)
  const isArchive = stats.isFile() && /\.zip$/i.test(path)
  if (stats.isFile() && !isArchive)
    return { files: codeFilePattern.test(path) ? [toEnteredFile(manifest, path)] : [], notes: [] }

  const own = isArchive ? [] : playerFiles(manifest, path)
  // A copy of the course also has the lab's file in other directories, such as the solutions. Those copies don't count
  // as players.
  if (own.some(({ folder }) => folder !== path)) return readDirectory(manifest, path, scratch)
  const { submissions, ...download } = await readSubmissions(manifest, path, scratch)
  const hasOnePlayer =
    submissions.length < 2 || submissions.some((name) => isLabFolder(name, [manifest]) || isProjectFolder(name))
  if (isArchive && hasOnePlayer) {
    const player = await readArchive(manifest, path, scratch)
    if (player.files.length > 0) return player
  }
  if (own.length === 0) return download

  // The lab's file is directly in this directory, so we treat it as one player's submission unless several
  // subdirectories also have that file.
  const others = download.files.filter(
    ({ name, file, folder }) => isMainFile(file, [manifest]) && folder !== path && !isProjectFolder(name),
  )
  if (others.length > 1) return download
  const reason = `${formatArgument(argument)} has its own ${own[0]!.file}, so it counts as one player`
  const { files, notes } = await readDirectory(manifest, path, scratch)
  return { files, notes: [...others.map(({ name }) => `${name} doesn't play separately: ${reason}.`), ...notes] }
}

function toEnteredFile(manifest: Manifest, path: string): EnteredFile {
  const file = basename(path)
  const name =
    manifest.files.includes(file) || isMainFile(file, [manifest])
      ? playerNameForDir(dirname(path))
      : basename(file, extname(file))
  return { name: safeLine(name, 40) || 'file', folder: dirname(path), file }
}

/** Appends an unused number to each name that's a duplicate within its language. */
export function withUniqueNames(files: readonly EnteredFile[]): readonly EnteredFile[] {
  const taken = new Set(files.map(({ name }) => name))
  return files.map((entry, i) => {
    if (files.findIndex((other) => displayName(other) === displayName(entry)) === i) return entry
    let number = 2
    while (taken.has(`${entry.name} ${number}`)) number++
    const name = `${entry.name} ${number}`
    taken.add(name)
    return { ...entry, name }
  })
}
