import { fieldsOf, type Effect } from '@peerlab/engine/judging'
import { unwrap } from '@peerlab/engine/measures'
import type { Moment, PacketFate } from './causality.ts'
import type { ValueFormatter } from './format-value.ts'
import type { HandlerCall } from './replay.ts'
import { dataRow, type StateRow } from './state-rows.ts'
import type { SourceLine } from './tracer.ts'

/** A call that a handler made to its host. */
export interface Action {
  readonly text: string
  readonly data?: StateRow
  /** Describes a send or a report without its data, for display next to the code. */
  readonly summary?: string
  /** The line of the student's code that made the call, directly or through the library. */
  readonly site?: SourceLine | undefined
  /** Where a sent message arrived. */
  readonly delivery?: Moment
  readonly dropReason?: string
}

const maxActions = 200

export function titleOf({ input }: HandlerCall, format: ValueFormatter): string {
  switch (input?.kind) {
    case undefined:
      return 'crash'
    case 'start':
      return 'start'
    case 'command':
      return `command ${describeMessage(input.command, format)}`
    case 'message':
      return `${describeMessage(unwrap(input.message), format)} from ${format.address(input.from)}`
    case 'timer':
      return `timer ${format.data(input.name, 60)}`
  }
}

/** Adds the flags and the number that tell messages of one type apart, as in `DATA+SYN 4`. */
function describeMessage(message: { readonly type: string }, format: ValueFormatter): string {
  const { flags, id } = fieldsOf(message)
  const name = [message.type, ...(Array.isArray(flags) ? flags.map(String) : [])].join('+').slice(0, 60)
  return typeof id === 'number' ? `${name} ${format.data(id)}` : name
}

export function inputOf({ input }: HandlerCall, format: ValueFormatter): StateRow | undefined {
  if (input?.kind === 'message') return dataRow(input.message, format)
  if (input?.kind === 'timer' && input.payload !== undefined) return dataRow(input.payload, format)
  return input?.kind === 'command' ? dataRow(input.command, format) : undefined
}

export function errorOf({ reply }: HandlerCall, format: ValueFormatter, site?: SourceLine): string | undefined {
  if (reply.ok) return undefined
  const { name, message, stack = '' } = reply.error
  // A panic's stack is already a place in the student's file.
  const location = site ? `${site.file}:${site.line}` : /[\s(@]([\w./-]+\.(?:rs|go):\d+):\d+/.exec(stack)?.[1]
  return format.text(`${name}: ${message}${location === undefined ? '' : `, at ${location}`}`)
}

export function actionsOf({ reply }: HandlerCall, packets: readonly PacketFate[], format: ValueFormatter): Action[] {
  const effects = reply.ok ? reply.effects : []
  const unmatched = [...packets]
  const actions = effects.slice(0, maxActions).map((effect): Action => {
    if (effect.do !== 'send') return describeEffect(effect, format)
    const index = unmatched.findIndex(({ type }) => type === effect.message.type)
    const { delivery, dropReason } = index < 0 ? ({} as Partial<PacketFate>) : unmatched.splice(index, 1)[0]!
    return {
      ...describeEffect(effect, format),
      ...(delivery && { delivery }),
      ...(dropReason !== undefined && { dropReason }),
    }
  })
  return effects.length > maxActions ? [...actions, { text: `… ${effects.length - maxActions} more` }] : actions
}

function describeEffect(effect: Effect, format: ValueFormatter): Action {
  switch (effect.do) {
    case 'send':
      return {
        text: `send to ${format.address(effect.to)}`,
        summary: `sent ${effect.message.type.slice(0, 60)} to ${format.address(effect.to)}`,
        data: dataRow(effect.message, format),
      }
    case 'set-timer':
      return {
        text: `set timer ${format.data(effect.name)} for ${formatMs(effect.delay)}`,
        ...('payload' in effect && { data: dataRow(effect.payload, format) }),
      }
    case 'cancel-timer':
      return { text: `cancel timer ${format.data(effect.name)}` }
    case 'report':
      return {
        text: `report ${effect.event}`,
        summary: `reported ${effect.event.slice(0, 60)}`,
        ...('detail' in effect && { data: dataRow(effect.detail, format) }),
      }
    case 'store':
      return { text: `store ${format.data(effect.key)}`, data: dataRow(effect.value, format) }
    case 'forget':
      return { text: `delete ${format.data(effect.key)} from storage` }
  }
}

/** Returns the time in ms at which each timer is due after the given calls to one node. */
export function timersAfter(calls: readonly HandlerCall[]): Map<string, number> {
  const timers = new Map<string, number>()
  for (const { input, reply, time } of calls) {
    if (input === undefined || input.kind === 'start') timers.clear()
    else if (input.kind === 'timer') timers.delete(input.name)
    for (const effect of reply.ok ? reply.effects : []) {
      if (effect.do === 'set-timer') timers.set(effect.name, time + effect.delay)
      else if (effect.do === 'cancel-timer') timers.delete(effect.name)
    }
  }
  return timers
}

/** Uses the same unit and precision as a failure message. */
export function formatMs(ms: number): string {
  return `${Number(ms.toFixed(1))} ms`
}
