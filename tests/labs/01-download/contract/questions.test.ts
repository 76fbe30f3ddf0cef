import { contract } from '../../../../labs/01-download/contract/index.ts'
import { describeAnswers, nodesIn } from '../../describe-answers.ts'
import { at, type Entry, type Replay } from '../../replay.ts'

/** The server is honest, so its copy of a piece tells us which other copies are corrupt. */
function isIntact({ sent }: Replay, { piece, data }: Entry): boolean {
  const original = sent('piece').find((packet) => packet.from === 0 && packet.piece === piece)!
  return Buffer.compare(original.data, data) === 0
}

const honestArrivals = (run: Replay) => run.received('piece').filter(({ to }) => run.world.state(to) !== 'liar')

/** The first intact copy of each piece at each honest node, in order of arrival. */
function downloads(run: Replay): Entry[] {
  const intact = honestArrivals(run).filter((packet) => isIntact(run, packet))
  return [...Map.groupBy(intact, ({ to, piece }) => `${to} ${piece}`).values()].map(([first]) => first!)
}

describeAnswers(
  contract,
  { className: 'Download', seeds: [1, 2] },
  {
    'who-gave'(run) {
      const last = downloads(run).at(-1)!
      return {
        text: `Node ${last.to} received piece ${last.piece},`,
        answer: last.from,
        because: `it arrived from node ${last.from} at ${at(last)}`,
      }
    },
    'from-the-server'(run, question) {
      const pieces = downloads(run).filter(({ to }) => to === nodesIn(question)[0])
      const fromPeers = pieces.filter(({ from }) => from !== 0).length
      return {
        answer: pieces.length - fromPeers,
        because: `downloaded ${pieces.length} pieces in total, and ${fromPeers} of them`,
      }
    },
    'wrong-pieces'(run) {
      const corrupt = honestArrivals(run).filter((packet) => !isIntact(run, packet))
      const first = corrupt[0]!
      return {
        answer: corrupt.length,
        because: `node ${first.to} received the first one from node ${first.from} at ${at(first)}`,
      }
    },
    'last-out'(run) {
      const fromServer = run.received('piece').filter(({ from }) => from === 0)
      const [last] = [...Map.groupBy(fromServer, ({ piece }) => piece).values()].at(-1)!
      return { answer: last.piece, because: `node ${last.to} received it at ${at(last)}` }
    },
  },
)
