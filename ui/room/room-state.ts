import { readonly, ref, shallowReactive } from 'vue'
import { firstSlideLink } from '../../course/decks/deck-link.ts'
import type { EntryChange, EntryName, ServerMessage } from '../../stage/protocol/messages.ts'
import { leavePage } from '../page/leave-page.ts'

/** The shared session state, keyed by entry name. Values are immutable plain data, so shallow reactivity is enough. */
const entries = shallowReactive(new Map<string, unknown>())
const leads = ref(true)
const isRefused = ref(false)
const hasLostLead = ref(false)
/** For each entry that {@link room.save} is waiting on, the server's value and then the unacknowledged ones. */
const unsaved = new Map<string, unknown[]>()
let send: (change: EntryChange) => void = () => {}

/** This window's copy of the session state. It's local until {@link joinRoom} is called. */
export const room = {
  /** True if this is a presenter window, which can change the state. */
  leads: readonly(leads),

  /** True if the server has said that this window can't present. Until it answers, this and `leads` are both false. */
  isRefused: readonly(isRefused),

  /** True if this window's presenter token is no longer valid. */
  hasLostLead: readonly(hasLostLead),

  /** Returns an entry's latest value, or undefined if it isn't set. */
  get: <Value>(name: EntryName<Value>): Value | undefined => entries.get(name) as Value | undefined,

  /** Sets and publishes an entry. Does nothing unless this is a presenter window. See {@link EntryChange} for `goesOn`. */
  say<Value>(name: EntryName<Value>, value: NoInfer<Value> | null, goesOn = false): void {
    if (!leads.value) return
    if (value === null) entries.delete(name)
    else entries.set(name, value)
    send({ entry: [name, value], goesOn })
  },

  /**
   * Like `say`, for input that has to survive an outage, such as a hand count. If the server doesn't acknowledge it, it's
   * sent again on reconnecting, unless another window has changed the entry since.
   */
  save<Value>(name: EntryName<Value>, value: NoInfer<Value>): void {
    if (!leads.value) return
    unsaved.set(name, [...(unsaved.get(name) ?? [entries.get(name)]), value])
    room.say(name, value)
  },
}

/** Takes a handler for incoming messages, and returns a function that sends changes. */
export type Connect = (onMessage: (message: ServerMessage) => void) => (change: EntryChange) => void

/** If the server doesn't respond in time, we show the slides anyway. */
const joinTimeoutMs = 2000

/** Resolves when this window has received the session state, or after a timeout. */
export function joinRoom(connect: Connect): Promise<void> {
  leads.value = false
  return new Promise((resolve) => {
    setTimeout(resolve, joinTimeoutMs)
    send = connect((message) => {
      applyMessage(message)
      resolve()
    })
  })
}

let sessionId: string | undefined

function applyMessage({ entries: updates, welcome, answers }: ServerMessage): void {
  if (welcome !== undefined) {
    if (sessionId !== undefined && sessionId !== welcome.room) return restartForNewSession()
    sessionId = welcome.room
    leads.value = welcome.leads
    isRefused.value = !welcome.leads
    hasLostLead.value = welcome.hasOldKey
    entries.clear()
  }
  for (const [name, value] of updates)
    if (value === null) entries.delete(name)
    else entries.set(name, value)
  if (answers !== undefined) acknowledge(answers)
  if (welcome !== undefined) resendUnsaved()
}

function acknowledge(name: string): void {
  const values = unsaved.get(name)
  values?.shift()
  if (values?.length === 1) unsaved.delete(name)
}

/** The server may have received some of the values, and lost the connection before it could say so. */
function resendUnsaved(): void {
  const pending = [...unsaved]
  unsaved.clear()
  for (const [name, values] of pending) {
    const received = values.findLastIndex((value) => JSON.stringify(value) === JSON.stringify(entries.get(name)))
    if (received >= 0) for (const value of values.slice(received + 1)) room.save(name, value)
  }
}

/** Reloads at the first slide, so that a new audience sees nothing left over from the previous session. */
function restartForNewSession(): void {
  history.replaceState(null, '', firstSlideLink(location.hash) || location.href)
  leavePage()
}
