import { listOptions, ownAddress, peerName, peers, receive, repeat, sortedList, wait } from '../steps.ts'
import type { Fields, Observation, SentMessage, Situation, Step, Syllabus, Topic } from '../topic.ts'

const { P, Q, R, S, T } = peers
const defaults = { period: 1000, maxKnown: 20, maxPerSource: 5, maxShared: 8, dialTimeout: 9000, silence: 60_000 }

function withoutBootnodes(options: Fields, steps: readonly Step[]): Situation {
  return { given: `The node has no bootnodes. ${listOptions(options)}.`, options: { ...defaults, ...options }, steps }
}

function withBootnodes(neighbors: readonly number[], options: Fields, steps: readonly Step[]): Situation {
  const given = `Bootnodes: ${neighbors.map(peerName).join(', ')}. ${listOptions(options)}.`
  return { given, options: { ...defaults, ...options }, neighbors, steps }
}

function signal(from: number, type: string): Step {
  return receive(from, type, { type })
}

function describeTypes(shown: readonly string[], counted?: string): (sent: SentMessage) => Observation | undefined {
  return ({ to, message: { type } }) =>
    shown.includes(type) ? { text: type, to: peerName(to), count: Number(type === counted) } : undefined
}

const slots: Topic = {
  id: 'slots',
  draw(random, shared) {
    const dialers = [P, Q, R, S]
    const target = 1 + random.integer(3)
    const hellos = random.sample(dialers, 3).map((peer) => signal(peer, 'hello'))
    const ending = shared.sample(dialers, 3).map((peer, i) => signal(peer, i === 1 ? 'ping' : 'hello'))
    const options = { target, limit: target + 1 + random.integer(3) }
    return withoutBootnodes(options, [...hellos, signal(random.pick(dialers), 'bye'), ...ending])
  },
  scope: 'welcome, full, pong, and bye messages',
  describeSend: describeTypes(['welcome', 'full', 'pong', 'bye'], 'welcome'),
  askedSteps: 3,
  countPrompt: 'How many welcome messages does the node send in these steps?',
  why: {
    prompt: 'Why should a node treat inbound and outbound connections differently?',
    reason: 'Anyone can open an inbound connection, so the node reserves slots for the peers that it chooses itself.',
    consequence: 'Otherwise, an attacker who dials first fills every slot and controls all that the node receives.',
  },
}

const addresses: Topic = {
  id: 'addresses',
  draw(random) {
    const options = { target: 6, limit: 9, maxPerSource: 1 + random.integer(4) }
    const offered = random.shuffle([Q, R, S, T, ownAddress])
    const lists = [offered.slice(0, 4), offered.slice(4)].map((list) => {
      const names = list.map((peer) => (peer === ownAddress ? "the node's own address" : peerName(peer)))
      return receive(P, `peers [${names.join(', ')}]`, { type: 'peers', peers: list })
    })
    return withBootnodes([P], options, [wait(1000), signal(P, 'welcome'), wait(1000), ...lists, wait(1000)])
  },
  scope: 'hello and get-peers messages',
  describeSend: describeTypes(['hello', 'get-peers'], 'hello'),
  askedSteps: 1,
  countPrompt: 'How many hello messages does the node send in these steps?',
  why: {
    prompt: "Why shouldn't a node store every address that a peer sends it?",
    reason:
      "Addresses are unverified and cost nothing to invent, so one source's share of the table has to be limited.",
    consequence: 'Otherwise, one malicious peer fills the table, and the node dials only dead or hostile addresses.',
  },
}

const liveness: Topic = {
  id: 'liveness',
  stretchTask: 'silence',
  draw(random, shared) {
    const hellos = [P, Q].map((peer) => signal(peer, 'hello'))
    const waits = repeat(2, () => wait(random.pick([1000, 2000])))
    const history = random.shuffle([...waits, signal(random.pick([P, Q]), 'ping')])
    const ending = shared.shuffle([P, Q]).map((peer) => signal(peer, 'ping'))
    return withoutBootnodes({ target: 1, limit: 5, silence: 2000 }, [...hellos, ...history, ...ending])
  },
  scope: 'welcome, pong, and bye messages',
  describeSend: describeTypes(['welcome', 'pong', 'bye']),
  askedSteps: 2,
  why: {
    prompt: "Why can't a node rely on bye messages to learn that a peer has left?",
    reason: 'A peer that crashes sends nothing, and a bye can be lost, so silence is the only dependable sign.',
    consequence: 'Otherwise, dead peers keep their slots under churn, until the node has no live connection left.',
  },
}

const redialing: Topic = {
  id: 'redialing',
  draw(random) {
    const bootnodes = [P, Q, R, S, T].slice(random.integer(4))
    const options = { target: 1 + random.integer(5), limit: 9, dialTimeout: random.pick([500, 1500]) }
    return withBootnodes(bootnodes, options, [wait(1000 * (2 + random.integer(3)))])
  },
  scope: 'hello messages',
  describeSend: ({ message: { type } }) => (type === 'hello' ? { text: type, to: 'a peer', count: 1 } : undefined),
  countPrompt: 'How many hello messages does the node send in this time, if no peer responds?',
  why: {
    prompt: 'Why does a dial need a timeout?',
    reason: 'A pending dial holds an outbound slot, and a dead address never responds.',
    consequence: 'Otherwise, a few dead addresses hold every slot, and the node never joins the network.',
  },
}

const handshakes: Topic = {
  id: 'handshakes',
  draw(random, shared) {
    const cast = [P, Q, R, S]
    const welcomes = random.sample(cast, 3).map((peer) => signal(peer, 'welcome'))
    const requests = shared.sample(cast, 3).map((peer) => signal(peer, 'get-peers'))
    return withBootnodes(random.sample(cast, 2 + random.integer(2)), { target: 4, limit: 8 }, [
      wait(1000),
      ...welcomes,
      ...requests,
    ])
  },
  scope: 'messages of type peers or bye',
  describeSend: describeTypes(['peers', 'bye']),
  askedSteps: 3,
  why: {
    prompt: 'Why should a node accept a welcome only from a peer that it has dialed?',
    reason: 'Outbound connections are safer only because the node chose those peers itself.',
    consequence: 'Otherwise, an attacker takes every outbound slot by sending welcomes.',
  },
}

const sharing: Topic = {
  id: 'sharing',
  draw(random, shared) {
    const visitors = shared.sample([P, Q, R, S], 3)
    const visits = visitors.flatMap((peer, i) => [
      signal(peer, 'hello'),
      signal(peer, i === 2 ? 'get-peers' : random.pick(['ping', 'ping', 'bye'])),
    ])
    return withoutBootnodes({ target: 1, limit: 3 + random.integer(2) }, visits)
  },
  scope: 'messages that list addresses',
  describeSend({ to, message: { type, peers: listed } }) {
    return Array.isArray(listed) ? { text: `${type} ${sortedList(listed.map(peerName))}`, to: peerName(to) } : undefined
  },
  askedSteps: 2,
  why: {
    prompt: 'Which addresses should a node share with its peers, and why?',
    reason: 'It should share only those that it has verified, because anyone can invent an address.',
    consequence: "Otherwise, honest nodes spread an attacker's fake addresses through the network.",
  },
}

export const discovery: Syllabus = {
  class: 'Discovery',
  notes: `host.neighbors lists the bootnodes. Unless a question says otherwise, ${listOptions(defaults)}.`,
  topics: [slots, addresses, liveness, redialing, handshakes, sharing],
}
