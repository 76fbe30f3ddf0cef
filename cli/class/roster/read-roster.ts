import { statSync } from 'node:fs'
import { listLabIds } from '../../grading/lab/manifest.ts'
import { note } from '../messages/message.ts'
import { rejectFutureGrades } from './moodle-times.ts'
import { readCsvText } from './read-csv-text.ts'
import { parseRoster, rosterFormatHint, type Roster, type RosterOptions } from './roster.ts'
import { asFlag } from '../spell-option.ts'

/** Reads a roster file. Throws, with the line number, for any problem that could give a student the wrong grade. */
export function readRoster(file: string, options: RosterOptions = {}): Roster {
  const { text, encoding } = readCsvText({ file, noun: 'roster', hint: rosterFormatHint }, options.encoding)
  const { spell = asFlag, label = file, zone } = options
  const parsed = parseRoster(text, file, { labs: listLabIds(), ...options })
  const sheet = parsed.sheet && {
    ...parsed.sheet,
    download: { path: label, savedAt: Math.round(statSync(file).mtimeMs) },
  }
  if (sheet !== undefined && zone !== undefined) rejectFutureGrades(sheet, zone, spell)
  const roster = { ...parsed, sheet }
  if (encoding.startsWith('utf-') || options.encoding !== undefined) return roster
  const sample = roster.students.find(({ name }) => /[^\0-\x7f]/.test(name))?.name
  const shown = sample === undefined ? '' : ` (sample name: "${sample}")`
  const guess = `The roster isn't UTF-8, so Peerlab read it as ${encoding}${shown}. If that's wrong, use ${spell('encoding')}.`
  return { ...roster, messages: [note(guess), ...roster.messages] }
}
