/** The values that the deck's captions take from a run. */
import type { BeatRun, BeatValues } from '@peerlab/ui/player'
import { mappingRowsOf, peerAt, peers } from './views/nat-snapshot.ts'

const newestPort =
  (node: number) =>
  (run: BeatRun): string =>
    mappingRowsOf(peerAt(run.recording, node, run.time)!).at(-1)?.port ?? '–'

export const ports: BeatValues = { alicePort: newestPort(peers.alice), bobPort: newestPort(peers.bob) }
