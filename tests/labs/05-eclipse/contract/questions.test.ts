import { contract } from '../../../../labs/05-eclipse/contract/index.ts'
import { describeAnswers } from '../../describe-answers.ts'
import { type Replay } from '../../replay.ts'

const restartTime = 20 * 60_000

/** The honest nodes come first, and the attacker controls the remaining nodes. */
const honestEndpoints = ({ nodes, parameters, world }: Replay): string[] =>
  nodes.slice(0, parameters.honest).map((node) => world.inspect(node).endpoint)

/**
 * Reconstructs node 0's outbound connections from its reports of opened and closed connections during a time period.
 */
function captured(run: Replay, since: number, until: number) {
  const outbound = new Set<string>()
  for (const { type, node, time, peer, kind } of run.reports('opened', 'closed')) {
    if (node !== 0 || time < since || time >= until || kind === 'incoming' || kind === 'feeler') continue
    if (type === 'opened') outbound.add(peer)
    else outbound.delete(peer)
  }
  const honest = honestEndpoints(run).filter((endpoint) => outbound.has(endpoint)).length
  return {
    answer: outbound.size - honest,
    because: honest === 0 ? 'the node is eclipsed' : `${honest} of ${outbound.size} are honest`,
  }
}

function ownedAt(run: Replay, time: number) {
  const { tried } = run.rerun(run.spec, time).world.inspect(0)
  const honest = honestEndpoints(run)
  const owned = tried.filter(({ endpoint }) => !honest.includes(endpoint)).length
  return {
    answer: owned,
    because: `${tried.length} slots were occupied, ${tried.length - owned} of them by honest nodes`,
  }
}

describeAnswers(
  contract,
  { className: 'PeerTable', seeds: [1], until: restartTime + 120_000 },
  {
    'owned-early': (run) => ({ text: 'at minute 3', ...ownedAt(run, 180_000) }),
    'captured-after': (run) => ({ text: 'Two minutes after', ...captured(run, restartTime, Infinity) }),
    'owned-places': (run) => ownedAt(run, restartTime - 1),
  },
)
