import type { Manifest } from './manifest.ts'

/** The lab, as if its only task were to withstand the fuzzer: `fuzzer-7` says what the seed 7 has it send. */
export function withFuzzer(manifest: Manifest, id: string): Manifest {
  return { ...manifest, tasks: [{ id, title: 'Now break it', points: 0, tier: 'stretch', hints: [] }] }
}

/** 7 for `fuzzer-7`, or for `stranger-7`, its released name; undefined for a task of the lab's own. */
export function fuzzerSeed(id: string): number | undefined {
  const [, seed] = /^(?:fuzzer|stranger)-(\d+)$/.exec(id) ?? []
  return seed === undefined ? undefined : Number(seed)
}
