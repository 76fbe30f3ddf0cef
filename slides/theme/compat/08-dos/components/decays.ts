/**
 * Invalid messages processed (`harm`) and honest messages ignored (`lost`) at each decay rate, averaged over 12 runs of
 * the deck's demo. A test checks these numbers against the simulation.
 */
export const decays = [
  { decay: 0.5, harm: 62, lost: 0 },
  { decay: 0.9, harm: 48, lost: 0 },
  { decay: 0.97, harm: 25, lost: 1 },
  { decay: 0.99, harm: 16, lost: 30 },
  { decay: 0.999, harm: 13, lost: 110 },
] as const
