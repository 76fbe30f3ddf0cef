import { computed, reactive, watch, type Ref } from 'vue'
import { labEditedEntry } from '../../../stage/protocol/lab-board.ts'
import type { Volunteer } from '../../../stage/protocol/messages.ts'
import { tasksOf } from '../../labs/labs.ts'
import { useSlide } from '../../page/host.ts'
import type { Player } from '../../player/use-player.ts'
import { room } from '../../room/room-state.ts'
import { useVolunteers, type CodeCredit } from './use-volunteers.ts'

/** Whose code the beats of a lab's demo run. */
export interface LabBeats {
  readonly credit: Readonly<Ref<CodeCredit | undefined>>
  /** True if there's only the starter, and the session is shared or the audience has done the lab. */
  readonly areSkipped: Readonly<Ref<boolean>>
  /** Runs the best volunteer's code from now on. It stays the same while `hasStarted`, unless it fails. */
  followBest(hasStarted: () => boolean): void
}

/** The first of several core tasks is a warm-up, so code that passes only that one does nothing visible in a network. */
const minTasksPassed = (lab = ''): number => (tasksOf(lab).filter(({ tier }) => tier === 'core').length === 1 ? 1 : 2)

export function useLabBeats({ lab, problem }: Pick<Player, 'lab' | 'problem'>): LabBeats {
  const { isPresented, frontmatter } = useSlide()
  const { volunteers, shown, credit, runsStarter, scoreOf, isChosen, select } = useVolunteers(() => lab.value)
  /** The volunteers whose code passed its checks, but threw or hung in this demo. */
  const failedIds = reactive(new Set<number>())

  const best = computed(() => {
    const passedInOrder = (volunteer: Volunteer): number => {
      const score = scoreOf(volunteer)
      return score === undefined || score.isBroken || failedIds.has(volunteer.id) ? 0 : score.passedInOrder
    }
    const candidates = volunteers.value.filter((each) => passedInOrder(each) >= minTasksPassed(lab.value))
    return candidates.toSorted((a, b) => passedInOrder(b) - passedInOrder(a))[0]
  })

  function followBest(hasStarted: () => boolean): void {
    const isAutomatic = computed(() => isPresented.value && room.leads.value && !isChosen.value)
    watch(problem, (message) => {
      if (message !== undefined && isAutomatic.value && shown.value !== undefined) failedIds.add(shown.value.id)
    })
    watch(
      [() => best.value?.id, isAutomatic, hasStarted, () => failedIds.size],
      ([id]) => {
        const current = shown.value
        if (!isAutomatic.value || id === current?.id) return
        const hasFailed = current !== undefined && failedIds.has(current.id)
        // Code without a score is still being checked, and may turn out to be the best again.
        const isUnscored = current !== undefined && scoreOf(current) === undefined
        if (hasFailed || !(hasStarted() || (isUnscored && id === undefined))) select(id)
      },
      { immediate: true },
    )
  }

  const hasCode = (): boolean =>
    shown.value !== undefined || isChosen.value || room.get(labEditedEntry(lab.value!)) === true
  return {
    credit,
    areSkipped: computed(() => runsStarter.value || (frontmatter['followsLab'] === true && !hasCode())),
    followBest,
  }
}
