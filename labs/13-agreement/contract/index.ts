import { text, whole, type ActionInput, type Data, type Recorded, type RunSpec } from '@peerlab/engine'
import { Pbft, quorumOf } from '@peerlab/engine/protocols'
import {
  act,
  captureMessages,
  expectCall,
  fieldsOf,
  inject,
  judgeCalls,
  labContract,
  plural,
  sendsToKnown,
  show,
  type Call,
  type Case,
  type Draw,
} from '@peerlab/engine/judging'
import { committing, executing, pbftEvidence, voting, type PbftEvidence, type Rule } from './evidence.ts'
import { allAgree, survivesViewChange, followsRules, logsAreConsistent, type PbftProperty } from './properties.ts'
import { pbftQuestions } from './questions.ts'
import { soak } from './soak.ts'

const [bob, carol] = ['coin 1 to Bob', 'coin 1 to Carol']

const executed = { sequence: whole(1), request: text(Infinity) }
const vote = { view: whole(), ...executed }

export const contract = labContract<PbftEvidence>({
  lab: '13-agreement',
  reference: { Pbft, quorumOf },
  interpret: pbftEvidence,
  shapes: { messages: { 'pre-prepare': vote, prepare: vote, commit: vote, executed }, reports: { executed } },
  questions: pbftQuestions,
  fuzzer: (seed) => ({
    spec: run(seed, { lie: 'two-stories', interval: 700, duration: 2500 }),
    properties: [followsRules(['vote', 'commit', 'execute'])],
    // Messages from honest replicas can't be forged, so only fuzz those from the Byzantine leader and the client.
    overhear: (evidence) => captureMessages(evidence).filter(({ from, to }) => to > 0 && (from === 0 || from === 4)),
  }),
  soak,
  tasks: (draw) => ({
    quorum: [(subject) => judgeCalls(quorumRule, quorumCalls(draw), run(draw.seed('quorum'), {}), subject)],
    vote: casesFor(voting, [allHonest(draw), twoProposals(draw), wrongLeader(draw)]),
    prepare: casesFor(committing, [allHonest(draw), equivocatingLeader(draw), duplicatePrepares(draw)]),
    commit: casesFor(executing, [allHonest(draw), duplicateCommits(draw)]),
    leader: casesFor([...executing, 'patience'], [silentLeaders(draw), allHonest(draw, 900)], [allAgree]),
    'catch-up': casesFor(executing, [missedDecisions(draw)]),
    restart: casesFor(
      executing,
      [conflictAfterRestart(draw), restarts(draw), viewChangeAfterRestart(draw)],
      [logsAreConsistent, survivesViewChange],
    ),
  }),
})

/** Builds test cases that check the given rules in each run. */
function casesFor(
  rules: readonly Rule[],
  specs: readonly RunSpec[],
  finalProperties: readonly PbftProperty[] = [],
): Case<PbftEvidence>[] {
  return specs.map((spec) => ({ spec, properties: [followsRules(rules), ...finalProperties, sendsToKnown] }))
}

const quorumRule = 'any two quorums share an honest replica, and the honest replicas can form a quorum on their own'

function quorumCalls(draw: Draw): readonly Call[] {
  const large = draw.integer('replicas', { usual: 40, from: 20, to: 90 })
  return [4, 7, 1, 3, 5, 6, 9, 10, 12, large, large + 1, large + 2].map((replicas): Call => {
    const { faults, quorum } = quorumOf(replicas)
    return expectCall('pbft/quorum-size', {
      name: 'quorumOf',
      args: [replicas],
      should: `With ${plural(replicas, 'replica')}, quorumOf() should return ${show({ faults, quorum })}`,
      described: show({ faults, quorum }),
      accepts: (result) => fieldsOf(result)['faults'] === faults && fieldsOf(result)['quorum'] === quorum,
      explain: (result) => ({
        note:
          fieldsOf(result)['faults'] === faults
            ? `Use the smallest size at which any two quorums share ${plural(faults + 1, 'replica')}, so that one of those is honest.`
            : 'Tolerating f faults takes at least 3f + 1 replicas.',
      }),
    })
  })
}

