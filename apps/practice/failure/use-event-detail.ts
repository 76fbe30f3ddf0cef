import type { DiagramEvent } from '@peerlab/engine/judging'
import { onScopeDispose, ref, shallowRef, watch } from 'vue'
import type { NodeStep, StepDetail } from '../../../recording/debugger/debug-session.ts'
import { strings as debuggerStrings } from '../../../ui/debugger/strings.ts'
import { RunClient } from '../../../ui/player/run-client.ts'
import { runWith } from '../run-place.ts'
import type { Failure } from './failure.ts'
import { strings } from './strings.ts'

/** Replays a failing run to find out what the student's code did at one of its events. */
export function useEventDetail({ link, code }: Failure, selected: () => DiagramEvent) {
  const client = new RunClient()
  const shown = shallowRef<{ readonly step: NodeStep; readonly detail: StepDetail }>()
  /** Why there's nothing to show. */
  const notice = ref('')
  let requested: DiagramEvent | undefined
  /** The worker's debug session handles one question at a time. */
  let queue = Promise.resolve()

  async function load(row: DiagramEvent): Promise<void> {
    if (row !== requested || link?.spec.lab === undefined || code === undefined) return
    const query = { spec: link.spec, node: row.node }
    notice.value = debuggerStrings.loading
    runWith(code)
    const { steps } = await client.debug({ ask: 'steps', ...query })
    const index = steps.findLastIndex(({ event }) => event === row.event)
    // A check can wrap the code in ways that a spec can't express, so the same number may be a different event here.
    const hasDiverged = index >= 0 && Math.abs(steps[index]!.time - row.time) >= 1
    const answer = index < 0 || hasDiverged ? undefined : await client.debug({ ask: 'detail', ...query, index })
    if (row !== requested) return
    shown.value = answer && { step: steps[index]!, detail: answer.detail }
    notice.value = hasDiverged ? strings.diverged : strings.notYourCode
  }

  watch(
    selected,
    (row) => {
      requested = row
      shown.value = undefined
      queue = queue.then(() => load(row)).catch((error: Error) => void (notice.value = error.message))
    },
    { immediate: true },
  )
  onScopeDispose(() => {
    requested = undefined
    client.dispose()
  })

  return { shown, notice }
}
