import type { RaceHistory } from '@peerlab/engine/scenarios'
import type { BeatValues } from '../../../../ui/player/beat-runs.ts'
import { paymentAt } from '../../../13-chains/views/chain-race.ts'

export const paymentValues: BeatValues = {
  depth: ({ recording, time }) => paymentAt(recording.data.history as unknown as RaceHistory, time)?.confirmations ?? 0,
}
