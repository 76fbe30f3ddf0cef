import type { RunSpec } from '@peerlab/engine'
import {
  brokenRule,
  captureMessages,
  fieldsOf,
  inject,
  sendsToKnown,
  show,
  type SearchTarget,
} from '@peerlab/engine/judging'
import { executing, type PbftEvidence } from './evidence.ts'
import {
  allAgree,
  followsRules,
  logsAreConsistent,
  survivesViewChange,
  suspectsInTime,
  type PbftProperty,
} from './properties.ts'
import { bob, carol, injectVote, missedDecisions, run, sortByTime } from './runs.ts'
import { actsOnQuorums, executesOnce, repliesAreConsistent, resumesAfterLog } from './search-properties.ts'
import { remembersLog } from './soak-properties.ts'

const safety = [
  followsRules([...executing, 'patience']),
  logsAreConsistent,
  repliesAreConsistent,
  actsOnQuorums,
  suspectsInTime,
  remembersLog,
  sendsToKnown,
]
const network = { until: 1500, delay: 700, drop: true, duplicate: true }

export const searchTarget: SearchTarget<PbftEvidence> = {
  runs: 280,
  optional: ['leader', 'catch-up', 'restart'],
  cases({ seed, random, draw }) {
    const equivocation = run(seed, { lie: 'two-stories', duration: 2500 })
    const straggler = 2 + random.integer(4)
    const crash = { downMs: 200 }
    const durability = [obeys('vote-once'), executesOnce, repliesAreConsistent, remembersVotes, remembersLog]
    const viewChange = run(seed, {
      lie: random.pick(['silent', 'two-stories']),
      timeout: 1000,
      interval: 1900,
      duration: 3800,
    })
    return [
      {
        spec: run(seed, { replicas: 4 + random.integer(2), liars: 0, duration: 4000 }),
        safety,
        progress: [allAgree],
        faults: { ...network, drop: false },
        weight: 2,
      },
      {
        spec: equivocation,
        safety: [followsRules(['vote', 'decide', 'commit', 'execute'])],
        faults: network,
        // Messages from honest replicas can't be forged, so only those from the Byzantine leader and the client are.
        overhear: (evidence) =>
          captureMessages(evidence).filter(({ from, to }) => to > 0 && (from === 0 || from === 4)),
      },
      {
        // With six replicas, the new view can start while an honest one is still in the old view. No packet is lost, so
        // every replica has to finish without another timeout.
        needs: ['leader'],
        spec: run(seed, { replicas: 6, timeout: 4000, duration: 7900 }),
        safety,
        progress: [allAgree],
        faults: {
          until: 5000,
          delay: 1000,
          affects: ({ to, message }) => to === straggler && ['suspect', 'new-view'].includes(message.type),
        },
        together: true,
        weight: 2,
      },
      {
        needs: ['leader', 'catch-up'],
        spec: run(seed, { liars: 0, timeout: 1500, duration: 20_000 }),
        safety,
        progress: [allAgree],
        // The client stops retrying once it has an answer, so a replica that misses a request may never learn of it.
        faults: { ...network, until: 2500, delay: 2000, affects: ({ message }) => message.type !== 'request' },
        together: true,
      },
      { needs: ['catch-up'], spec: missedDecisions(draw), safety, faults: { ...network, delay: 400 } },
      {
        needs: ['restart'],
        spec: secondProposal(seed),
        safety: [...durability, obeys('execute-in-order'), logsAreConsistent],
        faults: { until: 1000, crash },
        together: true,
      },
      {
        // A crash can come between storing a decision and reporting it, so the reports may skip a sequence number.
        needs: ['restart'],
        spec: secondProposal(seed),
        safety: durability,
        faults: { until: 1000, crash: { ...crash, midHandler: 'only' } },
        together: true,
      },
      {
        needs: ['restart'],
        spec: twoCoins(seed),
        safety: [...durability, resumesAfterLog],
        faults: { until: 1400, crash: { ...crash, nodes: [1, 2, 3], midHandler: 'only' } },
        together: true,
        weight: 3,
      },
      {
        needs: ['restart'],
        spec: twoCoins(seed),
        safety: [...durability, resumesAfterLog, actsOnQuorums],
        faults: { until: 1400, crash },
        together: true,
      },
      {
        needs: ['leader'],
        spec: viewChange,
        safety: [...safety, remembersVotes],
        faults: { ...network, until: 2500, delay: 1200 },
        together: true,
      },
      {
        needs: ['leader', 'restart'],
        spec: viewChange,
        safety: [...durability, actsOnQuorums, suspectsInTime],
        faults: { until: 2500, crash },
        together: true,
      },
    ]
  },
}

/** The leader gets one payment decided, proposes the other for the same sequence number, and is then replaced. */
function secondProposal(seed: number): RunSpec {
  const client = 4
  const actions = [1, 2, 3].flatMap((to) => [
    injectVote(200, 0, to, 'pre-prepare', bob),
    ...[bob, carol].map((request) => inject(1250, client, to, { type: 'request', request })),
    injectVote(1400, 0, to, 'pre-prepare', carol),
  ])
  return run(seed, { timeout: 2000, duration: 3800 }, sortByTime(actions))
}

/** The second coin gives a restarted replica more to do. At the end, the leader fetches the others' logs. */
function twoCoins(seed: number): RunSpec {
  const fetches = [1, 2, 3].map((to) => inject(2700, 0, to, { type: 'fetch', after: 0 }))
  return run(seed, { liars: 0, interval: 1500, duration: 3000 }, fetches)
}

/** A restarted replica may or may not count its own earlier votes, so the rules about quorums don't apply. */
function obeys(name: 'vote-once' | 'execute-in-order'): PbftProperty {
  return {
    title: 'a replica never votes or executes twice for one sequence number',
    check: ({ violations }) => violations.find((each) => each.violation.rule === `pbft/${name}`)?.violation,
  }
}

const remembersVotes: PbftProperty = {
  title: survivesViewChange.title,
  check({ sent, logs }) {
    for (const packet of sent.filter(({ from, message }) => logs.has(from) && message.type === 'view-change')) {
      const { accepted, prepared } = fieldsOf(fieldsOf(packet.message)['statement'])
      for (const vote of sent.filter(({ from, cause }) => from === packet.from && cause < packet.cause)) {
        const { type, view, sequence, request } = fieldsOf(vote.message)
        if (type !== 'pre-prepare' && type !== 'prepare' && type !== 'commit') continue
        const entries = [type === 'commit' ? prepared : accepted].flat().map((entry) => fieldsOf(entry))
        const matching = entries.filter((entry) => entry['sequence'] === sequence && entry['request'] === request)
        if (matching.some((entry) => Number(entry['view']) >= Number(view))) continue
        return brokenRule('pbft/remember-votes', {
          should: `Node ${packet.from} should tell the next leader about its ${type} for ${show(request)}`,
          but: 'its view-change leaves that vote out',
          cause: 'Is every vote in host.storage before it is sent?',
          at: packet.cause,
          packet,
          related: [vote.cause],
          method: '#persist',
        })
      }
    }
    return undefined
  },
}
