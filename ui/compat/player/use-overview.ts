import type { State } from '@peerlab/engine'
import { computed, type ComputedRef } from 'vue'
import * as current from '../../player/use-overview.ts'
import type { Player } from '../../player/use-player.ts'
import { withToneLetter } from '../tone-letters.ts'

export * from '../../player/use-overview.ts'

export function useStates(player: Player): ComputedRef<readonly State[]> {
  const states = current.useStates(player)
  return computed(() => states.value.map(withToneLetter))
}
