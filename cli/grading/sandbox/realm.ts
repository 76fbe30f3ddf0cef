/**
 * What runs beside the code under judgement, in a realm that has nothing but the language: no process, no files, no
 * clock, no chance. Bundled to one script; its last value is {@link begin}. Whatever the code does to this realm, it
 * does to itself: only text and bytes go in and out.
 */
import 'fast-text-encoding'
import type { Data } from '@peerlab/engine'
import { LocalSubject, type NodeEvent, type NodeSetup } from '@peerlab/engine/judging'
import { stepName } from './step-name.ts'
import { leaveOnlyTheLanguage } from '../../../course/labs/bare-realm.ts'
import type { ByteWork } from './byte-work.ts'
import { roomFor, type Letters } from './letters.ts'
import { lockBuiltins } from './lock-builtins.ts'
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

let work: ByteWork

/** Is called once, before the code under judgement is loaded. */
export function begin(ofProcess: ByteWork): typeof handle {
  work = ofProcess
  return handle
}

const letters: Letters = {
  lettersOf: (bytes) => outside(() => work.lettersOf(bytes)),
  bytesOf(text) {
    const bytes = roomFor(text)
    outside(() => work.readLetters(text, bytes))
    return bytes
  },
}

/** What the process throws is an object of its own realm, so it ends here. */
function outside<T>(call: () => T): T {
  try {
    return call()
  } catch {
    throw new RangeError('the bytes cannot be read, or the stack is full')
  }
}

/** Does what it is told and answers, both as text. */
function handle(what: string, text: string, thrown?: unknown): string {
  try {
    const answer = answerTo(what, text, thrown)
    return written(endless === undefined ? answer : failed(failureOf(endless)))
  } catch (error) {
    // Also what is read of an error may loop.
    if (endless === undefined) throw error
    return written(failed({ name: endless.name, message: endless.message }))
  } finally {
    printed = ''
    steps = 0
    endless = undefined
  }
}

/** @param answer is changed: in a new realm, spreading it into another object is slow */
function written(answer: { steps?: number; printed?: string }): string {
  answer.steps = steps
  if (printed !== '') answer.printed = printed
  return toText(answer, letters)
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
      return failed(failureOf(thrown))
    case 'create':
      return subject!.create(fromText(text, letters) as NodeSetup)
    case 'deliver': {
      const { 0: node, 1: event } = fromText(text, letters) as [number, NodeEvent] // no iterator: see lockBuiltins
      return subject!.deliver(node, event)
    }
    case 'remove':
      subject!.remove(Number(text))
      return { ok: true, effects: [] }
    case 'call': {
      const { 0: name, 1: args } = fromText(text, letters) as [string, readonly Data[]]
      return subject!.call(name, args)
    }
    default:
      throw new RangeError(`unknown order ${what}`)
  }
}

function failed(error: object): object {
  return { ok: false, error }
}

function failureOf(error: unknown): object {
  if (!(error instanceof Error)) return { name: 'Error', message: `something that is no Error was thrown` }
  const { name, message, stack } = error
  return { name: String(name), message: String(message), stack: String(stack) }
}

leaveOnlyTheLanguage((text) => {
  if (printed.length < maxPrinted) printed += `${text.slice(0, maxPrinted)}\n`
})
lockBuiltins()
Object.defineProperty(globalThis, stepName, { value: step })
