/** The schemas of the board's rows in a saved session. */
import * as v from 'valibot'

export const helpRowSchema = v.object({
  name: v.string(),
  seat: v.string(),
  question: v.string(),
  error: v.string(),
  lab: v.string(),
  askedAt: v.number(),
  /** What was failing at the time of the request, which is what `error` describes. */
  failure: v.optional(v.object({ task: v.string(), rule: v.optional(v.string()) })),
  /** The error of the last check since the request. */
  latestError: v.optional(v.string()),
})

export const sentRowSchema = v.object({
  id: v.string(),
  lab: v.string(),
  number: v.number(),
  name: v.string(),
  files: v.record(v.string(), v.string()),
})

const member = v.object({ key: v.string(), task: v.string(), rule: v.optional(v.string()), isFixed: v.boolean() })
export const projectionSchema = v.variant('kind', [
  v.object({ kind: v.literal('progress'), lab: v.string() }),
  v.object({ kind: v.literal('code'), lab: v.string(), code: v.object({ lines: v.array(v.string()) }) }),
  v.object({
    kind: v.literal('rule'),
    lab: v.string(),
    card: v.object({ question: v.string() }),
    members: v.pipe(v.array(member), v.nonEmpty()),
  }),
])
