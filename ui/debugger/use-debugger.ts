import type { RunLink } from '@peerlab/engine'
import { computed, ref, shallowRef, watch } from 'vue'
import type { Moment } from '../../recording/debugger/causality.ts'
import type { NodeStep, StepDetail } from '../../recording/debugger/debug-session.ts'
import { Superseded } from '../player/run-client.ts'
import type { Player } from '../player/use-player.ts'

/** Keeps the selected node and event in sync with the player's playhead, and fetches their state from the worker. */
export function useDebugger(player: Player, link: RunLink) {
  const { client, spec } = player
  /** The nodes that run the student's code. Undefined until the run has been replayed. */
  const labNodes = shallowRef<readonly number[]>()
  /** The event that the debugger opened at. */
  const start = shallowRef<Moment>()
  const node = ref<number>()
  /** Several events can share a timestamp, so the playhead alone doesn't identify one. */
  const cursor = shallowRef<{ readonly time: number; readonly event: number; readonly index?: number }>()
  const timeline = shallowRef<{ readonly node: number; readonly steps: readonly NodeStep[] }>()
  const shown = shallowRef<{ readonly step: NodeStep; readonly detail: StepDetail }>()
  const problem = ref<string>()

  const steps = computed(() => (timeline.value?.node === node.value ? timeline.value?.steps : undefined))
  /** The index of the node's latest event at the playhead, or -1 if there isn't one. */
  const index = computed(() => {
    const time = player.readout.value
    const exact = cursor.value?.time === time ? cursor.value : undefined
    const isPast = (step: NodeStep): boolean => (exact === undefined ? step.time <= time : step.event <= exact.event)
    return exact?.index ?? steps.value?.findLastIndex(isPast) ?? -1
  })

  function goTo(moment: Moment, stepIndex?: number): void {
    player.isPlaying.value = false
    player.seek(moment.time)
    node.value = moment.node
    cursor.value = {
      time: player.playhead.value,
      event: moment.event,
      ...(stepIndex !== undefined && { index: stepIndex }),
    }
  }

  function goToStep(next: number): void {
    const step = steps.value?.[next]
    if (step !== undefined) goTo(step, next)
  }

  /** Pauses, and shows another node at the same moment. */
  function select(next: number): void {
    const time = player.playhead.value
    if (next === node.value) player.isPlaying.value = false
    else goTo({ node: next, time, event: cursor.value?.time === time ? cursor.value.event : NaN })
    if (Number.isNaN(cursor.value?.event)) cursor.value = undefined
  }

  /** Sends one request at a time, so that holding down a key can't queue up replays. */
  let isFetching = false
  async function refresh(): Promise<void> {
    if (isFetching) return
    isFetching = true
    try {
      while (await fetchMissing()) problem.value = undefined
    } catch (error) {
      if (!(error instanceof Superseded)) problem.value = error instanceof Error ? error.message : String(error)
    } finally {
      isFetching = false
    }
  }

  /** Returns false if there's nothing left to fetch. */
  async function fetchMissing(): Promise<boolean> {
    const recording = player.recording.value
    if (recording === undefined || !player.isCurrent.value) return false
    const step = steps.value?.[index.value]
    if (labNodes.value === undefined) {
      const hint = { time: link.playhead, node: link.node, event: link.event }
      const opened = await client.debug({ ask: 'start', spec: spec.value, hint })
      labNodes.value = opened.nodes.filter((each) => each < recording.data.size)
      start.value = opened.start
      if (opened.start !== undefined) goTo(opened.start)
    } else if (node.value !== undefined && steps.value === undefined) {
      const requested = node.value
      const { steps: found } = await client.debug({ ask: 'steps', spec: spec.value, node: requested })
      timeline.value = { node: requested, steps: found }
    } else if (step !== undefined && step !== shown.value?.step) {
      const { detail } = await client.debug({ ask: 'detail', spec: spec.value, node: step.node, index: index.value })
      shown.value = { step, detail }
    } else return false
    return true
  }

  // Saving the file produces a new recording, in which the events may differ.
  watch(
    player.recording,
    () => {
      shown.value = undefined
      timeline.value = undefined
      labNodes.value = undefined
    },
    { flush: 'sync' },
  )
  watch([player.recording, node, index], () => void refresh())

  return { labNodes, start, node, steps, index, shown, problem, goTo, goToStep, select }
}