/**
 * By default, one coin is double-spent at the start, the first leader sends only injected messages, and no timeout
 * fires.
 */
function run(
  seed: number,
  parameters: { readonly [name: string]: Data },
  actions: readonly Recorded<ActionInput>[] = [],
): RunSpec {
  const defaults = { lie: 'silent', interval: 60_000, timeout: 60_000, duration: 1500 }
  return { scenario: 'byzantine', seed, parameters: { ...defaults, ...parameters }, actions }
}

/** Injects a vote from a Byzantine replica. */
function injectVote(time: number, from: number, to: number, type: string, request: string, sequence = 1) {
  return inject(time, from, to, { type, view: 0, sequence, request })
}

/** A run in which every replica is honest. */
function allHonest(draw: Draw, timeout = 60_000): RunSpec {
  const replicas = draw.integer('honest replicas', { usual: 4, from: 4, to: 6 })
  return run(draw.seed('calm'), { replicas, liars: 0, interval: 1100, timeout, duration: 3000 })
}

/** The leader proposes two payments for one sequence number before the client's requests reach the replicas. */
function twoProposals(draw: Draw): RunSpec {
  const [first, second] = draw.integer('first payee', { usual: 0, from: 0, to: 1 }) === 0 ? [bob, carol] : [carol, bob]
  const actions = [1, 2, 3].flatMap((to) => [
    injectVote(2, 0, to, 'pre-prepare', second, 2),
    injectVote(4, 0, to, 'pre-prepare', first),
    injectVote(6, 0, to, 'pre-prepare', second),
  ])
  return run(draw.seed('two proposals'), {}, sortByTime(actions))
}

/** A replica other than the leader sends a proposal first. */
function wrongLeader(draw: Draw): RunSpec {
  const actions = [2, 3, 4, 5, 6].flatMap((to) => [
    injectVote(300, 1, to, 'pre-prepare', carol),
    injectVote(500, 0, to, 'pre-prepare', bob),
  ])
  return run(draw.seed('wrong leader'), { replicas: 7, liars: 2 }, sortByTime(actions))
}

function equivocatingLeader(draw: Draw): RunSpec {
  const replicas = draw.integer('replicas of two stories', { usual: 4, from: 4, to: 6 })
  return run(draw.seed('two stories'), { replicas, lie: 'two-stories' })
}

/**
 * Three of seven replicas receive the same proposal. One Byzantine replica repeats its prepare vote, and the other
 * Byzantine replica votes for a different request first.
 */
function duplicatePrepares(draw: Draw): RunSpec {
  const repeats = draw.integer('repeated prepares', { usual: 3, from: 3, to: 6 })
  const actions = [2, 3, 4].flatMap((to) => [
    injectVote(300, 0, to, 'pre-prepare', bob),
    injectVote(300, 1, to, 'prepare', carol),
    ...Array.from({ length: repeats }, (_, i) => injectVote(600 + i, 0, to, 'prepare', bob)),
    injectVote(700, 1, to, 'prepare', bob),
  ])
  return run(draw.seed('stuffed prepares'), { replicas: 7, liars: 2 }, sortByTime(actions))
}

/**
 * Like `duplicatePrepares`, but both Byzantine replicas complete the prepare quorum, and the commit votes fall one
 * short of a quorum.
 */
function duplicateCommits(draw: Draw): RunSpec {
  const repeats = draw.integer('repeated commits', { usual: 3, from: 3, to: 6 })
  const actions = [2, 3, 4].flatMap((to) => [
    injectVote(300, 0, to, 'pre-prepare', bob),
    injectVote(320, 1, to, 'prepare', bob),
    ...Array.from({ length: repeats }, (_, i) => injectVote(800 + i, 0, to, 'commit', bob)),
    injectVote(900, 1, to, 'commit', carol),
  ])
  return run(draw.seed('stuffed commits'), { replicas: 7, liars: 2 }, sortByTime(actions))
}

