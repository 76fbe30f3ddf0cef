/** What `lab fuzz` tries. A full node is slow to simulate, so there are few runs, with many attacks in each. */
import { deriveStream, type Random, type RunSpec } from '@peerlab/engine'
import { captureMessages, type Property, type SearchCase, type SearchTarget } from '@peerlab/engine/judging'
import { describeAttack, drawForgeries, drawForksAndCrashes, type Attack } from './attacks.ts'
import { announcesOwnChain, catchesUp, resumes } from './chain.ts'
import { stageRun, type Case, type NodeEvidence, type Properties } from './evidence.ts'
import { speaksSync } from './peers.ts'
import { relays, sendsOnlyValid } from './relay.ts'
import { keepsItsChain, recovers } from './restarts.ts'

export interface AttackKind {
  readonly spec: (seed: number) => RunSpec
  readonly safety: Properties
  readonly progress: Properties
  readonly draw: (random: Random) => Attack[]
}

const validatesEverything: Property<NodeEvidence> = {
  title: sendsOnlyValid.title,
  check(evidence) {
    const found = sendsOnlyValid.check(evidence)
    if (found?.rule !== 'full-node/verify-signatures') return found
    const cause =
      'Does every item go through rules.validate, even if you recognize its signature, its ID, or its sender?'
    return { ...found, cause }
  },
}

const safety: Properties = [validatesEverything, speaksSync, announcesOwnChain]

export const forgedRumors: AttackKind = {
  spec: (seed) => stageRun('forgery-audit', seed, 31_000),
  safety,
  progress: [relays],
  draw: (random) => drawForgeries(random, ['push', 'push', 'push', 'repair']),
}

/** The run goes on to a restart, which exposes a forgery that only reached storage. */
export const forgedDownloads: AttackKind = {
  spec: (seed) => stageRun('forgery-audit', seed),
  safety: [...safety, resumes],
  progress: [catchesUp],
  draw: (random) => drawForgeries(random, ['reply', 'reply', 'push']),
}

export const forksAndCrashes: AttackKind = {
  spec: (seed) => stageRun('fork-audit', seed),
  safety: [...safety, keepsItsChain],
  progress: [recovers],
  draw: drawForksAndCrashes,
}

export const target: SearchTarget<NodeEvidence> = {
  runs: 40,
  describe: describeAttack,
  optional: ['sync', 'heal'],
  cases: ({ seed }) => [
    searchCase(forgedRumors, seed),
    { ...searchCase(forksAndCrashes, seed), needs: ['sync', 'heal'], weight: 2 },
    { ...searchCase(forgedDownloads, seed), needs: ['sync'] },
    {
      spec: { scenario: 'full-node', seed, parameters: { relays: 1, duration: 11_000 } },
      safety: [speaksSync, sendsOnlyValid],
      overhear: (evidence) => captureMessages(evidence, [0]),
      weight: 2,
    },
  ],
}

/** Fixes one of the search's attacks. A hidden test changes the keys and latencies, but not the attack. */
export function gradedCase(kind: AttackKind, seeds: { readonly network: number; readonly attack: number }): Case {
  return [kind.spec(seeds.network), [...kind.safety, ...kind.progress], kind.draw(deriveStream(seeds.attack, 'attack'))]
}

function searchCase({ spec, draw, ...properties }: AttackKind, seed: number): SearchCase<NodeEvidence> {
  return { ...properties, spec: spec(seed), generators: [(_baseline, random) => draw(random)] }
}
