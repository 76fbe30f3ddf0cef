import { contract } from '../../../../labs/02-discovery/contract/index.ts'
import { describeAnswers, nodesIn } from '../../describe-answers.ts'
import { at } from '../../replay.ts'

describeAnswers(
  contract,
  { className: 'Discovery', seeds: [1, 2, 3] },
  {
    'who-named'({ received, simulation }, question) {
      const [node, peer] = nodesIn(question)
      const first = received('peers', 'full').find(
        ({ to, peers }) => to === node && peers.some((address) => simulation.addresses.nodeOf(address) === peer),
      )!
      return { answer: first.from, because: `at ${at(first)} node ${node} got ${first.type}` }
    },
    'calls-in-vain'({ sent, simulation }) {
      const hellos = sent('hello').filter(({ to }) => !simulation.isUp(to))
      const first = hellos[0]!
      return { answer: hellos.length, because: `node ${first.from} dialed node ${first.to} at ${at(first)}` }
    },
    connections({ world }, question) {
      const { outgoing, incoming } = world.inspect(nodesIn(question)[0]!)
      return {
        answer: outgoing.length + incoming.length,
        because: `it has ${outgoing.length} outbound and ${incoming.length} inbound`,
      }
    },
  },
)
