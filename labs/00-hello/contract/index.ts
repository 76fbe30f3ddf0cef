import {
  captureMessages,
  each,
  inject,
  labContract,
  received,
  type Case,
  type Draw,
  type Property,
} from '@peerlab/engine/judging'
import { Hello } from '@peerlab/engine/protocols'

const answersHello: Property = each(
  'your node replies to each hello with exactly one welcome, and sends nothing else',
  (evidence) => received(evidence, undefined, { node: 1 }),
  ({ from, message }) =>
    message.type === 'hello'
      ? { rule: 'hello/welcome', sends: { to: from, message: { type: 'welcome' } }, packets: 1 }
      : { rule: 'hello/only-hello', packets: 0, because: 'only a hello needs a reply' },
)

export const contract = labContract({
  lab: '00-hello',
  reference: { Hello },
  interpret: (evidence) => evidence,
  fuzzer: {
    runs: 300,
    cases: ({ seed, random }) => [
      {
        spec: { scenario: 'hello', seed, parameters: { size: 3 + random.integer(6) } },
        safety: [answersHello],
        faults: { until: 1000, delay: 400, drop: true, duplicate: true, affects: ({ to }) => to === 1 },
        overhear: (evidence) => captureMessages(evidence, [1]),
      },
    ],
  },
  tasks: (draw) => ({ answer: casesFor(draw) }),
})

function casesFor(draw: Draw): readonly Case[] {
  const spec = { scenario: 'hello', seed: draw.seed('answer'), parameters: { size: 8 } }
  // The greeter sends only one hello, so we inject a second hello and a stray welcome from other nodes.
  const actions = [inject(300, 3, 1, { type: 'hello' }), inject(400, 4, 1, { type: 'welcome' })]
  return [
    { spec, properties: [answersHello] },
    { spec: { ...spec, actions }, properties: [answersHello] },
  ]
}
