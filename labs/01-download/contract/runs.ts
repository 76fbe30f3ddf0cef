/** The runs that the tasks and the search share. */
import type { RunSpec } from '@peerlab/engine'

/** With these rates, a 1 KiB piece takes 0.5 s from a peer and 0.125 s from the server. */
export const small = { pieceLength: 1, serverUpload: 8, peerUpload: 2 }

/** Defaults to a small file and four neighbors per peer, plus the server. */
export function run(
  seed: number,
  parameters: { readonly [name: string]: unknown },
  actions: RunSpec['actions'] = [],
): RunSpec {
  return {
    scenario: 'file-distribution',
    seed,
    parameters: { ...small, pieces: 16, neighbors: 4, timeout: 10_000, duration: 120_000, ...parameters },
    actions,
  }
}
