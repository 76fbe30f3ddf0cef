import * as fc from 'fast-check'

/**
 * A fixed seed makes property tests give the same result on every machine. A failure prints the seed and the path to
 * the shrunk case. Set PEERLAB_PROPERTY_SEED to explore other cases.
 */
fc.configureGlobal({ seed: Number(process.env['PEERLAB_PROPERTY_SEED'] ?? 20_250_607) })

/** Sets the number of cases for a property. PEERLAB_PROPERTY_RUNS is a multiplier. */
export function cases(count: number): { readonly numRuns: number } {
  return { numRuns: Math.round(count * Number(process.env['PEERLAB_PROPERTY_RUNS'] ?? 1)) }
}

export { fc }
