import { computed, ref, shallowRef } from 'vue'
import { hasRun, spotlightEntry, type LabBoard, type StuckGroup } from '../../../stage/protocol/lab-board.ts'
import { room } from '../../room/room-state.ts'

/** Chooses what the board's panel shows: the presenter's choice, the projected rule, or else the most common bug. */
export function useSelection(board: () => LabBoard) {
  /** A group's ID, or a volunteer's number. */
  const choice = ref<string | number>()
  const held = shallowRef<StuckGroup>()
  const findGroup = (key: unknown): StuckGroup | undefined => board().groups.find(({ id }) => id === key)

  const sent = computed(() => board().sentCode.find(({ number }) => number === choice.value))
  const group = computed((): StuckGroup | undefined => {
    if (sent.value !== undefined) return undefined
    const spotlight = room.get(spotlightEntry)
    const projected = spotlight?.kind === 'rule' && spotlight.lab === board().lab ? spotlight.card : undefined
    const commonest = board().groups.find(({ id }) => hasRun(id)) ?? board().groups[0]
    // A held or projected rule stays even after everyone has fixed it.
    const card = held.value ?? findGroup(choice.value) ?? projected ?? commonest
    return card && (findGroup(card.id) ?? { ...card, people: [] })
  })

  function choose(key: string | number | undefined): void {
    held.value = undefined
    choice.value = key
  }

  /** Keeps the panel from switching to another rule just as the presenter clicks its button. */
  function hold(): void {
    held.value = group.value
  }

  function release(): void {
    held.value = undefined
  }

  return { sent, group, choose, hold, release }
}
