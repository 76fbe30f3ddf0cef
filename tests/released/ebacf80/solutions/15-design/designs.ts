/**
 * Six needs, and one design for each. A design is the link of a run that meets the need: begin with the link in the README,
 * change its settings until the run shows what the brief asks for, and put its link here.
 *
 * See README.md for the briefs and for what is measured.
 */

const designs: { readonly [brief: string]: string } = {
  // Six copies of each message: with 30 % loss, one phone in 1,400 gets none. A flood to eight would cost more.
  valley: 'peerlab:gossip?seed=1;degree=8;style=push;fanout=6',
  // The host says how the match stands once a second: two of these may be late before somebody takes over.
  lobby: 'peerlab:game-host?seed=1;patience=2000;stateInterval=1000',
  // A server. Among peers the last trader hears it two hops later.
  prices: 'peerlab:gossip?seed=1;topology=star;style=flood',
  // Each camera asks for the pieces that it lacks, and passes on what it has.
  cameras: 'peerlab:file-distribution?seed=1;way=download',
  // Half of the nodes may leave at once: of twelve copies all are lost once in 4,096 times. Repair replaces what leaves slowly.
  archive: 'peerlab:churn?seed=1;copies=12;repairInterval=45000',
  // Votes are only ever added, so both sides of a cut can go on, and their union is the result.
  votes: 'peerlab:partition?seed=1;records=set;beat=4000',
}

/** The link of the run that you chose for a brief. */
export function design(brief: string): string {
  return designs[brief] ?? ''
}
