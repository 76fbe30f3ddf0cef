import type { Random, RunSpec } from '@peerlab/engine'
import { act, brokenRule, captureMessages, ms, type SearchTarget } from '@peerlab/engine/judging'
import {
  endsWithBye,
  handlesSimultaneousDial,
  persistsOnlyVerified,
  suggestsPeersWhenFull,
  waitsForIdleTimeout,
} from './connection-properties.ts'
import type { DiscoveryEvidence, DiscoveryProperty, NodeEvent } from './evidence.ts'
import {
  forgetsDeadAddresses,
  ignoresUnsolicitedLists,
  keepsLimits,
  neverDialsTwice,
  refusesLateWelcomes,
  sharesOnlyVerified,
} from './fault-properties.ts'
import { answersPings, pingsOnlyIdlePeers } from './liveness-properties.ts'
import { interruptedSaves, unorderedMessages } from './lone-node.ts'
import {
  completesDialOnHello,
  keepsTargetOnHello,
  tracksWhoIsConnected,
  waitsForNewListing,
  welcomesAgain,
} from './ordering-properties.ts'
import {
  answersGetPeers,
  answersHello,
  joinsThroughBootnode,
  neverDialsItself,
  reportsConnections,
  requestsPeersOnConnect,
} from './properties.ts'
import { run, type Actions } from './runs.ts'
import { closesIdleConnections, keepsActivePeers } from './soak-properties.ts'

export function searchTarget(always: readonly DiscoveryProperty[]): SearchTarget<DiscoveryEvidence> {
  const faults = { until: 6000, delay: 4000, drop: true, duplicate: true }
  return {
    runs: 500,
    optional: ['hearsay', 'silence', 'restart'],
    cases({ seed, random, passes }) {
      const network = (parameters: object, actions: Actions = []): RunSpec =>
        run(seed, { size: 4, target: 2, joining: 500, duration: 11_000, ...parameters }, actions)
      const rules = [
        ...always,
        neverDialsItself,
        neverDialsTwice,
        answersHello,
        welcomesAgain,
        suggestsPeersWhenFull,
        reportsConnections,
        tracksWhoIsConnected,
        requestsPeersOnConnect,
        answersGetPeers,
        handlesSimultaneousDial,
        refusesLateWelcomes,
        endsWithBye,
        keepsLimits,
        completesDialOnHello,
        keepsTargetOnHello,
        waitsForNewListing,
        ...(passes('silence') ? [answersPings, keepsOpenConnections] : []),
        ...(passes('hearsay') ? [sharesOnlyVerified, ignoresUnsolicitedLists, forgetsDeadAddresses] : []),
      ]
      const idleRules = [pingsOnlyIdlePeers, waitsForIdleTimeout, closesIdleConnections]
      const crashes = { ...faults, crash: { downMs: 1500 } }
      return [
        {
          spec: network({ size: 3 + random.integer(2), duration: 22_000 }),
          safety: rules,
          progress: [joinsThroughBootnode, keepsLooking],
          faults,
          weight: 2,
        },
        { spec: network({ size: 5 + random.integer(2), limit: 3 }), safety: rules, faults, weight: 2 },
        {
          needs: ['silence'],
          spec: network({ silence: 6000, duration: 16_000 }, [act(5000, 'crash', { node: 3 })]),
          safety: [...rules, ...idleRules],
          faults: { ...faults, until: 10_000 },
        },
        { needs: ['restart', 'hearsay'], spec: network({}), safety: [...rules, persistsOnlyVerified], faults: crashes },
        {
          needs: ['restart'],
          spec: network({ duration: 90_000 }, [act(savedBy, 'crash', { node: 0 })]),
          safety: [],
          progress: [dialsSavedAddresses],
          generators: [drawRestarts],
        },
        unorderedMessages(seed, { target: 1 + random.integer(2), limit: 3 }, [...rules, keepsLooking]),
        {
          ...unorderedMessages(seed, { target: 2, limit: 4, silence: 6000 }, [...rules, ...idleRules]),
          needs: ['silence'],
        },
        interruptedSaves(seed),
        { spec: network({}), safety: always, overhear: captureMessages },
      ]
    },
  }
}

/** By this time, the nodes have met, and have had their ten rounds to save the addresses. */
const savedBy = 15_000

/** Restarts node 1 twice, the second time before any of its dials can have timed out. */
function drawRestarts(_baseline: DiscoveryEvidence, random: Random): Actions {
  return [savedBy, savedBy + 10 + random.integer(1900)].flatMap((time) => [
    act(time, 'crash', { node: 1 }),
    act(time + 1, 'restart', { node: 1 }),
  ])
}

/** Only a `bye` or the idle timeout ends a connection. */
const keepsOpenConnections: DiscoveryProperty = {
  title: keepsActivePeers.title,
  check(evidence) {
    const mayClose = ({ event, message, nodeState: { connections, lastPacketFrom } }: NodeEvent): boolean =>
      message?.type === 'bye' ||
      [...connections.keys()].some((peer) => event.time - lastPacketFrom.get(peer)! >= evidence.options.silence - 1)
    return keepsActivePeers.check({
      ...evidence,
      walk: (visit) => evidence.walk((each) => (mayClose(each) ? undefined : visit(each))),
    })
  },
}

const maxIdleRounds = 5

/** Faults can leave a correct node short of its target, so we only require that it keeps trying. */
const keepsLooking: DiscoveryProperty = {
  title: 'a node that is short of its target keeps dialing or asking for addresses',
  check({ walk, options: { target, period } }) {
    const idleSince = new Map<number, number>()
    return walk(({ event: { time }, node, nodeState, sent }) => {
      const outbound = [...nodeState.connections.values()].filter(({ isOutgoing }) => isOutgoing).length
      const isLooking = sent.some(({ message }) => message.type === 'hello' || message.type === 'get-peers')
      if (isLooking || outbound >= target || nodeState.connections.size === 0) idleSince.set(node, time)
      const idleMs = time - (idleSince.get(node) ?? time)
      if (idleMs <= maxIdleRounds * period) return undefined
      return brokenRule('discovery/keep-looking', {
        should: `Node ${node} should send get-peers in every round while it has ${outbound} of ${target} outbound connections`,
        but: `it sent none for ${ms(Math.round(idleMs))}`,
        packet: 'get-peers',
        shows: ['line'],
      })
    })
  },
}

const dialsSavedAddresses: DiscoveryProperty = {
  title: 'a restarted node dials its saved addresses',
  check({ trace, sent, roles, isCounted }) {
    const restart = [...trace.events()].findLast(({ kind }) => kind === 'restart')
    if (restart === undefined || !isCounted(restart.node)) return undefined
    const { node, number } = restart
    const handshakes = sent.filter(
      ({ from, to, message }) =>
        from === node && roles[to] !== 'bootnode' && ['hello', 'welcome'].includes(message.type),
    )
    if (handshakes.length === 0 || handshakes.some(({ cause }) => cause >= number)) return undefined
    return brokenRule('discovery/dial-saved-address', {
      should: `Node ${node} should dial an address that it had verified`,
      but: 'it dialed none of them',
      at: number,
      mark: 'no such dial follows',
    })
  },
}
