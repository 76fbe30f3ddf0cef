import { Run } from '@peerlab/engine'
import { contract } from '../../../../labs/06b-kademlia/contract/index.ts'
import { describeAnswers } from '../../describe-answers.ts'
import { at, type Replay } from '../../replay.ts'

const requests = ({ sent }: Replay) => sent('find-node').filter(({ from }) => from === 0)

const responses = ({ received }: Replay) => received('nodes').filter(({ to }) => to === 0)

const firstMention = (run: Replay, node: number) =>
  responses(run).find(({ contacts }) => contacts.some(({ address }) => address === node))

/** The scenario shows buckets only for the built-in protocol, which gets the same initial contacts as lab code. */
function initialContacts({ spec: { lab: _lab, ...spec } }: Replay): number[] {
  const run = new Run(spec)
  run.finish({ until: 0 })
  return run.world.inspect(0).buckets.flatMap(({ nodes }) => nodes)
}

const found = ({ reports }: Replay): number[] => reports('lookup')[0]!.closest

describeAnswers(
  contract,
  { className: 'Kademlia', seeds: [1, 3, 4, 5, 27] },
  {
    'who-named'(run) {
      const [closest] = found(run)
      const first = firstMention(run, closest!)!
      return { text: `is node ${closest}.`, answer: first.from, because: `at ${at(first)} node 0 got nodes` }
    },
    'hops-to-the-closest'(run) {
      const [closest] = found(run)
      const known = initialContacts(run)
      let hops = 1
      for (let node = closest!; !known.includes(node); node = firstMention(run, node)!.from) hops++
      return { text: `reach node ${closest},`, answer: hops }
    },
    'asked-in-vain'(run) {
      const unanswered = requests(run).filter(({ to }) => !responses(run).some(({ from }) => from === to))
      const [first] = unanswered
      return {
        answer: new Set(unanswered.map(({ to }) => to)).size,
        because: first === undefined ? 'every queried node responded' : `queried node ${first.to} at ${at(first)}`,
      }
    },
    'why-not-found'(run) {
      const key = BigInt(`0x${run.reports('lookup')[0]!.target}`)
      const [{ node }] = run.nodes
        .filter((each) => each !== 0 && !found(run).includes(each))
        .map((each) => ({ node: each, distance: BigInt(`0x${run.world.inspect(each).id}`) ^ key }))
        .toSorted((a, b) => Number(a.distance - b.distance))
      const text = `Node ${node} is close`
      const request = requests(run).find(({ to }) => to === node)
      if (request && !run.simulation.isUp(node))
        return { text, answer: "it was down and didn't respond", because: at(request) }
      const isKnown = firstMention(run, node) !== undefined || initialContacts(run).includes(node)
      return { text, answer: isKnown ? 'k closer nodes responded' : 'no response included it' }
    },
  },
)
