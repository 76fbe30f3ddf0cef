import type { Manifest } from './manifest.ts'

/** Replaces a manifest's tasks with a single fuzzing task. Its ID includes the seed, as in `fuzzer-7`. */
export function withFuzzer(manifest: Manifest, id: string): Manifest {
  return { ...manifest, tasks: [{ id, title: 'Fuzz your code', points: 0, tier: 'stretch' }] }
}

/** Parses the seed from `fuzzer-7`. Returns undefined for a regular task. */
export function fuzzerSeed(id: string): number | undefined {
  const [, seed] = /^fuzzer-(\d+)$/.exec(id) ?? []
  return seed === undefined ? undefined : Number(seed)
}
