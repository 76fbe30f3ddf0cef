import type { SourceMapPayload } from 'node:module'
import type { Data } from '@peerlab/engine'
import type { CallReply, NodeEvent, NodeSetup, Reply, Subject } from '@peerlab/engine/judging'
import { EndlessLoop, RemoteSubject, type Ask } from '../../grading/sandbox/remote-subject.ts'

/** What all nodes of a file together may take in one run. Counted, so that no place depends on the machine. */
export const fileLimits = {
  /** Turns of loops, and calls. */
  steps: 500e6,
  /** Characters of all that they say. */
  said: 16e6,
} as const

type Failure = Extract<Reply, { readonly ok: false }>

/** A file in its sandbox, which counts what it takes. Once that is too much, all of its nodes fail, and the run goes on. */
export class MeasuredSubject implements Subject {
  readonly #subject: RemoteSubject
  #steps = 0
  #said = 0
  #end: Failure | undefined

  constructor({ ask, sourceMap }: { readonly ask: Ask; readonly sourceMap: SourceMapPayload }) {
    this.#subject = new RemoteSubject({
      ask: (line) => {
        const said = ask(line)
        this.#said += said?.length ?? 0
        return said
      },
      sourceMap,
      onPrint: () => undefined,
      onSteps: (steps) => void (this.#steps += steps),
    })
  }

  load(): CallReply {
    return this.#try(() => this.#subject.load())
  }

  create(setup: NodeSetup): Reply {
    return this.#try(() => this.#subject.create(setup))
  }

  deliver(node: number, event: NodeEvent): Reply {
    return this.#try(() => this.#subject.deliver(node, event))
  }

  remove(node: number): void {
    if (this.#end === undefined) this.#subject.remove(node)
  }

  call(name: string, args: readonly Data[]): CallReply {
    return this.#try(() => this.#subject.call(name, args))
  }

  #try<R extends Reply | CallReply>(ask: () => R): R | Failure {
    if (this.#end !== undefined) return this.#end
    try {
      const reply = ask()
      if (this.#steps > fileLimits.steps) this.#stop(`its nodes took more than ${fileLimits.steps / 1e6} million steps`)
      if (this.#said > fileLimits.said) this.#stop(`its nodes said more than ${fileLimits.said / 1e6} MB`)
      return this.#end ?? reply
    } catch (error) {
      if (!(error instanceof EndlessLoop)) throw error
      return this.#stop(`a loop ${error.place ?? 'in it'} does not end: ${error.message}`)
    }
  }

  #stop(message: string): Failure {
    return (this.#end = { ok: false, error: { name: 'Limit', message } })
  }
}
