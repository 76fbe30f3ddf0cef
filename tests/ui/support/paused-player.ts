import { findScenario, type RunSpec } from '@peerlab/engine'
import { vi } from 'vitest'
import { computed, ref, shallowRef } from 'vue'
import type { Recording } from '../../../recording/recording.ts'

/** A player without a worker or a clock, for components that only draw a recording. */
export function pausedPlayer(initial: RunSpec, recorded?: Recording, timeMs = 0) {
  const spec = shallowRef(initial)
  const recording = shallowRef(recorded)
  const playhead = ref(timeMs)
  return {
    spec,
    recording,
    original: recording,
    playhead,
    readout: playhead,
    scenario: computed(() => findScenario(spec.value.scenario)),
    end: computed(() => recording.value?.data.end ?? 0),
    isCurrent: computed(() => recording.value !== undefined),
    isActive: ref(true),
    isPlaying: ref(false),
    problem: ref<string>(),
    seek: (time: number) => void (playhead.value = time),
    perform: vi.fn(),
    togglePlay: vi.fn(),
  }
}
