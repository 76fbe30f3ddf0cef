/** Lab code advertises only one address, so this check replaces a peer's punch-connect with one that lists three. */
import type { Data } from '@peerlab/engine'
import { brokenRule, gather, inject, judgeCases, type Draw, type Harness, type Outcome } from '@peerlab/engine/judging'
import { alice, nodeLabel, other, type PunchEvidence, type PunchProperty } from './evidence.ts'
import { run } from './runs.ts'

/** The destinations that a trace can tell apart: the two STUN servers, and an unassigned address. */
const targets = [3, 4, -1]

/** The relay drops the punch-connect for `node`. A first run tells us its nonce, which the replacement needs. */
export async function checkAddresses(draw: Draw, node: number, harness: Harness<PunchEvidence>): Promise<Outcome> {
  const spec = run(draw, 'three addresses', { relayLoses: node === alice ? 1 : 2, duration: 1200 })
  const baseline = harness.interpret(gather(spec, await harness.subject(), harness.class))
  const lost = baseline.circuitSent.find(({ from }) => from === other(node))
  // If the sender has a second copy on its way, that would compete with the replacement.
  if (lost === undefined || baseline.circuitReceived.some(({ event }) => event.node === node)) return {}
  const addresses = targets.map((each) => (each < 0 ? 20 : baseline.run.session.simulation.addresses.addressOf(each)))
  const actions = [inject(Math.ceil(lost.time) + 1, lost.from, node, { ...lost.message, addresses } as Data)]
  return judgeCases([{ spec: { ...spec, actions }, properties: [probesEvenly(node)], isFullSize: true }], harness)
}

/** Allows for a design that gives each address a timer of its own. */
const probesEvenly = (node: number): PunchProperty => ({
  title: 'every advertised address gets its share of the probes',
  check({ probes, circuitReceived }) {
    const own = probes.filter(({ from, message }) => from === node && message.type === 'probe')
    const counts = targets.map((each) => own.filter(({ to }) => to === each).length)
    if (4 * Math.min(...counts) > Math.max(...counts)) return undefined
    return brokenRule('nat/probe-addresses-evenly', {
      should: `${nodeLabel(node)} should probe each of the ${counts.length} advertised addresses`,
      but: `it probed them ${counts.slice(0, -1).join(', ')}, and ${counts.at(-1)} times`,
      at: own.at(-1)?.cause,
      related: [circuitReceived.find(({ isHonest }) => !isHonest)?.event.number],
      packet: 'probe',
      mark: 'neglects an address',
    })
  },
})
