import { computed, ref, watch, watchEffect, type Ref } from 'vue'
import { drawIncidentSeed, parseIncidentSeed } from '../../../course/labs/incident-seed.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import type { Work } from '../../../ui/labs/code/work.ts'
import { readAnswers } from './diagnosis-source.ts'

/** The seed of a lab's dashboard. It's the one that the student's answers state, or else the one that this browser remembers. */
export function useIncidentSeed(lab: Lab, work: Readonly<Ref<Work>>): Ref<number> {
  // Taking a new page must not change the other labs' incidents.
  const key = lab.assignsSeed ? `peerlab.incident-seed.${lab.id}` : 'peerlab.incident-seed'
  const stated = computed(() => parseIncidentSeed(String(readAnswers(work.value.files[lab.files[0]!]!)?.['seed'])))
  const seed = ref(stated.value ?? readSeed(key) ?? drawIncidentSeed())
  watch([stated, () => work.value.loadedAt], () => (seed.value = stated.value ?? seed.value))
  watchEffect(() => {
    // One lab's loaded answers must not change the other labs' incidents either.
    if (seed.value === stated.value && readSeed(key) !== undefined) return
    try {
      localStorage.setItem(key, String(seed.value))
    } catch {
      // The page already warns that storage is unavailable, and the student can type the seed in again.
    }
  })
  return seed
}

function readSeed(key: string): number | undefined {
  try {
    return parseIncidentSeed(localStorage.getItem(key) ?? '')
  } catch {
    return undefined
  }
}
