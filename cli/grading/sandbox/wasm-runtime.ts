/**
 * Answers the grader's requests for a WebAssembly submission. A module can only call the functions that the host
 * gives it, so unlike a script, it needs no realm.
 */
import { writeSync } from 'node:fs'
import type { Data } from '@peerlab/engine'
import {
  ConsoleBudget,
  SubjectError,
  WasmProgram,
  WasmSubject,
  type NodeEvent,
  type NodeSetup,
} from '@peerlab/engine/judging'
import { deserialize, serialize } from '../../../compiler/runtime/serialize.ts'

const maxOutputChars = 4000

const emptyReply = { ok: true, effects: [] }

export class WasmRuntime {
  readonly #bytes: Uint8Array
  readonly #consoleBudget = new ConsoleBudget()
  #subject: WasmSubject | undefined
  #printed = ''
  #steps = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  /** Takes the same operations as a realm, and `begin`. */
  handle(operation: string, text: string): string {
    this.#printed = ''
    this.#steps = 0
    this.#consoleBudget.beginCall()
    let response: object
    try {
      response = this.#execute(operation, text)
    } catch (error) {
      if (!(error instanceof SubjectError)) return exitWith(error)
      response = { ok: false, error: error.failure }
    }
    return serialize({ ...response, steps: this.#steps, ...(this.#printed !== '' && { printed: this.#printed }) })
  }

  #execute(operation: string, text: string): object {
    if (operation === 'begin') {
      this.#subject?.dispose()
      this.#consoleBudget.beginRun()
      return emptyReply
    }
    const subject = (this.#subject ??= this.#load())
    switch (operation) {
      case 'load':
        return { ok: true, value: null }
      case 'create':
        return subject.create(deserialize(text) as NodeSetup)
      case 'deliver':
        return subject.deliver(...(deserialize(text) as [number, NodeEvent]))
      case 'remove':
        subject.remove(Number(text))
        return emptyReply
      case 'inspect':
      case 'measure':
        return { ok: true, value: subject[operation](Number(text)) ?? null }
      case 'call':
        return subject.call(...(deserialize(text) as [string, readonly Data[]]))
      default:
        throw new RangeError(`unknown operation ${operation}`)
    }
  }

  #load(): WasmSubject {
    const append = (text: string): void => {
      this.#printed += `${text.slice(0, maxOutputChars)}\n`
    }
    const onPrint = (text: string): void => {
      if (!this.#consoleBudget.admit(append)) return
      this.#consoleBudget.spend(text)
      append(text)
    }
    const program = new WasmProgram(this.#bytes, { onPrint })
    return new WasmSubject(program, {
      onPrint,
      onSteps: (steps) => {
        this.#steps += steps
      },
    })
  }
}

/**
 * The host turns everything that a module can cause into a failure, so any other error is the machine's or ours. The
 * grader blames the code if the output mentions running out of memory, so we reword that.
 */
function exitWith(error: unknown): never {
  writeSync(2, `${String(error).replace(/out of memory|allocation failed/gi, 'no memory available')}\n`)
  process.exit(1)
}
