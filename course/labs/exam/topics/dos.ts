import type { Random } from '@peerlab/engine'
import { listOptions, peerName, peers, receive, repeat, wait } from '../steps.ts'
import type { Fields, Observation, Situation, Step, Syllabus, Topic } from '../topic.ts'

const { P, Q, R, S } = peers
const defaults = { work: 1, queue: 50, burst: 2, rate: 1, graylistAt: -100, decay: 0.5, newcomers: 0, pace: 0 }

function situation(options: Fields, steps: readonly Step[]): Situation {
  return { given: `${listOptions(options)}.`, options: { ...defaults, ...options }, steps }
}

function requests(from: number, count: number): Step {
  const inputs = repeat(count, (number) => receive(from, 'request', { type: 'request', number }).inputs).flat()
  return { event: count === 1 ? '1 request' : `${count} requests`, from: peerName(from), inputs }
}

function burst(from: number, random: Random): Step {
  return requests(from, 2 + random.integer(4))
}

const refusals = {
  scope: 'refusals',
  describeReport: (event: string, { peer }: Fields): Observation | undefined =>
    event === 'refused' ? { text: `refuses ${peerName(peer)}`, count: 1 } : undefined,
  askedSteps: 2,
  countPrompt: 'How many requests does the node refuse in these steps?',
}

const buckets: Topic = {
  ...refusals,
  id: 'buckets',
  draw(random) {
    const options = { burst: 2 + random.integer(3), rate: 1 + random.integer(2) }
    const history = [
      burst(P, random),
      wait(1000),
      burst(random.pick([P, Q]), random),
      wait(random.pick([500, 1000, 2000])),
    ]
    return situation(options, [...history, requests(P, 4), requests(Q, 4)])
  },
  why: {
    prompt: 'Why does each peer get its own token bucket, and why does a bucket have a capacity?',
    reason: 'A flooder then spends only its own tokens, and the capacity limits how many an idle peer can save up.',
    consequence:
      'With a shared bucket, one flooder starves the honest peers. Without a capacity, one burst fills the queue.',
  },
}

const graylist: Topic = {
  ...refusals,
  id: 'graylist',
  draw(random) {
    const options = { burst: 2 + random.integer(2), rate: 1 + random.integer(2), graylistAt: -2, decay: 0.5 }
    const floods = [P, Q].map((peer) => requests(peer, 2 + random.integer(8)))
    return situation(options, [...floods, wait(1000), requests(P, 3), requests(Q, 3)])
  },
  why: {
    prompt: 'Why does a server keep a score on top of the rate limit, and why does the score decay?',
    reason:
      'A rate limit still serves a flooder at the full rate, whereas a score cuts it off for as long as it floods.',
    consequence: 'Without decay, occasional bursts add up until an honest peer is locked out for good.',
  },
}

const newcomers: Topic = {
  ...refusals,
  id: 'newcomers',
  stretchTask: 'spoofing',
  draw(random, shared) {
    const arrivals = random.shuffle([P, Q, R, S]).map((peer) => requests(peer, 1 + random.integer(2)))
    const ending = shared.sample([P, Q, R, S], 2).map((peer) => requests(peer, 2))
    return situation({ burst: 2, rate: 1, newcomers: 1 }, [...arrivals, wait(1000), ...ending])
  },
  why: {
    prompt: "Why isn't a limit per peer enough when addresses are free?",
    reason: 'Every new address starts with a full bucket, so new peers need a limit that they all share.',
    consequence:
      "Otherwise, an attacker sends each request from a new address, and fills the server's queue and memory.",
  },
}

const slowRequests: Topic = {
  id: 'slow-requests',
  stretchTask: 'drip',
  draw(random) {
    const steps = [1, 2, 3].flatMap((part) => [
      receive(P, `request 1, part ${part} of 3`, { type: 'part', number: 1, part, of: 3 }),
      wait(part === 3 ? 1000 : random.pick([130, 230, 330])),
    ])
    return situation({ pace: random.pick([200, 250, 300]) }, steps)
  },
  scope: 'responses and abandoned requests',
  describeSend: ({ to, message }, now) => ({ text: `at ${now} ms, ${message.type}`, to: peerName(to) }),
  describeReport: (event, _detail, now) => (event === 'given-up' ? { text: `at ${now} ms, gives up` } : undefined),
  why: {
    prompt: "Why doesn't a rate limit protect the server from a peer that sends very slowly?",
    reason: 'An unfinished request holds a queue slot while using almost no tokens, so it needs a deadline.',
    consequence: 'Otherwise, a few slow peers hold every slot, and the server has no room to queue honest requests.',
  },
}

const sustainedLoad: Topic = {
  ...buckets,
  id: 'sustained-load',
  draw(random) {
    const rounds = repeat(3, () => [wait(random.pick([250, 500, 750])), burst(R, random)])
    return situation({ burst: 2 + random.integer(3), rate: random.pick([2, 4]) }, [burst(R, random), ...rounds.flat()])
  },
  askedSteps: 3,
}

export const dos: Syllabus = {
  class: 'GuardedServer',
  notes:
    '"Refuses P" means that the node reports "refused" for P. In ServiceLine, serve responds 1 ms later, hold ' +
    'reserves a slot and returns true, and giveUp abandons a request unless it has been served. ' +
    `Unless a question says otherwise, ${listOptions(defaults)}.`,
  topics: [buckets, graylist, newcomers, slowRequests, sustainedLoad],
}
