import type { Data, TableQuestion } from '@peerlab/engine'
import type { CallReply, NodeEvent, NodeSetup, Reply, Subject } from '@peerlab/engine/judging'

/** The most events in one batch. They share the time limit of one answer. */
const longestBatch = 16

/** The node does not wait for an answer to these. They are nine in ten questions in an attack. */
const news: readonly TableQuestion['type'][] = ['hear', 'answered', 'failed']

/** A table has printed, stored, reported or thrown while it took news, and the run has already gone on without that. */
class NotQuiet extends Error {
  override readonly name = 'NotQuiet'
}

/** Collects the news for a table until it is asked something. It assumes that the table takes them without any effect. */
class BatchedSubject implements Subject {
  wasWrong = false
  readonly #subject: Subject
  #node = 0
  #batch: NodeEvent[] = []

  constructor(subject: Subject) {
    this.#subject = subject
  }

  create(setup: NodeSetup): Reply {
    return this.upToDate().create(setup)
  }

  deliver(node: number, event: NodeEvent): Reply {
    const isNews = event.kind === 'command' && news.some((type) => type === event.command.type)
    if (!isNews) return this.upToDate().deliver(node, event)
    if (node !== this.#node || this.#batch.length === longestBatch) this.upToDate()
    this.#node = node
    this.#batch.push(event)
    return { ok: true, effects: [] }
  }

  remove(node: number): void {
    this.upToDate().remove(node)
  }

  call(name: string, args: readonly Data[]): CallReply {
    return this.upToDate().call(name, args)
  }

  /** Sends the waiting news, and returns the subject. */
  upToDate(): Subject {
    const batch = this.#batch
    this.#batch = []
    if (batch.length > 0 && !this.#subject.deliverQuietly!(this.#node, batch)) this.wasWrong = true
    if (this.wasWrong) throw new NotQuiet()
    return this.#subject
  }
}

/**
 * Returns or throws what `use` does with a new subject. Where asking is slow, it first tries to send news in batches. If that
 * would change anything, it begins again without them.
 */
export async function withBatches<T>(make: () => Promise<Subject>, use: (subject: Subject) => T): Promise<T> {
  const subject = await make()
  if (subject.deliverQuietly === undefined) return use(subject)
  const batched = new BatchedSubject(subject)
  try {
    const result = use(batched)
    batched.upToDate()
    return result
  } catch (error) {
    if (!batched.wasWrong) throw error
  }
  return use(await make())
}
