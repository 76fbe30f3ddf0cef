import { unguessableAddresses, type RunSpec } from '@peerlab/engine'
import { Discovery } from '@peerlab/engine/protocols'
import { act, inject, labContract, leavesMessagesAlone, type Draw } from '@peerlab/engine/judging'
import {
  endsWithBye,
  hasPatience,
  keepsCrossedCalls,
  namesOthers,
  namesRandomOnes,
  notesWhoAnswered,
} from './connection-properties.ts'
import { discoveryEvidence, type DiscoveryEvidence, type DiscoveryProperty } from './evidence.ts'
import {
  answersPings,
  believesOnlyAnswers,
  boundsHearsay,
  callsOnce,
  comesBack,
  costsAtMost,
  dropsMalformed,
  dropsTheSilent,
  forgetsTheDead,
  keepsLimits,
  keepsTheLiving,
  passesOnWhatAnswered,
  pingsOnlyTheQuiet,
  refusesLateWelcomes,
} from './fault-properties.ts'
import {
  asksWhoWelcomes,
  callsOnlyWhomItWasToldOf,
  entersByTheBootnode,
  holdsTogether,
  neverCallsItself,
  reachesTarget,
  reportsConnections,
  reportsOnlyConnections,
  tellsWhatItKnows,
  welcomesCallers,
} from './properties.ts'
import { discoveryQuestions } from './questions.ts'
import { asksOnEachBeat, triesEachName } from './solo-properties.ts'

type Actions = NonNullable<RunSpec['actions']>

/** In every run of every task: honest reports, clean hands, and no guesses. */
const always: readonly DiscoveryProperty[] = [
  reportsOnlyConnections,
  leavesMessagesAlone('your own list for what you store or send: [...message.peers]'),
  callsOnlyWhomItWasToldOf,
]

export const contract = labContract<DiscoveryEvidence>({
  lab: '02-discovery',
  reference: { Discovery },
  interpret: discoveryEvidence,
  always,
  questions: discoveryQuestions,
  fuzzer: (seed) => ({
    spec: run(seed, { size: 5, duration: 12_000 }),
  }),
  tasks: (draw) => ({
    welcome: [{ spec: callers(draw), properties: [welcomesCallers, reportsConnections, tellsWhatItKnows] }],
    enter: [
      {
        spec: run(draw.seed('enter'), { size: 6 }),
        properties: [entersByTheBootnode, reportsConnections, asksWhoWelcomes],
      },
      { spec: bootnodeIsLate(draw), properties: [entersByTheBootnode] },
    ],
    loop: [
      {
        spec: run(draw.seed('loop'), {
          size: draw.integer('nodes of the loop', { usual: 26, from: 24, to: 28 }),
          target: draw.integer('target of the loop', { usual: 4, from: 4, to: 5 }),
          duration: 14_000,
        }),
        properties: [neverCallsItself, callsOnce, keepsCrossedCalls, reachesTarget(), holdsTogether],
      },
      { spec: onlyOneAnswers(draw), properties: [asksOnEachBeat] },
    ],
    dead: [
      {
        spec: run(draw.seed('dead'), {
          size: 40,
          gone: percent(draw, 'gone, in percent', 50, 40, 60),
          duration: 24_000,
        }),
        properties: [forgetsTheDead, callsOnce, reachesTarget(0.8)],
      },
      { spec: nobodyTellsAgain(draw), properties: [forgetsTheDead, callsOnce] },
      { spec: namedAgain(draw), properties: [triesEachName] },
    ],
    slow: [
      {
        spec: run(draw.seed('slow'), {
          size: 24,
          slow: 0.5,
          target: 6,
          slowness: draw.integer('slowness', { usual: 3600, from: 3400, to: 8000 }),
          duration: 24_000,
        }),
        properties: [refusesLateWelcomes, endsWithBye, reachesTarget(0.8)],
      },
    ],
    limits: [
      { spec: crowd(draw), properties: [welcomesCallers, reportsConnections, namesOthers] },
      { spec: sentElsewhere(draw), properties: [triesEachName] },
      {
        spec: run(draw.seed('limits'), { size: 24, target: 4, limit: 10, duration: 16_000 }),
        properties: [neverCallsItself, keepsLimits, welcomesCallers, reachesTarget(0.9)],
      },
      { spec: hesitant(draw), properties: [keepsLimits, reportsConnections] },
    ],
    'bad-input': [{ spec: noise(draw), properties: [dropsMalformed, reachesTarget()] }],
    hearsay: [
      { spec: unasked(draw), properties: [believesOnlyAnswers, passesOnWhatAnswered, namesRandomOnes] },
      { spec: namedAgain(draw), properties: [believesOnlyAnswers] },
      { spec: liars(draw), properties: [passesOnWhatAnswered, boundsHearsay, reachesTarget(0.5)] },
      { spec: smallTable(draw), properties: [boundsHearsay] },
    ],
    silence: [
      {
        spec: someCrash(draw),
        properties: [pingsOnlyTheQuiet, answersPings, keepsTheLiving, hasPatience, dropsTheSilent, reachesTarget()],
      },
    ],
    restart: [{ spec: oneComesBack(draw), properties: [notesWhoAnswered, comesBack] }],
    cost: [
      {
        spec: run(draw.seed('cost'), { size: 16, duration: 30_000 }),
        properties: [reachesTarget(), holdsTogether, costsAtMost(mostPackets)],
      },
    ],
  }),
})

