import type { Message } from '../../../core/data.ts'
import type { Random } from '../../../core/random.ts'
import type { Millis } from '../../../core/time.ts'
import { between, peerNames } from '../background.ts'
import type { ScriptedMessage } from '../incident.ts'

export const slotMs = 12_000
export const slotsPerEpoch = 4
export const slotCount = 32
export const fleet = ['beacon-a', 'beacon-b', 'beacon-c']
export const peers = peerNames(8)

export interface PlannedAttestation {
  readonly node: string
  readonly time: Millis
  readonly root: string
  /** Whether its target is in the current or previous epoch, so that the node must forward it. */
  readonly isTimely: boolean
}

/** Everything that the peers will send in one run. */
export interface Workload {
  readonly firstSlot: number
  readonly onset: Millis
  readonly healthyNode: string
  readonly laggingPeer: string
  readonly noisyPeer: string
  readonly scripts: ReadonlyMap<string, readonly ScriptedMessage[]>
  /** By ID. */
  readonly attestations: ReadonlyMap<string, PlannedAttestation>
  /** The slot of each block, by root. */
  readonly slots: ReadonlyMap<string, number>
}

export function planWorkload(random: Random, conditions: string): Workload {
  const firstSlot = slotsPerEpoch * between(random, 1_500_000, 1_700_000)
  const onsetIndex = between(random, 8, 17)
  const healthyNode = random.pick(fleet)
  const [laggingPeer, noisyPeer] = random.sample(peers, 2) as [string, string]
  const scripts = new Map(peers.map((peer) => [peer, [] as ScriptedMessage[]]))
  const attestations = new Map<string, PlannedAttestation>()
  const slots = new Map<string, number>()
  const roots = new Map<string, string>()
  const token = (): string => random.integer(2 ** 31).toString(36)
  const rootOf = (slot: number, branch = 'main'): string => {
    const root = roots.get(`${slot} ${branch}`) ?? token()
    roots.set(`${slot} ${branch}`, root)
    slots.set(root, slot)
    return root
  }
  const send = (peer: string, to: string, time: Millis, message: Message & { readonly [field: string]: unknown }) =>
    void scripts.get(peer)!.push({ time, to, message })

  for (let index = 0; index < slotCount; index++) {
    const slot = firstSlot + index
    const start = index * slotMs
    const epochStart = slot - (slot % slotsPerEpoch)
    const isTrouble = index >= onsetIndex && conditions !== 'normal'
    for (const node of fleet) {
      const attest = (peer: string, time: Millis, target: number, branch?: string): void => {
        const id = `${token()}${attestations.size}`
        const root = rootOf(target, branch)
        attestations.set(id, { node, time, root, isTimely: target >= epochStart - slotsPerEpoch })
        send(peer, node, time, { type: 'attestation', id, root, slot: target })
      }
      const afterDeadline = (): Millis => start + between(random, 4000, 11_500)
      send(random.pick(peers), node, start + between(random, 1000, 2200), { type: 'block', root: rootOf(slot), slot })
      for (let i = 0; i < 4; i++) {
        const isFromLastEpoch = i === 0 && slot - epochStart < 2
        const isOnFork = i === 1 && isTrouble && conditions === 'drill-1'
        const target = isFromLastEpoch ? epochStart - slotsPerEpoch : epochStart
        attest(random.pick(peers), afterDeadline(), target, isOnFork ? 'fork' : 'main')
      }
      for (let i = 0; isTrouble && i < 7; i++) {
        if (conditions === 'drill-2')
          attest(random.pick(peers), start + random.integer(1000), slot - between(random, 8, 15), `orphan ${i}`)
        else if (node !== healthyNode) attest(laggingPeer, afterDeadline(), slot - between(random, 12, 27))
      }
      for (let i = 0; index >= onsetIndex - 2 && index < onsetIndex + 2 && i < 12; i++)
        send(noisyPeer, node, start + 1000 * i, { type: 'exit' })
    }
  }
  return { firstSlot, onset: onsetIndex * slotMs, healthyNode, laggingPeer, noisyPeer, scripts, attestations, slots }
}
