/** The shapes of a saved room's rows. We check them on loading so that a damaged line can't break the next start. */
import * as v from 'valibot'
import { isPlainData, isValidEntry, question, whole } from './valid-entry.ts'

const participantNumber = v.pipe(whole, v.minValue(1), v.maxValue(1_000_000))

/** By the first word of the table's name. */
const shapes = new Map<string, v.GenericSchema>([
  ['phones', v.object({ number: participantNumber, name: v.string(), row: whole })],
  ['asked', question],
  ['votes', v.union([whole, v.string()])],
  ['questions', v.object({ id: whole, text: v.string(), wantedBy: v.array(whole), isAnswered: v.boolean() })],
  ['last', whole],
  ['slides', v.object({ slide: whole, title: v.string() })],
  ['computers', v.object({ number: participantNumber, name: v.string() })],
  ['passed', v.array(v.string())],
  ['code', v.object({ name: v.string(), className: v.string() })],
  ['arena', v.record(v.string(), v.string())],
])

/** A null value deletes the row. Tables that this version doesn't know may hold any plain data. */
export function isValidRow(table: string, key: string, value: unknown): boolean {
  if (table === 'entries') return isValidEntry([key, value])
  const shape = shapes.get(table.split(' ')[0]!)
  return isPlainData(value) && (value === null || shape === undefined || v.is(shape, value))
}
