import { command, listOptions, peerName, peers, plain, receive, repeat, restart, sortedList, wait } from '../steps.ts'
import type { Fields, Observation, SentMessage, Situation, Step, Syllabus, Topic } from '../topic.ts'

const { P, Q, R, S } = peers
const ids = ['w', 'x', 'y', 'z']
const defaults = { fanout: 3, ttl: 3, repairInterval: 0, repairRounds: 0 }

function situation(neighbors: readonly number[], overrides: Fields, steps: readonly Step[]): Situation {
  const options = { ...defaults, ...overrides }
  return {
    given: `Neighbors: ${neighbors.map(peerName).join(', ')}. ${listOptions(options)}.`,
    options,
    neighbors,
    steps,
  }
}

function rumor(from: number, id: string, ttl: number): Step {
  return receive(from, `rumor ${id}, ttl ${ttl}`, { type: 'rumor', id, payload: 1, ttl })
}

function publish(id: string): Step {
  return command(`command: publish ${id}`, { type: 'publish', id, payload: 1 })
}

function describeSend({ to, message }: SentMessage): Observation {
  const { type, id, ttl, ids: listed } = message
  const text = type === 'rumor' ? `rumor ${plain(id)}, ttl ${plain(ttl)}` : `${type} ${sortedList(listed)}`
  return { text, to: peerName(to), count: 1 }
}

function describeReport(event: string, { id }: Fields): Observation | undefined {
  return event === 'delivered' ? { text: `delivers ${plain(id)}` } : undefined
}

const forwarding: Topic = {
  id: 'forwarding',
  draw(random, shared) {
    const neighbors = [P, Q, R]
    const history = repeat(2, () => rumor(random.pick(neighbors), random.pick(ids), 1 + random.integer(3)))
    const ending = shared.sample(ids, 2).map((id) => rumor(shared.pick(neighbors), id, 1 + random.integer(3)))
    return situation(neighbors, { ttl: 2 }, [publish(random.pick(ids)), ...history, ...ending])
  },
  scope: 'messages and deliveries',
  describeSend,
  describeReport,
  askedSteps: 2,
  countPrompt: 'How many messages does the node send in these steps?',
  why: {
    prompt: "Why isn't a TTL enough to keep the cost of a rumor down?",
    reason:
      'A network has cycles, so a rumor reaches a node on several paths. Only a record of IDs stops those copies.',
    consequence:
      'Otherwise, every copy is delivered and forwarded, and traffic grows exponentially until the TTL runs out.',
  },
}

const fanout: Topic = {
  id: 'fanout',
  withoutDiagram: true,
  draw(random) {
    const neighbors = [P, Q, R, S]
    const rumors = repeat(5, () => rumor(random.pick(neighbors), random.pick(ids), 1 + random.integer(3)))
    return situation(neighbors, { fanout: 2 + random.integer(4) }, [publish(random.pick(ids)), ...rumors])
  },
  scope: 'messages and deliveries',
  describeSend: (sent) => ({ ...describeSend(sent), to: 'a peer' }),
  describeReport,
  countPrompt: 'How many messages does the node send in these steps?',
  why: {
    prompt: 'Why does gossip forward to a few random neighbors, and what does it risk?',
    reason:
      'With flooding, most copies are duplicates. A small fanout still multiplies the number of informed nodes per hop.',
    consequence:
      'By chance, a few nodes are picked by none of their neighbors, so they miss the rumor unless there is repair.',
  },
}

const repair: Topic = {
  id: 'repair',
  stretchTask: 'repair',
  draw(random, shared) {
    const history = repeat(3, () => rumor(random.pick([P, Q]), random.pick(ids), random.integer(3)))
    const ending = ['have', 'want'].map((type) => {
      const listed = shared.sample(ids, type === 'have' ? 3 : 2).sort()
      return receive(shared.pick([P, Q]), `${type} ${sortedList(listed)}`, { type, ids: listed })
    })
    return situation([P, Q], { repairInterval: 1000, repairRounds: 2 }, [...history, ...ending])
  },
  scope: 'messages',
  describeSend,
  askedSteps: 2,
  why: {
    prompt: 'Why does repair exchange IDs first, instead of sending the rumors again?',
    reason:
      'Most neighbors already have the rumor. IDs are small, so the payload travels only to a node that lacks it.',
    consequence:
      'Otherwise, every round resends every recent payload, and nearly all of that bandwidth goes to duplicates.',
  },
}

const rounds: Topic = {
  id: 'rounds',
  stretchTask: 'repair',
  draw(random) {
    const arrivals = random.sample(ids.slice(1), 3).map((id) => rumor(P, id, 1))
    const history = random.shuffle([...arrivals.slice(1), wait(1000), wait(1000)])
    const options = { repairInterval: 1000, repairRounds: 1 + random.integer(3) }
    return situation([P], options, [arrivals[0]!, ...history, wait(1000), wait(1000)])
  },
  scope: 'messages',
  describeSend,
  askedSteps: 2,
  why: {
    prompt: 'Why should a node announce a rumor more than once, but not forever?',
    reason:
      'One announcement can be lost or reach a node that has the rumor, so each round improves the odds of repair.',
    consequence:
      'Without a limit, announcements grow with every rumor ever published, and the network never goes idle.',
  },
}

const publishing: Topic = {
  ...fanout,
  id: 'publishing',
  draw(random) {
    const neighbors = Object.values(peers).slice(0, 3 + random.integer(3))
    return situation(
      neighbors,
      { fanout: 2 + random.integer(5) },
      repeat(3 + random.integer(2), () => publish(random.pick(ids))),
    )
  },
}

const deliveries: Topic = {
  id: 'deliveries',
  draw(random, shared) {
    const arrive = (id: string): Step => rumor(random.pick([P, Q]), id, random.integer(2))
    const history = random.shuffle([publish(random.pick(ids)), arrive(random.pick(ids)), restart])
    return situation([P, Q], {}, [...history, ...shared.sample(ids, 3).map(arrive)])
  },
  scope: 'deliveries',
  describeReport,
  askedSteps: 3,
  why: forwarding.why,
}

export const gossip: Syllabus = {
  class: 'Gossip',
  notes: 'Every rumor has a valid payload. "Delivers x" means that the node reports x as delivered.',
  topics: [forwarding, fanout, repair, rounds, publishing, deliveries],
}