/** The first two leaders are silent, so the honest replicas need two view changes. */
function silentLeaders(draw: Draw): RunSpec {
  const timeout = draw.integer('patience', { usual: 800, from: 700, to: 1000 })
  return run(draw.seed('silent leader'), { replicas: 7, liars: 2, timeout, interval: 3400, duration: 5500 })
}

/**
 * Node 6 misses the votes. Before it fetches the other replicas' logs, two Byzantine replicas send it a false decision,
 * and one of the two repeats that message.
 */
function missedDecisions(draw: Draw): RunSpec {
  const others = [2, 3, 4, 5]
  const votes = (since: number, request: string, sequence: number) =>
    others.flatMap((to) => [
      injectVote(since, 0, to, 'pre-prepare', request, sequence),
      injectVote(since + 10, 1, to, 'prepare', request, sequence),
      ...[0, 1].map((byzantine) => injectVote(since + 20, byzantine, to, 'commit', request, sequence)),
    ])
  const falseDecisions = [700, 710, 720, 730].map((time, i) =>
    inject(time, i === 0 ? 1 : 0, 6, { type: 'executed', sequence: 1, request: carol }),
  )
  const fetches = others.map((to) => inject(1100, 6, to, { type: 'fetch', after: 0 }))
  const actions = [...votes(300, bob, 1), ...votes(310, carol, 2), ...falseDecisions, ...fetches]
  return run(draw.seed('missed'), { replicas: 7, liars: 2 }, sortByTime(actions))
}

/** Node 2 votes, restarts, and then receives a conflicting proposal. */
function conflictAfterRestart(draw: Draw): RunSpec {
  const crash = draw.integer('crash', { usual: 500, from: 450, to: 600 })
  const actions = [
    injectVote(300, 0, 2, 'pre-prepare', bob),
    act(crash, 'crash', { node: 2 }),
    act(crash + 100, 'restart', { node: 2 }),
    ...[bob, carol].map((request) => inject(crash + 200, 4, 2, { type: 'request', request })),
    injectVote(crash + 300, 0, 2, 'pre-prepare', carol),
  ]
  return run(draw.seed('forgetful'), {}, sortByTime(actions))
}

/**
 * Node 1 executes two payments that node 2 has only prepared. Both nodes restart and must still report those payments
 * to the next leader.
 */
function viewChangeAfterRestart(draw: Draw): RunSpec {
  const actions = [
    ...[1, 2].flatMap((to) => [injectVote(200, 0, to, 'pre-prepare', bob), injectVote(220, 0, to, 'commit', bob)]),
    ...[1, 2].map((to) => injectVote(210, 0, to, 'pre-prepare', carol, 2)),
    injectVote(230, 0, 1, 'commit', carol, 2),
    ...[1, 2].flatMap((node) => [act(950, 'crash', { node }), act(951, 'restart', { node })]),
    ...[1, 2].map((to) => inject(960, 4, to, { type: 'request', request: 'coin 2 to Bob' })),
  ]
  return run(draw.seed('decided before'), { timeout: 1000, duration: 3200 }, sortByTime(actions))
}

/** A replica restarts after executing some requests and must continue where it left off. */
function restarts(draw: Draw): RunSpec {
  const node = draw.integer('restarted', { usual: 2, from: 1, to: 3 })
  const actions = [act(1300, 'crash', { node }), act(1500, 'restart', { node })]
  return run(draw.seed('restarts'), { liars: 0, interval: 2000, duration: 4500 }, actions)
}

function sortByTime(actions: readonly Recorded<ActionInput>[]): readonly Recorded<ActionInput>[] {
  return actions.toSorted((a, b) => a.time - b.time)
}
