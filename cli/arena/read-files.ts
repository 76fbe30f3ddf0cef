import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname, extname, join, resolve } from 'node:path'
import { WrongUse } from '../failure.ts'
import { formatArgument } from '../format.ts'
import { safeLine } from '../formats/safe-text.ts'
import { labsFolder } from '../labs/lab-folders.ts'
import type { Manifest } from '../labs/manifest.ts'

/** A lab file that somebody enters. */
export interface EnteredFile {
  readonly name: string
  readonly folder: string
  readonly file: string
}

/** In some games people write the attacker too. */
export const attackerFile = 'attacker.ts'

/** What a file may be written in. */
const code = /\.[cm]?[jt]s$/

/**
 * Finds the lab files of different people: files of any name, folders with the lab's file in it, and folders with many of
 * both. Who has the lab's usual file name is called by the folder.
 */
export function readFiles(manifest: Manifest, paths: readonly string[]): readonly EnteredFile[] {
  const found = paths.flatMap((path) => {
    const files = filesAt(manifest, resolve(path))
    if (files.length > 0) return files
    if (!existsSync(path)) throw new WrongUse(`There is no file or folder ${formatArgument(path)}.`)
    throw new WrongUse(
      `${formatArgument(path)} has no file of the lab ${manifest.id}.`,
      `Give files such as ${manifest.files[0]!}, or a folder with one file or folder for each person.`,
    )
  })
  return withOwnNames(found)
}

function filesAt(manifest: Manifest, path: string): readonly EnteredFile[] {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (stats === undefined) return []
  if (stats.isFile()) return code.test(path) ? [entered(manifest, path)] : []
  const own = usualFiles(manifest, path)
  if (own.length > 0) return own
  return readdirSync(path, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry): readonly EnteredFile[] => {
      const inside = join(path, entry.name)
      if (entry.name.startsWith('.')) return []
      if (entry.isFile()) return code.test(entry.name) ? [entered(manifest, inside)] : []
      return usualFiles(manifest, inside)
    })
}

/** In a folder, or in a folder of it that is named after the lab, as in a submission. */
function usualFiles({ id, files }: Manifest, path: string): readonly EnteredFile[] {
  const places = [path, join(path, id), join(path, 'labs', id)]
  const find = (file: string, name: string): readonly EnteredFile[] => {
    const folder = places.find((each) => existsSync(join(each, file)))
    return folder === undefined ? [] : [{ name, folder, file }]
  }
  const name = nameOfFolder(path)
  return [...find(files[0]!, name), ...find(attackerFile, `${name} (attacker)`)]
}

function entered({ files }: Manifest, path: string): EnteredFile {
  const file = basename(path)
  const name = files.includes(file) ? nameOfFolder(dirname(path)) : basename(file, extname(file))
  return { name: safeLine(name, 40) || 'file', folder: dirname(path), file }
}

/** The files of the workspace are those of whoever types the command. */
function nameOfFolder(folder: string): string {
  return resolve(dirname(folder)) === resolve(labsFolder) ? 'yours' : safeLine(basename(folder), 40)
}

/** Of two files with one name, the second gets a number that no other name has. */
function withOwnNames(files: readonly EnteredFile[]): readonly EnteredFile[] {
  const taken = new Set(files.map(({ name }) => name))
  return files.map((each, i) => {
    if (files.findIndex(({ name }) => name === each.name) === i) return each
    let number = 2
    while (taken.has(`${each.name} ${number}`)) number++
    const name = `${each.name} ${number}`
    taken.add(name)
    return { ...each, name }
  })
}