/** Packets for each outgoing connection. See the README of the lab. */
const mostPackets = 10

/**
 * Newcomers within five seconds, and connections that need no ping in the time of the run. Packets do not overtake each
 * other: a question that comes before the welcome is answered with bye, and only pings mend that connection.
 */
function run(seed: number, parameters: { readonly [name: string]: unknown }, actions: Actions = []): RunSpec {
  return {
    scenario: 'bootstrap',
    seed,
    parameters: { joining: 5000, jitter: 0, silence: 90_000, duration: 20_000, limit: 32, ...parameters },
    actions,
  }
}

function percent(draw: Draw, label: string, usual: number, from: number, to: number): number {
  return draw.integer(label, { usual, from, to }) / 100
}

/**
 * Nodes that are down, and in whose names hellos and questions come: whatever is answered is seen, and nobody reacts.
 */
function callers(draw: Draw): RunSpec {
  const asked = draw.integer('node that is called', { usual: 1, from: 1, to: 2 })
  return run(draw.seed('callers'), { size: 5, joining: 0, duration: 9000 }, [
    act(1, 'crash', { node: 3 }),
    act(1, 'crash', { node: 4 }),
    inject(3000, 3, asked, { type: 'hello' }),
    inject(4000, 3, asked, { type: 'get-peers' }),
    inject(5000, 4, asked, { type: 'hello' }),
    inject(6000, 4, asked, { type: 'get-peers' }),
  ])
}

/** One bootnode is gone for good. The other is down when the first calls come, and comes back later. */
function bootnodeIsLate(draw: Draw): RunSpec {
  const back = draw.integer('return of the bootnode', { usual: 9000, from: 7000, to: 12_000 })
  return run(draw.seed('late bootnode'), { size: 7, bootnodes: 2 }, [
    act(0, 'crash', { node: 0 }),
    act(0, 'crash', { node: 1 }),
    act(back, 'restart', { node: 1 }),
  ])
}

/** Node 1 alone: all others are down, and what comes to it comes in their names. */
function alone(seed: number, parameters: { readonly [name: string]: unknown }, actions: Actions): RunSpec {
  const down = [0, 2, 3, 4].map((node) => act(1, 'crash', { node }))
  return run(seed, { size: 5, joining: 0, ...parameters }, [...down, ...actions])
}

/** The bootnode welcomes node 1, which calls it again and again, and so waits for it at one of these times. */
function welcomes(from: number): Actions {
  return Array.from({ length: 8 }, (_, i) => inject(from + 500 * i, 0, 1, { type: 'welcome' }))
}

/** The bootnode welcomes a node, and never says whom else there is. */
function onlyOneAnswers(draw: Draw): RunSpec {
  const period = draw.integer('beat of who asks', { usual: 500, from: 400, to: 600 })
  return alone(draw.seed('only one answers'), { period, duration: 12_000 }, welcomes(500))
}

/** A node that wants one connection is told of another by a bootnode that is full. */
function sentElsewhere(draw: Draw): RunSpec {
  const seed = draw.seed('sent elsewhere')
  const peers = [unguessableAddresses(5, seed).addressOf(2)]
  return alone(seed, { target: 1, duration: 9000 }, [inject(1500, 0, 1, { type: 'full', peers })])
}

/**
 * A node that wants one connection hears of others: in a list that it asked for, in one that it did not ask for, and once more
 * of the first, after that did not answer.
 */
function namedAgain(draw: Draw): RunSpec {
  const seed = draw.seed('named again')
  const [asked, unasked] = [2, 3].map((node) => ({
    type: 'peers',
    peers: [unguessableAddresses(5, seed).addressOf(node)],
  }))
  return alone(seed, { target: 1, duration: 28_000 }, [
    ...welcomes(500),
    inject(4500, 0, 1, asked!),
    inject(5000, 0, 1, unasked!),
    inject(6000, 0, 1, { type: 'bye' }),
    ...welcomes(14_000),
    inject(18_500, 0, 1, asked!),
    inject(19_500, 0, 1, { type: 'bye' }),
  ])
}

/** All want more than there are, and the bootnode dies: what is dead and not forgotten is called again and again. */
function nobodyTellsAgain(draw: Draw): RunSpec {
  const death = draw.integer('death of the bootnode', { usual: 8000, from: 7000, to: 10_000 })
  return run(draw.seed('nobody tells again'), { size: 16, gone: 0.5, target: 10, duration: 24_000 }, [
    act(death, 'crash', { node: 0 }),
  ])
}

