/**
 * Soak tests. In most of them, one of four replicas is online, and the workload sends messages from the other nodes'
 * addresses. Of those nodes, only the leader is Byzantine.
 */
import { deriveStream, drawKeyPair, type Data, type RunSpec } from '@peerlab/engine'
import { checkpointInterval, signCheckpoint } from '@peerlab/engine/protocols'
import { offline, Schedule, type Draw, type RepeatStep } from '@peerlab/engine/judging'
import { deciding, executing, voting } from './evidence.ts'
import { allAgree, followsRules, suspectsInTime } from './properties.ts'
import { remembersLog, reportsAllVotes } from './soak-properties.ts'

const leader = 0
const replica = 3
const client = 4

/** How many sequence numbers a replica must be able to look ahead, as stated in the README and the PBFT paper. */
const lookahead = 200

// A run ends early if the code keeps a timer busy throughout a long gap, so we test a short gap too.
const shortGapMs = 30 * 60_000
const longGapMs = 8 * 86_400_000

const receive = (from: number, message: Data): RepeatStep => ['inject', { from, to: replica, message }]
const request = (text: string) => receive(client, { type: 'request', request: text })
const vote = (from: number, type: string, text: string, sequence: Data = '$n+1') =>
  receive(from, { type, view: 0, sequence, request: text })
const decision = (from: number, text: string, sequence: Data = '$n+1') =>
  receive(from, { type: 'executed', sequence, request: text })

/** Spaces the steps 1 ms apart. */
const inOrder = (steps: readonly RepeatStep[], start = 0) =>
  steps.map(([action, values], i): RepeatStep => [action, values, start + i])

const bob = 'coin $n+1 to Bob'
const carol = 'coin $n+1 to Carol'

/** The leader equivocates and repeats its votes, so each quorum is complete only once node 1 has voted. */
const votes = [
  vote(leader, 'pre-prepare', bob),
  vote(leader, 'pre-prepare', carol),
  vote(leader, 'prepare', bob),
  vote(1, 'prepare', bob),
  vote(leader, 'commit', bob),
  vote(leader, 'commit', bob),
  vote(1, 'commit', bob),
]
const payment = inOrder([request(bob), ...votes])

/** Unlike the payments to Bob and Carol, this one isn't pending at the start. */
const dave = 'coin 1 to Dave'

/** All votes overtake the client's request, so each count is already past the quorum when it first matters. */
const earlyPrepares = [vote(leader, 'pre-prepare', dave), ...[1, 2].map((from) => vote(from, 'prepare', dave))]
const earlyCommits = [leader, 1, 2].map((from) => vote(from, 'commit', dave))
const earlyDecisions = [...[leader, 1, 2].map((from) => decision(from, carol, 2)), decision(1, bob), decision(2, bob)]

/**
 * Inserts a full window of other votes and a gap between the first votes for sequence number 1 and its remaining
 * votes.
 */
function crowdedBallot(gapMs: number): Schedule {
  // These two requests have the maximum length and differ only in the last character.
  const [first, second] = ['1', '2'].map((account) => `coin 1 to account ${account.padStart(46, '0')}`) as [
    string,
    string,
  ]
  const note = () => 'This test uses old votes, and two long requests that differ only at the end.'
  const early = [vote(leader, 'pre-prepare', first, 1), vote(leader, 'commit', first, 1)]
  const late = [
    vote(leader, 'pre-prepare', second, 1),
    vote(leader, 'commit', second, 1),
    request(second),
    request(first),
    vote(1, 'prepare', first, 1),
    vote(1, 'commit', first, 1),
  ]
  return new Schedule()
    .run(inOrder(early), 1, 10)
    .run([vote(leader, 'pre-prepare', bob), vote(leader, 'commit', bob)], lookahead - 1, 1)
    .wait(gapMs)
    .run(inOrder(late), 1, 10, note)
}

/**
 * Orders more payments than fit in the window. The lab's protocol ignores checkpoints, but a replica that follows the
 * paper needs them to advance its window.
 */
function manyPayments(seed: number): Schedule {
  const checkpoint = (count: number) => () => {
    const log = Array.from({ length: count }, (_, i) => `coin ${i + 1} to Bob`)
    const secretKeyOf = (node: number) => drawKeyPair(deriveStream(seed, 'replica', node)).secretKey
    return [1, 2].map((from) => receive(from, { ...signCheckpoint(log, secretKeyOf(from)) }))
  }
  return new Schedule()
    .run(payment, checkpointInterval, 10)
    .add({ operation: checkpoint(checkpointInterval), times: 1, every: 10, n: 0, by: 0 })
    .run(payment, 160, 10)
}

/**
 * All four replicas are online and honest. In each view, two payments are submitted, and then the leader is replaced.
 * Two suspicions are enough for that, because the other replicas then join in.
 */
function viewChanges(seed: number) {
  const suspect = (from: number, to: number): RepeatStep => [
    'inject',
    { from, to, message: { type: 'suspect', view: '$n' } },
    100,
  ]
  const spend: RepeatStep = ['spend', {}]
  const note = () => 'This test keeps replacing the leader.'
  const parameters = { liars: 0, latency: 2, interval: 60_000, timeout: 1000, duration: 3000 }
  return {
    spec: { scenario: 'byzantine', seed, parameters },
    unit: 'views',
    settle: 3000,
    phases: new Schedule()
      .run([spend, suspect(1, 0), suspect(2, 0), suspect(1, 3), suspect(2, 3)], 5, 300, note)
      .run([spend], 1, 300, note).phases,
    properties: [followsRules([...executing, 'patience']), allAgree],
  }
}

