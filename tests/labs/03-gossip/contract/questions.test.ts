import { contract } from '../../../../labs/03-gossip/contract/index.ts'
import { describeAnswers, nodesIn } from '../../describe-answers.ts'
import { at, type Replay } from '../../replay.ts'

const firstCopyAt = ({ received }: Replay, node: number) => received('rumor').find(({ to }) => to === node)!

describeAnswers(
  contract,
  { className: 'Gossip', seeds: [1, 2, 5] },
  {
    'who-told'(run, question) {
      const first = firstCopyAt(run, nodesIn(question)[0]!)
      return { answer: first.from, because: `at ${at(first)} node ${first.to} got rumor` }
    },
    'hops-to-the-last'(run) {
      const publisher = run.commands('publish')[0]!.node
      const last = run.reports('delivered').at(-1)!.node
      let hops = 0
      for (let node = last; node !== publisher; node = firstCopyAt(run, node).from) hops++
      return { text: `Node ${last} was the last`, answer: hops }
    },
    'copies-in-vain'({ received, reports }) {
      const { cause } = reports('duplicate')[0]!
      const first = received('rumor').find(({ event }) => event === cause)!
      return {
        answer: reports('duplicate').length,
        because: `node ${first.to} received one from node ${first.from} at ${at(first)}`,
      }
    },
    'why-missed'({ sent, reports, simulation }, question) {
      const [node] = nodesIn(question)
      const informed = new Set(reports('delivered').map((report) => report.node))
      const because = `node ${node} never received`
      if (sent('rumor').some(({ to }) => to === node)) return { answer: 'every copy sent to it was lost', because }
      const hasInformedNeighbor = [...simulation.topology.neighbors(node!)].some((peer) => informed.has(peer))
      return {
        answer: hasInformedNeighbor
          ? 'its neighbors had it but forwarded it to other nodes'
          : 'none of its neighbors had it',
        because,
      }
    },
  },
)
