import { delay, drop, pass, type Rule } from '../../../core/rules.ts'
import type { Simulation } from '../../../core/simulation.ts'
import type { Millis } from '../../../core/time.ts'
import type { Annotation } from '../../../measures/telemetry.ts'
import { between } from '../background.ts'
import type { IncidentContext, IncidentNetwork, IncidentNode } from '../incident.ts'
import { accountOf } from './account.ts'
import { startDecoys } from './decoys.ts'
import { createEdgeMachine, type Environment } from './edge-machine.ts'
import { Operations } from './operations.ts'
import { drawOutage, isDrill } from './outage.ts'
import { Readings } from './readings.ts'
import { ServiceLevel } from './service-level.ts'
import { blockDeadlineMs, clients, components, fleet, peers, wire } from './wire.ts'
import { Workload } from './workload.ts'
import { addWorkshopGraphs } from './workshop-graphs.ts'

const responseMs = { usual: 300, distant: 650, congested: 1400 }
const neighbors = [...peers, ...clients]

export function buildNetwork(context: IncidentContext): IncidentNetwork {
  const { random, conditions, monitor, now, addressOf } = context
  const outage = drawOutage(context)
  const workload = new Workload(context, outage)
  const operations = new Operations()
  const service = new ServiceLevel(context, outage, workload)
  const readings = new Readings(context, outage)

  // Every run has all three deploys and the same kinds of harmless oddities, whatever its cause.
  for (const [i, component] of random.shuffle(components).entries())
    monitor.annotate(
      1000 * between(random, 3 + 9 * i, 6 + 9 * i),
      `Rollout of ${component} started`,
      `${component} deploy`,
    )
  const distantPeer = random.pick(peers)
  const distantClient = random.pick(clients)
  const poller = random.pick(clients)
  const polling: Annotation = {
    time: 1000 * between(random, 24, 48),
    text: `${poller} starts sending a cheap query every second, which does no harm.`,
  }
  if (!isDrill(conditions)) workload.addPolling(poller, outage.victim, polling.time)

  const environment: Environment = {
    context,
    outage,
    workload,
    operations,
    service,
    readings,
    distantClient,
    graph: addWorkshopGraphs(context, outage.victim),
    // The penalty alone uses up the deadline, so no change to the node can make up for it.
    penaltyMs: (component, node) =>
      outage.culprits('bad-deploy', node, now()).includes(component) && !operations.rolledBack.has(component)
        ? blockDeadlineMs
        : 0,
  }
  const harmless = [polling]
  let simulation: Simulation
  return {
    nodes: [
      ...fleet.map((name) => ({
        name,
        description: 'edge node',
        options: () => ({ clients: clients.map(addressOf), limits: { ...operations.limits } }),
        machine: () => createEdgeMachine(name, environment),
      })),
      ...neighbors.map((name) => createNeighbor(name, environment)),
    ],
    links: fleet.flatMap((node) => neighbors.map((name) => [node, name] as const)),
    start(started) {
      simulation = started
      simulation.addRule(createLinkRule(environment, distantPeer))
      harmless.push(...startDecoys(context, simulation, outage.victim))
    },
    mitigate: (command, values) => operations.perform(command, values, simulation),
    sample() {
      service.sample()
      for (const [i, node] of fleet.entries())
        monitor.record('connections', simulation.isUp(i) ? neighbors.length - operations.banned.size : 0, { node })
    },
    timeline: () => ({ deadlines: service.deadlines(), downtimes: [...operations.downtimes] }),
    measures: () => service.measures(),
    exampleOf: (metric) => service.exampleOf(metric),
    answers: (telemetry) => ({
      node: outage.victim,
      startedAt: outage.startedAt / 1000,
      cause: outage.cause,
      culprit: outage.culprit,
      // No command may precede the alert, so these don't depend on the response.
      ...readings.peaks(telemetry?.alert?.firedAt ?? Infinity),
    }),
    account: () => accountOf(outage, service.missedDeadlines(outage.victim), harmless),
  }
}

function createNeighbor(name: string, { outage, workload }: Environment): IncidentNode {
  return {
    name,
    script: workload.scripts.get(name)!,
    reply(node, message) {
      if (!peers.includes(name) || !wire.has(message) || message.type !== 'get-block') return undefined
      const block = workload.blockAt(message.height)
      if (block === undefined) return undefined
      return outage.culprits('withheld-blocks', node, block.producedAt).includes(name)
        ? undefined
        : { type: 'block', block }
    },
  }
}

/** Enforces bans, and gives each download its duration. */
function createLinkRule({ context, outage, operations, penaltyMs }: Environment, distantPeer: string): Rule {
  // With honest peers this slow, no timeout is both long enough for them and short enough for a second attempt.
  const isCongested = isDrill(context.conditions) && outage.cause === 'withheld-blocks'
  const downloadMs = (peer: string): Millis =>
    isCongested ? responseMs.congested : peer === distantPeer ? responseMs.distant : responseMs.usual
  return {
    name: 'ban',
    judge({ fromAddress, toAddress, message }) {
      const from = context.nameOf(fromAddress)
      const to = context.nameOf(toAddress)
      if (operations.banned.has(from) || operations.banned.has(to)) return drop
      return message.type === 'block' ? delay(downloadMs(from) + penaltyMs('ingress', to)) : pass
    },
  }
}
