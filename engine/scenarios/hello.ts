import type { Address } from '../core/address.ts'
import { uniformLatency } from '../core/latency.ts'
import type { Millis } from '../core/time.ts'
import { star } from '../core/topologies.ts'
import { Greeter, Hello } from '../protocols/hello.ts'
import { defineScenario } from '../framework/define-scenario.ts'
import { crashAndRestart, nodeActions, nodeParameter } from '../framework/node-actions.ts'
import { thinned } from './shared/thinned.ts'
import { worldOf } from '../framework/world-of.ts'

/** The greeter is the center of the star, and node 1 runs the student's code. */
const greeter = 0
const participant = 1

const node = nodeParameter('node', { default: participant })

export const hello = defineScenario({
  id: 'hello',
  title: 'Hello',
  summary: 'A greeter sends hello to each of its neighbors and waits for their replies. Node 1 runs your code.',
  parameters: {
    size: { type: 'integer', min: 2, max: 1000, default: 8, label: 'size', unit: 'nodes' },
    latency: { type: 'number', min: 0, max: 10_000, default: 50, label: 'mean latency', unit: 'ms' },
  },
  substituteParameters: {},
  actions: { ...crashAndRestart(node), inject: nodeActions.inject },
  states: [
    { id: 'silent', label: 'no reply yet', tone: 'idle' },
    { id: 'answered', label: 'replied', tone: 'good' },
    { id: 'greeter', label: 'greeter', tone: 'special' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'answers', unit: 'nodes', label: 'nodes that answered' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    click: 'restart',
    doubleClick: 'crash',
    messages: [
      { type: 'hello', label: 'hello', tone: 'special' },
      { type: 'welcome', label: 'welcome', tone: 'good' },
    ],
    marks: [],
  },
  create({ parameters: { size, latency }, simulate }) {
    const firstReplyTimes = new Map<number, Millis>()
    const simulation = simulate({
      topology: star(size),
      protocol: (host, node, _incarnation, lab) => {
        if (node === greeter) return new Greeter(host)
        return node === participant && lab !== undefined ? lab({}) : new Hello(host)
      },
      latency: uniformLatency(latency / 2, latency * 1.5),
    })
    return worldOf(simulation, 'answered', {
      on: {
        welcomed(_greeter, { by }: { readonly by: Address }, time) {
          // Addresses are randomized when lab code is running, so map them back to node numbers.
          const sender = simulation.addresses.nodeOf(by)
          if (!firstReplyTimes.has(sender)) firstReplyTimes.set(sender, time)
        },
      },
      measures: {
        answers: () => firstReplyTimes.size,
        messages: () => simulation.packets.sent,
      },
      measured: (points) =>
        thinned(
          Array.from(firstReplyTimes.values(), (time, i) => [time, (i + 1) / (size - 1)] as const),
          points,
        ),
      state: (node) => (node === greeter ? 'greeter' : firstReplyTimes.has(node) ? 'answered' : 'silent'),
      showsRestarts: false,
      inspect: (node) => ({ answeredAt: firstReplyTimes.get(node) ?? null }),
    })
  },
})
