import { join } from 'node:path'
import { readLabFile } from '../../course/labs/lab-file.ts'

/** What is thrown when a line goes on with the one before it: `rumors is not a function, at gossip.ts:78`. */
const thrown =
  /TypeError: [^\n]*(?: is not a function| properties of (?:undefined|null) \([^\n]*\)|create property [^\n]*), at ([\w.-]+):(\d+)/

const maxSize = 1 << 20

/** Adds the likely cause to a message where the file has a line that begins with ( or [, right where the code threw. */
export function withMissingSemicolon(message: string, folder: string): string {
  const [error, file, place] = thrown.exec(message) ?? []
  if (error === undefined || message.includes('put a ;')) return message
  const lines = linesOf(folder, file!)
  // V8 names the line on which the expression begins, or the one on which it goes on.
  const line = [Number(place), Number(place) + 1].find((each) => goesOn(lines, each - 1))
  if (line === undefined) return message
  const sign = lines[line - 1]!.trim()[0]!
  return message.replace(
    error,
    () =>
      `${error}. Line ${line} begins with ${sign} and so belongs to the line before it: put a ; in front of the ${sign}`,
  )
}

function linesOf(folder: string, file: string): readonly string[] {
  try {
    return readLabFile(join(folder, file), file, maxSize).text.split(/\r?\n/)
  } catch {
    return [] // the place is in another folder, or the file has changed since then
  }
}

/** Whether this line begins with a bracket, and the code before it could have ended. */
function goesOn(lines: readonly string[], at: number): boolean {
  if (!/^\s*[([]/.test(lines[at] ?? '')) return false
  const before = lines.slice(0, at).map((line) => line.replace(/\/\/.*$/, '').trimEnd())
  return /[\w$)\]}'"`]$/.test(before.findLast((line) => line.trim() !== '') ?? '')
}
