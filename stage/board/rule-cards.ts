import type { FailureDiagram } from '@peerlab/engine/judging'
import { findRulePrompt } from '../../course/labs/rule-prompts.ts'
import { reportFailure } from '../../shared/contain.ts'
import type { Job, JobContext, JobQueue } from '../labs/job-queue.ts'
import type { FailingTask, RuleCard } from '../protocol/lab-board.ts'
import type { Store } from '../session/store.ts'
import { requirementsTable } from './tables.ts'
import { describeTasks, type BoardTask } from './tasks.ts'

/** A run of a known-wrong solution, without anything that refers to its code. */
export interface RuleExample {
  /** The title of the check that failed. */
  readonly requirement: string | undefined
  readonly diagram: FailureDiagram
}

/** Resolves to undefined if none of the lab's known-wrong solutions breaks the rule. */
export type FindExample = (lab: string, failure: FailingTask, context: JobContext) => Promise<RuleExample | undefined>

const defaultQuestion = 'What does this require, and where could your code do something else?'
/** Participants choose the IDs that they report, so the cache needs a limit. */
const maxSearches = 2000

/** People are grouped by rule, or by task if we don't know the rule. */
export const groupKey = ({ task, rule }: FailingTask): string => rule ?? `task ${task}`

const searchKey = (lab: string, { rule }: FailingTask): string => `${lab} ${rule}`

/** Falls back to the rule's own text if we know it, and then to its task's title. */
export function labelFailure({ task, rule }: FailingTask, tasks: readonly BoardTask[], ownText?: string): string {
  const requirement = ownText ?? tasks.find(({ id }) => id === task)?.title ?? task
  return findRulePrompt(rule ?? '')?.label ?? `Fails “${requirement}”`
}

/** Describes rules, and looks for their examples in the background. */
export class RuleCards {
  readonly #store: Store
  readonly #findExample: FindExample | undefined
  readonly #queue: JobQueue
  readonly #onChange: () => void
  readonly #searches = new Map<string, { job?: Job<unknown>; example?: RuleExample | undefined }>()

  constructor(store: Store, findExample: FindExample | undefined, queue: JobQueue, onChange: () => void) {
    this.#queue = queue
    this.#store = store
    this.#findExample = findExample
    this.#onChange = onChange
  }

  /** @param failures one or more failures that have the same {@link groupKey} */
  describe(lab: string, failures: readonly FailingTask[], tasks: readonly BoardTask[]): RuleCard {
    const first = failures[0]!
    this.prepare(lab, first)
    const { example, job } = this.#searches.get(searchKey(lab, first)) ?? {}
    const ownText = requirementsTable(this.#store, lab).get(groupKey(first))
    const taskIds = failures.map(({ task }) => task)
    return {
      id: groupKey(first),
      hasRule: first.rule !== undefined,
      label: labelFailure(first, tasks, ownText),
      tasks: describeTasks(taskIds, tasks),
      requirement: ownText ?? tasks.find(({ id }) => id === first.task)?.title ?? '',
      question: findRulePrompt(first.rule ?? '')?.question ?? defaultQuestion,
      diagram: example?.diagram,
      isSearching: job !== undefined,
    }
  }

  /** Finds this rule's example first, because it's on the projector. */
  promote(lab: string, failure: FailingTask): void {
    this.#searches.get(searchKey(lab, failure))?.job?.promote()
  }

  /** Starts the search for a rule's example, unless it has already started. */
  prepare(lab: string, failure: FailingTask): void {
    const key = searchKey(lab, failure)
    // Exceptions and compile errors have too many causes for one example to stand for them.
    if (failure.rule === undefined || failure.rule.startsWith('code/')) return
    if (this.#findExample === undefined || this.#searches.has(key) || this.#searches.size >= maxSearches) return
    const job = this.#queue.add({ priority: 'board', owner: this }, (context) =>
      this.#findExample!(lab, failure, context),
    )
    this.#searches.set(key, { job })
    void job.result
      .catch((error: unknown) => void reportFailure('draw an example for the lab board', error))
      .then((example) => {
        this.#searches.set(key, { example })
        const ownText = example?.requirement ?? example?.diagram.sentence.should
        if (ownText !== undefined) requirementsTable(this.#store, lab).set(groupKey(failure), ownText)
        this.#onChange()
      })
  }
}