/** More callers than one node has places for, until one of them leaves. */
function crowd(draw: Draw): RunSpec {
  const limit = draw.integer('limit in a crowd', { usual: 5, from: 4, to: 7 })
  const strangers = [3, 4, 5, 6, 7, 8, 9]
  return run(draw.seed('crowd'), { size: 10, joining: 0, target: 2, limit, duration: 9000 }, [
    ...strangers.map((node) => act(1, 'crash', { node })),
    ...strangers.map((node, i) => inject(3000 + 300 * i, node, 1, { type: 'hello' })),
    inject(6000, 3, 1, { type: 'bye' }),
    inject(6500, 9, 1, { type: 'hello' }),
  ])
}

/** Half of the nodes answer after more than a beat, and still in time. */
function hesitant(draw: Draw): RunSpec {
  const slowness = draw.integer('hesitation', { usual: 2500, from: 2200, to: 2700 })
  return run(draw.seed('hesitant'), { size: 12, slow: 0.5, slowness, dialTimeout: slowness + 500, duration: 14_000 })
}

/** Nine kinds of garbage at one node, which must still enter, and a list that is as long and as odd as one may be. */
function noise(draw: Draw): RunSpec {
  const garbage = [
    { type: 'noise' },
    { type: 'peers' },
    { type: 'peers', peers: 'everybody' },
    { type: 'peers', peers: [null] },
    { type: 'peers', peers: ['4'] },
    { type: 'peers', peers: [-1] },
    { type: 'peers', peers: [2.5] },
    { type: 'full', peers: [2 ** 48] },
    { type: 'peers', peers: Array.from({ length: 20 }, (_, i) => i) },
  ]
  const node = draw.integer('node that gets garbage', { usual: 2, from: 1, to: 6 })
  return run(
    draw.seed('noise'),
    { size: 10, joining: 0, duration: 15_000 },
    [...garbage, { type: 'peers', peers: [0, 1, 2, 3, 4, 5, 6, 2 ** 48 - 1] }].map((message, i) =>
      inject(1500 + 150 * i, 0, node, message),
    ),
  )
}

/**
 * A list that nobody asked for names an address that nobody has: a node that calls there believes too much. All want
 * more connections than there are nodes, so they call whomever they know of.
 */
function unasked(draw: Draw): RunSpec {
  const peers = [draw.integer('address that nobody has', { usual: 123_456_789, from: 1e8, to: 1e9 })]
  const strangers = [2, 3, 4].map((node) => [node, node + 7] as const)
  return run(draw.seed('unasked'), { size: 16, joining: 0, target: 16, duration: 12_000 }, [
    ...strangers.map(([, stranger]) => act(1, 'crash', { node: stranger })),
    ...strangers.map(([node, stranger]) => inject(3000, stranger, node, { type: 'full', peers })),
    ...strangers.map(([node, stranger]) => inject(3500, stranger, node, { type: 'peers', peers })),
  ])
}

/** Some lie: they name addresses of nodes that are gone. */
function liars(draw: Draw): RunSpec {
  return run(draw.seed('hearsay'), {
    size: 40,
    liars: percent(draw, 'liars, in percent', 15, 10, 20),
    gone: 0.3,
    lie: 'gone',
    target: 5,
    maxShared: draw.integer('addresses in a list', { usual: 6, from: 6, to: 9 }),
    maxPerSource: draw.integer('hearsay of one source', { usual: 3, from: 2, to: 3 }),
    duration: 30_000,
  })
}

/** A list that is longer than the table of a node that wants many connections. */
function smallTable(draw: Draw): RunSpec {
  return run(draw.seed('small table'), {
    size: 40,
    gone: 0.8,
    target: 14,
    maxKnown: 8,
    maxPerSource: 8,
    maxShared: 16,
    duration: 12_000,
  })
}

/** Some nodes crash and stay away; the others are quiet for long. */
function someCrash(draw: Draw): RunSpec {
  const silence = draw.integer('silence', { usual: 7500, from: 5500, to: 8000 })
  const first = draw.integer('first node that crashes', { usual: 3, from: 1, to: 9 })
  return run(draw.seed('silence'), { size: 13, silence, duration: 35_000 }, [
    ...[0, 1, 2].map((i) => act(9000 + 100 * i, 'crash', { node: first + i })),
  ])
}

/** The bootnode is gone for good when a node restarts, twice: only its storage knows whom to call. */
function oneComesBack(draw: Draw): RunSpec {
  const node = draw.integer('node that restarts', { usual: 5, from: 1, to: 15 })
  return run(draw.seed('restart'), { size: 16, duration: 25_000 }, [
    act(9000, 'crash', { node: 0 }),
    act(9500, 'crash', { node }),
    act(11_000, 'restart', { node }),
    act(17_000, 'crash', { node }),
    act(18_000, 'restart', { node }),
  ])
}
