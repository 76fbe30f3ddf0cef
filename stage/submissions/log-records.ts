/** The lines of a submissions log. */
import * as v from 'valibot'
import { safeFileName } from '../../course/labs/submission/helper-files.ts'
import { parseJsonLine, readLog } from '../../shared/append-only-file.ts'
import { isSourcePath } from '../labs/uploaded-files.ts'
import { isSameText } from './identity.ts'

export const logFormat = { peerlab: 'submissions', version: 2 } as const

const timestamp = v.pipe(v.string(), v.isoTimestamp())

const startSchema = v.object({
  startedAt: timestamp,
  /** The name of the session's file, which has the votes. It only exists once the session has something to save. */
  session: v.string(),
  /** Set if only the presenter saw the slides. */
  isUnshared: v.optional(v.literal(true)),
  /** Omitted unless participants were shown a plan with labs. */
  plan: v.optional(v.object({ name: v.string(), labs: v.array(v.string()) })),
  /** Whether the hints had the answers. Format 1 doesn't say. */
  hasAnswers: v.optional(v.boolean()),
})

const format1Fields = {
  /** A hash of the computer's secret ID. */
  computer: v.string(),
  name: v.string(),
  id: v.string(),
  lab: v.string(),
  submittedAt: timestamp,
  /** These paths end up in an archive that the presenter may extract. */
  files: v.record(
    v.pipe(v.string(), v.regex(safeFileName)),
    v.record(v.pipe(v.string(), v.check(isSourcePath)), v.string()),
  ),
}

const format1Schema = v.object(format1Fields)

const entrySchema = v.object({
  ...format1Fields,
  /** Tells apart the people who share a computer. It stays the same if one of them corrects their name or ID. */
  person: v.string(),
})

/** The server has started, or the presenter has opened other slides. */
export type Start = v.InferOutput<typeof startSchema>

export type LogEntry = v.InferOutput<typeof entrySchema>

export interface LogContents {
  readonly starts: Start[]
  readonly entries: LogEntry[]
  /** The number of lines that we couldn't load. A crash can tear the last one, which then has no receipt. */
  skippedLines: number
}

/** @throws If the file exists but can't be read. */
export function readRecords(file: string): LogContents {
  const { header, lines = [] } = readLog(file, logFormat) ?? {}
  const contents: LogContents = { starts: [], entries: [], skippedLines: 0 }
  for (const line of lines.filter((each) => each.trim() !== '')) {
    const saved = parseJsonLine(line)
    const isFormat1 = header?.version !== logFormat.version && v.is(format1Schema, saved)
    const record = isFormat1 ? { person: inferPerson(saved, contents.entries), ...saved } : saved
    if (v.is(startSchema, record)) contents.starts.push(record)
    else if (v.is(entrySchema, record)) contents.entries.push(record)
    else contents.skippedLines++
  }
  return contents
}

/** Format 1 never asked about a change, so another name or another ID is another person. */
function inferPerson({ computer, name, id }: Omit<LogEntry, 'person'>, earlier: readonly LogEntry[]): string {
  const namesakes = earlier.filter((each) => each.computer === computer && isSameText(each.name, name))
  const otherIds = namesakes.filter((each) => id !== '' && each.id !== '' && !isSameText(each.id, id))
  const same = namesakes.findLast(({ person }) => otherIds.every((other) => other.person !== person))
  return same?.person ?? `${format1Prefix}${earlier.length}`
}

const format1Prefix = 'line '

/** Whether we only guessed that a person differs from the others on their computer. */
export const isInferred = (person: string): boolean => person.startsWith(format1Prefix)
