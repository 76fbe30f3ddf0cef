import type { SourceMapPayload } from 'node:module'
import type { Data } from '@peerlab/engine'
import type { CallReply, NodeEvent, NodeSetup, Reply, Subject } from '@peerlab/engine/judging'
import { EndlessLoop } from '../../../compiler/runtime/endless-loop.ts'
import { RemoteSubject, type SandboxCaller } from '../../grading/sandbox/remote-subject.ts'

/**
 * Per-run resource limits, shared by all of a file's nodes. We count work instead of timing it, so rankings don't
 * depend on the machine.
 */
export const fileLimits = {
  /** Loop iterations and function calls. */
  steps: 500e6,
  /** Total length of the sandbox's responses, in characters. */
  outputChars: 16e6,
} as const

type Failure = Extract<Reply, { readonly ok: false }>

interface MeteredOptions {
  readonly ask: SandboxCaller
  readonly sourceMap: SourceMapPayload | undefined
  /** Receives untrusted console output. */
  readonly onPrint?: ((text: string) => void) | undefined
}

/**
 * Meters a sandboxed file's resource use. Once the file exceeds a limit, all of its nodes fail, but the run continues.
 */
export class MeteredSubject implements Subject {
  readonly #subject: RemoteSubject
  #steps = 0
  #outputChars = 0
  #failure: Failure | undefined

  constructor({ ask, sourceMap, onPrint = () => undefined }: MeteredOptions) {
    const usage = {
      addResponse: (chars: number) => {
        this.#outputChars += chars
      },
      addSteps: (steps: number) => {
        this.#steps += steps
      },
      addOverwrite: () => undefined,
    }
    this.#subject = new RemoteSubject({ callSandbox: ask, sourceMap, onPrint, usage })
  }

  load(): CallReply {
    return this.#callWithinLimits(() => this.#subject.load())
  }

  create(setup: NodeSetup): Reply {
    return this.#callWithinLimits(() => this.#subject.create(setup))
  }

  deliver(node: number, event: NodeEvent): Reply {
    return this.#callWithinLimits(() => this.#subject.deliver(node, event))
  }

  remove(node: number): void {
    if (this.#failure === undefined) this.#subject.remove(node)
  }

  call(name: string, args: readonly Data[]): CallReply {
    return this.#callWithinLimits(() => this.#subject.call(name, args))
  }

  #callWithinLimits<R extends Reply | CallReply>(call: () => R): R | Failure {
    if (this.#failure !== undefined) return this.#failure
    try {
      const reply = call()
      if (this.#steps > fileLimits.steps)
        this.#fail(`its nodes exceeded the limit of ${fileLimits.steps / 1e6} million steps`)
      if (this.#outputChars > fileLimits.outputChars)
        this.#fail(`its nodes exceeded the output limit of ${fileLimits.outputChars / 1e6} MB`)
      return this.#failure ?? reply
    } catch (error) {
      if (!(error instanceof EndlessLoop)) throw error
      return this.#fail(`infinite loop ${error.place ?? 'in its code'}: ${error.message}`)
    }
  }

  #fail(message: string): Failure {
    this.#failure = { ok: false, error: { name: 'Limit', message } }
    return this.#failure
  }
}