/** Times that are just before a 32-bit clock overflows, in microseconds and in milliseconds. */
const overflows = [2 ** 31 / 1000, 2 ** 32 / 1000, 2 ** 31, 2 ** 32].map((time) => time - 500)

export function soak(draw: Draw) {
  // The run stays in the first view, because only one replica can suspect the leader.
  const network = (timeout: number): RunSpec => ({
    scenario: 'byzantine',
    seed: draw.seed('soak'),
    parameters: { lie: 'silent', latency: 0, interval: 60_000, timeout, duration: 100 },
    actions: [offline(leader, replica - 1), offline(client, client)],
  })
  const base = { spec: network(600_000), unit: 'operations', settle: 100 }
  const safeAndLive = followsRules(executing)
  const crowded = (gapMs: number) => ({ ...base, phases: crowdedBallot(gapMs).phases })
  const once = (note: string, steps: readonly RepeatStep[]) => ({
    ...base,
    phases: new Schedule().run(inOrder(steps), 1, 10, () => note).phases,
  })
  const emptyRequest = (...steps: readonly RepeatStep[]) =>
    once('In this test, the request is the empty string, which is valid but falsy.', steps)
  const surplus = (steps: readonly RepeatStep[]) => once('In this test, messages arrive early.', steps)

  const timeout = 1000
  const slowPayment = [request(bob), ...inOrder(votes, 1.2 * timeout)]
  // The restart clears the client's first payments, which would otherwise stay pending for the whole run.
  const timeouts = new Schedule().restartAt(1100, [replica]).run(slowPayment, 90, 2.5 * timeout)
  for (const time of overflows)
    timeouts
      .wait(time - timeouts.now)
      .run(slowPayment, 2, 2.5 * timeout, () => "The clock had reached a value that doesn't fit in 32 bits.")

  const catchUp = new Schedule()
  for (const [i, gapMs] of [0, shortGapMs, longGapMs].entries()) {
    const window = { times: lookahead, every: 2, n: i * lookahead, by: 1 }
    catchUp
      .add({ ...window, operation: inOrder([decision(leader, carol), decision(1, bob)]) })
      .wait(gapMs)
      .add({
        ...window,
        operation: [decision(2, bob)],
        note: () =>
          `In this test, replies arrive long before they're needed, up to ${lookahead} sequence numbers ahead.`,
      })
  }

  const persisted = () => 'This test restarts the replica, which needs its whole log and all of its votes afterward.'
  const restarts = new Schedule().run(payment, 10, 10)
  for (const time of overflows) restarts.restartAt(time, [replica]).run(payment, 2, 10, persisted)
  const suspicions = [1, 2].map((from) => receive(from, { type: 'suspect', view: 0 }))
  const manyVotes = new Schedule().run(payment, lookahead + 10, 10)
  for (const schedule of [restarts, manyVotes])
    schedule
      .restartAt(schedule.now + 100, [replica])
      .add({ operation: suspicions, times: 1, every: 1, n: 0, by: 0, note: persisted })

  // Catching up is the cheapest way to build a long log. If the student hasn't implemented catch-up, the log stays
  // empty and the test passes.
  const decided = inOrder([decision(1, bob), decision(2, bob)])
  const longLog = new Schedule().run(decided, 600, 2).restartAt(5000, [replica])
  longLog.add({ operation: [request(bob)], times: 30, every: 1, n: 599, by: -20, note: persisted })

  return {
    vote: [
      { ...crowded(shortGapMs), properties: [followsRules(voting)] },
      {
        ...emptyRequest(vote(leader, 'pre-prepare', ''), vote(leader, 'pre-prepare', bob), request('')),
        properties: [followsRules(voting)],
      },
    ],
    prepare: [
      { ...crowded(shortGapMs), properties: [followsRules(deciding)] },
      { ...surplus([...earlyPrepares, request(dave)]), properties: [followsRules(deciding)] },
    ],
    commit: [
      { ...surplus([...earlyPrepares, ...earlyCommits, request(dave)]), properties: [safeAndLive] },
      { ...crowded(longGapMs), properties: [safeAndLive] },
      { ...base, phases: manyPayments(draw.seed('soak')).phases, properties: [safeAndLive] },
    ],
    leader: [
      {
        ...base,
        spec: network(timeout),
        phases: timeouts.phases,
        properties: [followsRules([...executing, 'patience']), suspectsInTime],
      },
      viewChanges(draw.seed('soak')),
    ],
    'catch-up': [
      { ...base, phases: catchUp.phases, properties: [safeAndLive] },
      { ...emptyRequest(decision(1, ''), decision(2, '')), properties: [safeAndLive] },
      { ...surplus(earlyDecisions), properties: [safeAndLive] },
    ],
    restart: [
      { ...base, phases: restarts.phases, properties: [safeAndLive, reportsAllVotes] },
      { ...base, phases: manyVotes.phases, properties: [reportsAllVotes] },
      { ...base, phases: longLog.phases, properties: [remembersLog] },
    ],
  }
}
