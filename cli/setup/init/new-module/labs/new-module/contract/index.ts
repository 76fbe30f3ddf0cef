import type { RunSpec } from '@peerlab/engine'
import {
  each,
  inject,
  labContract,
  received,
  stalledAt,
  violation,
  type Draw,
  type Evidence,
} from '@peerlab/engine/judging'
import { Relay, relayMessages } from '../../../solutions/new-module/relay.ts'

const atRelay = { node: 0 }

/** Returns each post that the relay received, whether it was new, and who had subscribed by then. */
function posts(evidence: Evidence) {
  const subscribers = new Set<number>()
  const latestByAuthor = new Map<number, number>()
  return received(evidence, relayMessages.has, atRelay).flatMap(({ event, from, message }) => {
    if (message.type === 'subscribe') {
      subscribers.add(from)
      return []
    }
    const { author, number } = message
    const isNew = number > (latestByAuthor.get(author) ?? 0)
    if (isNew) latestByAuthor.set(author, number)
    return [{ event, message, post: `${author}/${number}`, isNew, subscribers: [...subscribers] }]
  })
}

const forwardsToSubscribers = each(
  'a new post is forwarded to every subscriber and to no other node',
  posts,
  ({ event, post, isNew, subscribers }, evidence) => {
    if (!isNew) return undefined
    const packets = evidence.sentBy(event.number)
    const stray = packets.find(({ to }) => !subscribers.includes(to))
    if (stray !== undefined) {
      return violation('relay/only-subscribers', {
        should: `The relay should forward post ${post} only to subscribers`,
        but: `it sent it to node ${stray.to}, which didn't subscribe`,
        packet: stray,
      })
    }
    const skipped = subscribers.filter((node) => packets.every(({ to }) => to !== node))
    if (skipped.length === 0) return undefined
    return violation('relay/every-subscriber', {
      should: `The relay should forward post ${post} to every subscriber`,
      but: `it sent it to ${subscribers.length - skipped.length} of ${subscribers.length} subscribers`,
      packet: { to: skipped[0], message: 'post' },
    })
  },
)

/** For something that never happened, `stalledAt` says which node was waiting, and for what. */
const reachesSubscribers = each(
  'every subscriber gets each post',
  posts,
  ({ message, post, isNew, subscribers }, evidence) => {
    const hasPost = (node: number): boolean =>
      received(evidence, relayMessages.only('post'), { node }).some(
        (copy) => copy.message.author === message.author && copy.message.number === message.number,
      )
    const waiting = subscribers.find((node) => !hasPost(node))
    if (!isNew || waiting === undefined) return undefined
    return violation('relay/reach', {
      should: `Node ${waiting} should get post ${post}`,
      but: 'it never did',
      ...stalledAt(evidence, waiting, { message }),
    })
  },
)

const dropsDuplicates = each(
  "a duplicate post isn't forwarded",
  posts,
  ({ post, isNew }) =>
    !isNew && { rule: 'relay/drop-duplicates', packets: 0, should: `drop a duplicate of post ${post}` },
)

const reportsMalformed = each(
  'a malformed message is reported and dropped',
  (evidence) => received(evidence, undefined, atRelay),
  ({ message }) => !relayMessages.has(message) && { rejects: true },
)

const run = (seed: number, copies = 1): RunSpec => ({
  scenario: 'new-module',
  seed,
  parameters: { servers: 5, apps: 3, copies },
})

const malformed = [
  { type: 'noise' },
  { type: 'post' },
  { type: 'post', author: 'eve', number: 1 },
  { type: 'post', author: -1, number: 1 },
  { type: 'post', author: 1, number: 0.5 },
]

/** Seeds come from `draw`, so that grading with a secret key generates hidden tests that students can't predict. */
const runs = (draw: Draw, task: string, copies?: number): readonly RunSpec[] =>
  draw.seeds(task, 3).map((seed) => run(seed, copies))

export const contract = labContract({
  lab: 'new-module',
  reference: { Relay },
  interpret: (evidence) => evidence,
  fuzzer: (seed) => ({ spec: run(seed) }),
  tasks: (draw) => ({
    'pass-on': runs(draw, 'pass-on').map((spec) => ({ spec, properties: [forwardsToSubscribers] })),
    once: runs(draw, 'once', 2).map((spec) => ({ spec, properties: [dropsDuplicates, reachesSubscribers] })),
    'bad-input': runs(draw, 'bad-input').map((spec) => ({
      spec: { ...spec, actions: malformed.map((message, i) => inject(1000 + i, 1, 0, message)) },
      properties: [reportsMalformed, forwardsToSubscribers],
    })),
  }),
})
