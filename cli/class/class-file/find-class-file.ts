import { existsSync } from 'node:fs'
import { UsageError } from '../../shared/failure.ts'
import { toFlag, type GradingRequest } from '../saved-options.ts'
import { readClassFile, type ClassFile } from './read-class-file.ts'

export const defaultClassFile = 'class.yaml'

/** The options that a class file replaces, and how the file spells each one. */
const replacedOptions = {
  labs: 'labs: [03-gossip]',
  key: 'key: ~/peerlab.key',
  roster: 'roster: roster.csv',
  columns: 'columns: { id: Student No }',
  encoding: 'encoding: windows-1250',
  dateOrder: 'dateOrder: day-first',
  timeZone: 'timeZone: Europe/Berlin',
  due: 'due: 2027-02-08',
  late: 'late: { rate: 10%/day }',
  lateMax: 'late: { rate: 10%/day, max: 50% }',
  revision: 'revisions: { 16g-on-call: 1 }',
} satisfies Partial<GradingRequest>

export function isClassFilePath(path: string): boolean {
  return /\.ya?ml$/i.test(path)
}

/** Reads the class file that `class grade` was given. Returns undefined if it was given a download instead. */
export function findClassFile(request: GradingRequest): ClassFile | undefined {
  const path = request.submissions
  if (!isClassFilePath(path)) return undefined
  if (!existsSync(path)) {
    throw new UsageError(
      `The class file ${path} doesn't exist.`,
      'Pass the path of your class file or of a download. To create a class file, run: npx peerlab class init <dir>',
    )
  }
  for (const [name, example] of Object.entries(replacedOptions)) {
    if (request[name as keyof GradingRequest] === undefined) continue
    throw new UsageError(`${toFlag(name)} can't be combined with a class file.`, `Set it in ${path}, as in: ${example}`)
  }
  return readClassFile(path)
}
