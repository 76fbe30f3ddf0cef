import type { Message } from '../../../core/data.ts'
import type { Millis } from '../../../core/time.ts'
import { History } from '../../../measures/history.ts'
import { Blockchain, isBlock, NetworkView, wireSize } from '../../../protocols/full-node/index.ts'
import type { ConfirmedPost } from '../../../protocols/full-node/index.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { ratio } from '../../shared/ratio.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { checkForgedFields } from './audits/forgery.ts'
import { ChainNetwork, subject } from './network.ts'
import type { Values } from './parameters.ts'
import { fullNodeStages, type FullNodeRole } from './stages.ts'

/** The network as its packets show it. */
export type FullNodeOverview = {
  /** `head` is the first eight digits of the ID that the node last announced, or null if it hasn't announced one. */
  readonly nodes: readonly {
    readonly role: FullNodeRole
    readonly state: string
    readonly head: string | null
    readonly height: number
  }[]
  readonly links: readonly (readonly [number, number])[]
  /** The nodes on node 0's side of the partition, if there is one. */
  readonly partitioned: readonly number[]
  /** The best chain's height, and its last eight confirmed posts. */
  readonly height: number
  readonly posts: readonly ConfirmedPost[]
}

/** Nodes announce their heads only periodically, so a healthy node can appear to be this many blocks behind. */
const tolerableLag = 2

export function createWorld(context: ScenarioContext<Values>): World {
  const { stage } = context.parameters
  const network = new ChainNetwork(context)
  const { simulation, cast, fullNodes, attackers, faults, rules } = network
  /** Every block that a validator has signed. */
  const chain = new Blockchain(rules)
  const view = new NetworkView<number>(rules.genesisId)
  const lagCurve = new History()
  /** The peers that each node had at its last event. */
  const peers = cast.roles.map((): number[] => [])
  let uploadBytes = 0

  const headOf = (node: number): string => view.headOf(node)?.head ?? rules.genesisId
  const lagOf = (node: number): number => chain.missingFrom(headOf(node))
  const state = (node: number): string => {
    if (!simulation.isUp(node)) return 'down'
    if (!fullNodes.includes(node)) return attackers.includes(node) ? 'attacker' : 'service'
    if (!chain.isOnBest(headOf(node))) return 'forked'
    return lagOf(node) <= tolerableLag ? 'synced' : 'behind'
  }
  const onSend = (time: Millis, from: number, to: number, message: Message): void => {
    view.observe(time, from, to, message)
    if (message.type === 'sync/hello' || message.type === 'sync/status') peers[from] = view.peersOf(from, time)
    if (from === subject) uploadBytes += wireSize(message)
  }
  simulation.observe({
    onSend,
    onDrop(time, from, to, message, _reason, _cause, sequence) {
      if (sequence === 0) onSend(time, from, to, message)
    },
    onReport(time, node, event, block) {
      if (event !== 'proposed' || cast.roles[node] !== 'validator' || !isBlock(block)) return
      lagCurve.note(time, lagOf(subject))
      chain.add(block)
    },
  })
  if (stage !== 'open') network.schedule(fullNodeStages[stage])

  return worldOf(simulation, 'blocks that node 0 lacks', {
    actions: {
      post: ({ node }) => network.post(node!),
      release: () => attackers.forEach((node) => simulation.restart(node)),
      forge(values) {
        checkForgedFields(values['fields'])
        network.instruct('forge', values)
      },
      fork: (values) => network.instruct('fork', values),
      cut: ({ share }) => simulation.control('cut', () => network.split(share!)),
      heal: faults.actions.heal,
    },
    onCrash(node) {
      view.forget(node)
      peers[node] = []
    },
    measures() {
      const states = fullNodes.filter((node) => simulation.isUp(node)).map(state)
      return {
        lag: lagOf(subject),
        synced: ratio(states.filter((each) => each === 'synced').length, states.length),
        peers: view.peersOf(subject, simulation.now).filter((node) => fullNodes.includes(node)).length,
        upload: uploadBytes,
        height: chain.height,
        posts: chain.confirmedPosts(Infinity).length,
      }
    },
    measured: (points) => lagCurve.points(points, simulation.now),
    state,
    peers: (node) => ({ connected: peers[node]! }),
    inspect: (node) => ({ role: cast.roles[node]!, ...view.headOf(node) }),
    overview: (): FullNodeOverview => ({
      nodes: cast.roles.map((role, node) => {
        const { head, height = 0 } = view.headOf(node) ?? {}
        return { role, state: state(node), head: head?.slice(0, 8) ?? null, height }
      }),
      links: view.links(simulation.now),
      partitioned: [...faults.partitionedNodes],
      height: chain.height,
      posts: chain.confirmedPosts(8),
    }),
    isOver: () => simulation.nextTime > fullNodeStages[stage].endsAt,
  })
}
