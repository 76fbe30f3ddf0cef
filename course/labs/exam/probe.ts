/**
 * The probe is a module that's bundled with the code under examination. It records which statements and functions run,
 * and can skip one statement, so a single bundle serves for every mutant.
 */

export const probeExports = {
  /** `(id) => boolean`: records a visit, and returns whether the statement should run. */
  visit: 'peerlabProbeVisit',
  /** `(id) => null`: begins a run without this statement. */
  begin: 'peerlabProbeBegin',
  /** `() => number[]`: returns the IDs visited so far. */
  coverage: 'peerlabProbeCoverage',
} as const

/** Removing a statement can make a loop infinite. This stops it long before the sandbox's own limit would. */
const maxVisits = 50_000

export const probeSource = `
const visited = new Set()
let removed = null
let visitsLeft = Infinity

export function ${probeExports.visit}(id) {
  visitsLeft--
  if (visitsLeft < 0) throw new RangeError('the run is too long for an exam')
  visited.add(id)
  return id !== removed
}

export function ${probeExports.begin}(id) {
  visited.clear()
  removed = id
  visitsLeft = ${maxVisits}
  return null
}

export function ${probeExports.coverage}() {
  return Array.from(visited)
}
`
