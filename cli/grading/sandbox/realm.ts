/**
 * What runs beside the code under judgement, in a realm that has nothing but the language: no process, no files, no
 * clock, no chance. Bundled to one script; its last value is {@link handle}. Whatever the code does to this realm, it
 * does to itself: only text goes in and out.
 */
import 'fast-text-encoding'
import type { Data } from '@peerlab/engine'
import { LocalSubject, type NodeEvent, type NodeSetup } from '@peerlab/engine/judging'
import { stepName } from '../step-name.ts'
import { holdBuiltins, leaveOnlyTheLanguage } from '../../../course/labs/bare-realm.ts'
import { fromText, toText } from './plain-text.ts'

/** So much of what is printed goes on, in characters a realm. */
const maxPrinted = 4000

/** So many steps may a handler take: turns of a loop, and calls. No solution needs a hundredth. */
const maxSteps = 100_000_000

/** The code under judgement goes on and on. */
class EndlessLoop extends Error {
  override readonly name = 'EndlessLoop'
}

let subject: LocalSubject | undefined
let printed = ''
let steps = 0
let endless: EndlessLoop | undefined

/** Does what it is told and answers, both as text. */
export function handle(what: string, text: string, thrown?: unknown): string {
  try {
    const answer = answerTo(what, text, thrown)
    return endless === undefined ? written(answer) : written({ ok: false, error: failureOf(endless) })
  } catch (error) {
    // Also what is read of an error may loop.
    if (endless === undefined) throw error
    return written({ ok: false, error: { name: endless.name, message: endless.message } })
  } finally {
    printed = ''
    steps = 0
    endless = undefined
  }
}

function written(answer: object): string {
  return toText({ ...answer, steps, ...(printed === '' ? {} : { printed }) })
}

/** Once there are too many, no loop and no function goes on. */
function step(): void {
  if (++steps <= maxSteps) return
  endless ??= new EndlessLoop(`it took more than ${maxSteps / 1e6} million steps`)
  throw endless
}

function answerTo(what: string, text: string, thrown: unknown): object {
  switch (what) {
    case 'loaded':
      subject = new LocalSubject((globalThis as { readonly lab?: Readonly<Record<string, unknown>> }).lab ?? {})
      return { ok: true, effects: [] }
    case 'load':
      return { ok: true, value: null }
    case 'threw':
      return { ok: false, error: failureOf(thrown) }
    case 'create':
      return subject!.create(fromText(text) as NodeSetup)
    case 'deliver': {
      const { 0: node, 1: event } = fromText(text) as [number, NodeEvent] // no iterator: see holdBuiltins
      return subject!.deliver(node, event)
    }
    case 'remove':
      subject!.remove(Number(text))
      return { ok: true, effects: [] }
    case 'call': {
      const [name, args] = fromText(text) as [string, readonly Data[]]
      return subject!.call(name, args)
    }
    default:
      throw new RangeError(`unknown order ${what}`)
  }
}

function failureOf(error: unknown): object {
  if (!(error instanceof Error)) return { name: 'Error', message: `something that is no Error was thrown` }
  const { name, message, stack } = error
  return { name: String(name), message: String(message), stack: String(stack) }
}

leaveOnlyTheLanguage((text) => {
  if (printed.length < maxPrinted) printed += `${text.slice(0, maxPrinted)}\n`
})
holdBuiltins()
Object.defineProperty(globalThis, stepName, { value: step })
