import type { FailingTask, RuleCard, Spotlight } from '../protocol/lab-board.ts'
import type { Store } from '../session/store.ts'

/** With fewer people, a count on the projector would single them out. */
const minCountedGroup = 3

interface Member extends FailingTask {
  readonly key: string
  readonly isFixed: boolean
}

/** A rule's members are the people who were stuck on it when it appeared. */
type Shown =
  | Exclude<Spotlight, { kind: 'rule' }>
  | { readonly kind: 'rule'; readonly lab: string; readonly card: RuleCard; readonly members: readonly Member[] }

const rowKey = 'shown'

/** Remembers what the presenter has put on the projector, and who has fixed it since. */
export class Projection {
  readonly #table: Map<string, Shown>

  constructor(store: Store) {
    this.#table = store.table('projection')
  }

  show(shown: Shown): void {
    this.#table.set(rowKey, shown)
  }

  clear(): void {
    this.#table.delete(rowKey)
  }

  clearCode(id: string): void {
    const shown = this.#table.get(rowKey)
    if (shown?.kind === 'code' && shown.id === id) this.clear()
  }

  /** Changes the question of the rule that's showing, and keeps its count. Returns false if that rule isn't showing. */
  reword(lab: string, id: string, question: string): boolean {
    const shown = this.#table.get(rowKey)
    if (shown?.kind !== 'rule' || shown.lab !== lab || shown.card.id !== id) return false
    this.show({ ...shown, card: { ...shown.card, question } })
    return true
  }

  /** A check stops at the first broken rule, so only a passing task proves that the rule holds. */
  recordPasses(lab: string, key: string, passed: readonly string[]): void {
    const shown = this.#table.get(rowKey)
    if (shown?.kind !== 'rule' || shown.lab !== lab) return
    const index = shown.members.findIndex((each) => each.key === key && !each.isFixed && passed.includes(each.task))
    if (index < 0) return
    this.show({ ...shown, members: shown.members.with(index, { ...shown.members[index]!, isFixed: true }) })
  }

  /** @param describe supplies the diagram of a rule that was shown before its example was ready */
  toSpotlight(describe: (lab: string, failures: readonly FailingTask[]) => RuleCard): Spotlight | undefined {
    const shown = this.#table.get(rowKey)
    if (shown?.kind !== 'rule') return shown
    const { kind, lab, members } = shown
    const card = shown.card.isSearching ? { ...describe(lab, members), question: shown.card.question } : shown.card
    const count = { people: members.length, fixed: members.filter(({ isFixed }) => isFixed).length }
    return { kind, lab, card, count: members.length < minCountedGroup ? undefined : count }
  }
}
