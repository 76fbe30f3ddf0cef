/** Schemas for the rows of a saved session. We check them on load so that a corrupt line can't break the next start. */
import * as v from 'valibot'
import { defenses, setbacks } from '../../network/host/recovery.ts'
import { effortSchema } from '../board/effort.ts'
import { helpRowSchema, projectionSchema, sentRowSchema } from '../board/row-schemas.ts'
import { recoveriesTable } from '../protocol/network-messages.ts'
import { standingsSchema, standingsTable } from '../protocol/arena-standings.ts'
import { isJsonSafe, isValidEntry, question, nonNegativeInteger, schemaOfEntry } from '../protocol/valid-entry.ts'
import { upgradeQuestion } from '../protocol/question-kinds.ts'

const participantNumber = v.pipe(nonNegativeInteger, v.minValue(1), v.maxValue(1_000_000))
const outcome = v.optional(v.union([nonNegativeInteger, v.picklist(setbacks)]))

/** Keyed by the first word of the table's name. */
const schemas = new Map<string, v.GenericSchema>([
  ['phones', v.object({ number: participantNumber, name: v.string(), row: nonNegativeInteger })],
  ['asked', question],
  ['votes', v.union([nonNegativeInteger, v.string()])],
  [
    'questions',
    v.object({
      id: nonNegativeInteger,
      text: v.string(),
      wantedBy: v.array(nonNegativeInteger),
      isAnswered: v.boolean(),
    }),
  ],
  ['last', nonNegativeInteger],
  ['slides', v.object({ slide: nonNegativeInteger, title: v.string() })],
  ['computers', v.object({ number: participantNumber, name: v.string() })],
  ['passed', v.array(v.string())],
  ['effort', effortSchema],
  ['help', helpRowSchema],
  ['requirements', v.string()],
  ['sent', sentRowSchema],
  ['projection', projectionSchema],
  ['code', v.object({ name: v.string(), className: v.string() })],
  ['arena', v.record(v.string(), v.string())],
  [standingsTable, standingsSchema],
  [
    recoveriesTable,
    v.object({
      address: nonNegativeInteger,
      name: v.string(),
      isBot: v.boolean(),
      partition: outcome,
      attack: outcome,
      defense: v.optional(v.picklist(defenses)),
      round: v.optional(nonNegativeInteger),
    }),
  ],
])

/** A null value deletes the row. Unknown tables may hold any JSON value. */
export function isValidRow(table: string, key: string, value: unknown): boolean {
  if (table === 'entries') return isValidEntry([key, value])
  const schema = schemas.get(table.split(' ')[0]!)
  return isJsonSafe(value) && (value === null || schema === undefined || v.is(schema, value))
}

/** Converts a row's value from formats 1 and 2, whose questions had no `kind`. */
export function upgradeValue(table: string, key: string, value: unknown): unknown {
  const schema = table === 'entries' ? schemaOfEntry(key) : schemas.get(table)
  return schema === question ? upgradeQuestion(value) : value
}
