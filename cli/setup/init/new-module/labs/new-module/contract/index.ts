import type { Message, RunSpec } from '@peerlab/engine'
import { each, inject, labContract, wrongRejection, type Draw, type Evidence } from '@peerlab/engine/judging'
import { Relay, relayMessages } from '../../../protocols/new-module.ts'

/** Every message that the relay, node 0, received. */
const received = ({ trace }: Evidence) =>
  [...trace.events()]
    .filter(({ kind, node }) => kind === 'message' && node === 0)
    .map((event) => ({ event, message: event.subject as Message }))

/** Its posts, each with what the relay knew before. */
function posts(evidence: Evidence) {
  const subscribers = new Set<number>()
  const last = new Map<number, number>()
  return received(evidence).flatMap(({ event, message }) => {
    if (!relayMessages.has(message)) return []
    if (message.type === 'subscribe') {
      subscribers.add(event.peer!)
      return []
    }
    const { author, number } = message
    const isNew = number > (last.get(author) ?? 0)
    if (isNew) last.set(author, number)
    return [{ event, post: `${author}/${number}`, isNew, subscribers: [...subscribers] }]
  })
}

const passesOn = each(
  'a new post goes to each subscriber, and to nobody else',
  posts,
  ({ event, post, isNew, subscribers }, evidence) => {
    const told = new Set(evidence.sentBy(event.number).map(({ to }) => to))
    const count = subscribers.filter((node) => told.has(node)).length
    const other = [...told].find((node) => !subscribers.includes(node))
    const did =
      other === undefined
        ? count < subscribers.length && `to ${count} of ${subscribers.length} subscribers`
        : `to node ${other}, which did not subscribe`
    return (
      isNew &&
      did !== false && {
        expected: 'the relay to send it to each node that has subscribed',
        happened: `the relay got post ${post}, and sent it ${did}`,
      }
    )
  },
)

const passesOnce = each('a copy of a post goes no further', posts, ({ event, post, isNew }, evidence) => {
  const { length } = evidence.sentBy(event.number)
  return (
    !isNew &&
    length > 0 && {
      expected: 'silence about a post that was passed on already',
      happened: `the relay got a copy of post ${post}, and passed it on again`,
    }
  )
})

const reportsMalformed = each(
  'a malformed message is reported, and goes no further',
  (evidence) => received(evidence).filter(({ message }) => !relayMessages.has(message)),
  ({ event, message }, evidence) => {
    const sent = evidence.sentBy(event.number)
    const did = wrongRejection(message, { reports: evidence.reportedBy(event.number), sent })
    return (
      did !== undefined && {
        expected: "the relay to call host.report('malformed', { type }), and nothing else",
        happened: `the relay got the malformed ${JSON.stringify(message)}, and ${did}`,
      }
    )
  },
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

/** The seeds come from `draw`: a hidden key draws others, which nobody knows beforehand. */
const runs = (draw: Draw, task: string, copies?: number): readonly RunSpec[] =>
  draw.seeds(task, 3).map((seed) => run(seed, copies))

export const contract = labContract({
  lab: 'new-module',
  reference: { Relay },
  interpret: (evidence) => evidence,
  fuzzer: (seed) => ({ spec: run(seed) }),
  tasks: (draw) => ({
    'pass-on': runs(draw, 'pass-on').map((spec) => ({ spec, properties: [passesOn] })),
    once: runs(draw, 'once', 2).map((spec) => ({ spec, properties: [passesOnce, passesOn] })),
    'bad-input': runs(draw, 'bad-input').map((spec) => ({
      spec: { ...spec, actions: malformed.map((message, i) => inject(1000 + i, 1, 0, message)) },
      properties: [reportsMalformed, passesOn],
    })),
  }),
})
