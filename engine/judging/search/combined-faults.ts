/** Seeded combinations. Even a slow link is a list of single faults, so that it shrinks to the packets that matter. */
import type { Random } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import type { ObservedRun } from './observe-run.ts'
import {
  listCandidates,
  listCrashes,
  listPackets,
  packetFault,
  spreadOverClasses,
  type Fault,
  type NumberedPacket,
} from './single-faults.ts'
import type { AllowedFaults } from './target.ts'

/** Disturbs many packets at once, and sometimes crashes a node as well. */
export function drawBadNetwork(run: ObservedRun, allowed: AllowedFaults, random: Random): Fault[] {
  const kinds = (['delay', 'delay', 'drop', 'duplicate'] as const).filter((kind) => allowed[kind])
  const crashes = spreadOverClasses(listCrashes(run, allowed), random)
  const packets = listPackets(run.evidence, allowed)
  if (kinds.length === 0 || packets.length === 0) return crashes.slice(0, 2)
  const drawDelay = (): Millis => Math.ceil((allowed.delay ?? 0) * random.pick([0.05, 0.15, 0.3, 0.5, 0.7, 1, 1]))
  const commonKind = random.chance(0.6) ? random.pick(kinds) : undefined
  const commonDelay = random.chance(0.5) ? drawDelay() : undefined
  const faults = selectPackets(packets, random).map((packet) =>
    packetFault(commonKind ?? random.pick(kinds), packet, commonDelay ?? drawDelay()),
  )
  return [...crashes.slice(0, random.pick([0, 0, 1, 2])), ...random.shuffle(faults)]
}

/** Selects a share of all packets, or the traffic of one link, node, or message type. */
function selectPackets(packets: readonly NumberedPacket[], random: Random): NumberedPacket[] {
  const type = random.pick([...new Set(packets.map(({ message }) => message.type))])
  const sample = random.pick(packets.filter(({ message }) => message.type === type))
  const selectors: ((packet: NumberedPacket) => boolean)[] = [
    () => random.chance(0.1),
    () => random.chance(0.3),
    () => random.chance(0.6),
    ({ from, to }) => from === sample.from && to === sample.to,
    ({ to }) => to === sample.to,
    ({ from, time }) => from === sample.from && time >= sample.time,
    ({ to, time }) => to === sample.to && time >= sample.time,
    ({ to, message }) => to === sample.to && message.type === type,
    ({ message }) => message.type === type && random.chance(0.6),
  ]
  const isSelected = random.pick(selectors)
  return packets.filter((packet) => packet === sample || isSelected(packet))
}

/** Picks a further fault for a run that already has some. It aims at the recovery, such as a retry. */
export function drawFollowUp(run: ObservedRun, allowed: AllowedFaults, random: Random): Fault[] {
  const last = run.evidence.run.faults?.hits.at(-1)
  const later = listCandidates(run, allowed).filter(({ time }) => last === undefined || time > last.time)
  const nodes = last === undefined ? [] : listNodes(last.fault)
  const nearby = later.filter(({ fault }) => listNodes(fault.input).every((node) => nodes.includes(node)))
  return spreadOverClasses(nearby.length > 0 && random.chance(0.6) ? nearby : later, random).slice(0, 1)
}

function listNodes({ with: { from, to, node } }: Fault['input']): unknown[] {
  return node === undefined ? [from, to] : [node]
}
