import type { State } from '@peerlab/engine'
import { computed, type ComputedRef } from 'vue'
import { withToneNames } from '../../recording/tones.ts'
import { overviewNode } from '../../recording/inspections.ts'
import type { Player } from './use-player.ts'

/** Returns the scenario's `overview` at the player's current time and at the end of the run. */
export function useOverview<T>(
  player: Player,
  fallback: T,
): { readonly now: ComputedRef<T>; readonly last: ComputedRef<T> } {
  const at = (time: number): T =>
    (player.recording.value?.inspectionAt(overviewNode, time) as T | undefined) ?? fallback
  return { now: computed(() => at(player.readout.value)), last: computed(() => at(player.end.value)) }
}

/** Returns the scenario's `history`, for views that show the whole run. It's undefined until the run is recorded. */
export function useHistory<T>(player: Player): ComputedRef<T | undefined> {
  return computed(() => (player.recording.value?.data.history ?? undefined) as T | undefined)
}

/** Returns each node's state at the player's current time. It's empty until the run is recorded. */
export function useStates(player: Player): ComputedRef<readonly State[]> {
  const states = computed(() => withToneNames(player.scenario.value.states))
  return computed(() =>
    Array.from(player.recording.value?.statesAt(player.readout.value) ?? [], (state) => states.value[state]!),
  )
}

/** Returns a parameter's value in the current run, falling back to the scenario's default. */
export function valueOf(player: Player, name: string): unknown {
  return player.spec.value.parameters?.[name] ?? player.scenario.value.parameters[name]?.default
}

/** Like {@link valueOf}, but for a numeric parameter. */
export function parameterOf(player: Player, name: string): number {
  return Number(valueOf(player, name))
}
