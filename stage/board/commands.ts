import * as v from 'valibot'
import { maxPromptChars, type BoardCommand } from '../protocol/lab-board.ts'

const id = v.pipe(v.string(), v.maxLength(200))

export const boardCommandSchema = v.variant('action', [
  v.object({ action: v.literal('show-rule'), lab: id, id, question: v.pipe(v.string(), v.maxLength(maxPromptChars)) }),
  v.object({
    action: v.literal('show-code'),
    id,
    file: id,
    firstLine: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  }),
  v.object({ action: v.literal('show-progress'), lab: id }),
  v.object({ action: v.literal('show-slide') }),
  v.object({ action: v.picklist(['preview-code', 'dismiss-code', 'mark-helped']), id }),
  v.object({ action: v.literal('offer-help'), ids: v.array(id) }),
]) satisfies v.GenericSchema<BoardCommand>
