/**
 * The database holds no absolute path, so that a class can move. It stores each one relative to the results directory,
 * between two NUL characters, which lets us find it again in a sentence. Two NULs in a row stand for one.
 */
import { existsSync, readFileSync } from 'node:fs'
import { isAbsolute, join, relative, resolve } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import type { StoredTerm } from '../term/assignment.ts'

/** Returns a function that converts the class's paths wherever they occur in a text. */
export function pathEncoder({ settings, uploads }: StoredTerm, directory: string): (text: string) => string {
  const { classFile, inputs = [], savedOptions = {} } = settings
  const downloads = uploads.map(({ download }) => download)
  const paths = [...new Set([directory, classFile, ...inputs, ...Object.values(savedOptions), ...downloads])]
    .filter((path = '') => isAbsolute(path))
    .map((path = '') => RegExp.escape(path))
    .sort((a, b) => b.length - a.length)
  const pattern = new RegExp([...paths, '\0'].join('|'), 'g')
  const encode = (path: string): string => relative(directory, path).replaceAll('\\', '/') || '.'
  return (text) => text.replace(pattern, (match) => (match === '\0' ? '\0\0' : `\0${encode(match)}\0`))
}

export function decodePaths(text: string, directory: string): string {
  const decode = (path: string): string => (path === '' ? '\0' : locate(path, directory))
  return text
    .split('\0')
    .map((part, i) => (i % 2 === 0 ? part : decode(part)))
    .join('')
}

/** Lists where a results directory has been, latest first, so that we can find the files that didn't move with it. */
export const locationsFile = 'class.sqlite.locations'

export function recordLocation(directory: string): void {
  const known = readLocations(directory)
  if (known[0] !== directory) writeAtomically(join(directory, locationsFile), [directory, ...known].join('\n'))
}

function readLocations(directory: string): string[] {
  const file = join(directory, locationsFile)
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []
}

/** If a former location still has results, the files around it are theirs, so a copy never uses the original's. */
function locate(path: string, directory: string): string {
  const vacated = readLocations(directory).filter((each) => !existsSync(join(each, locationsFile)))
  const candidates = [directory, ...vacated].map((each) => resolve(each, path))
  return candidates.find((each) => existsSync(each)) ?? candidates[0]!
}
