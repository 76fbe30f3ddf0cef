import { unguessableAddresses } from '../../../core/address.ts'
import type { AttackerHost } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { drop, loss, pass, type Rule } from '../../../core/rules.ts'
import type { Simulation } from '../../../core/simulation.ts'
import { maxMillis, type Millis } from '../../../core/time.ts'
import { topologyFromEdges } from '../../../core/topology.ts'
import { ChainBootnode, ChainProbe, ChainValidator } from '../../../protocols/full-node/index.ts'
import { chainAttacks, createChainAttacker, FullNode, genesisId } from '../../../protocols/full-node/index.ts'
import { ChainRules, isBlock, slotMs, type Block, type ChainAttack } from '../../../protocols/full-node/index.ts'
import type { ScenarioContext } from '../../../framework/define-scenario.ts'
import { Faults } from '../../../framework/fault-actions.ts'
import { Ledger } from './audits/ledger.ts'
import { ScriptedPeer, type PeerScript } from './audits/scripted-peer.ts'
import { createCrowd } from './crowd.ts'
import type { Values } from './parameters.ts'
import { castOf, fullNodeStages, type FullNodeCast, type FullNodeRole, type FullNodeScript } from './stages.ts'

export const subject = 0
const bootnode = 1
const probe = 2
const firstPeer = 3

/** Gives the nodes time to connect before the first block. */
const firstBlockAt = 4 * slotMs

/** The simulated nodes, and the faults that a script or a user can cause. */
export class ChainNetwork {
  readonly cast: FullNodeCast
  readonly simulation: Simulation
  readonly rules: ChainRules
  readonly faults: Faults
  readonly fullNodes: readonly number[]
  readonly attackers: readonly number[]
  readonly #scripts: readonly PeerScript[]

  constructor({ parameters: values, seed, simulate }: ScenarioContext<Values>) {
    const { stage, level, latency, builtInParts } = values
    this.cast = castOf(seed, stage, values.relays)
    this.fullNodes = this.#nodesWith('subject', 'validator', 'relay')
    this.attackers = this.#nodesWith(...chainAttacks, 'crowd', 'botnet', 'turncoat')
    const { roles, genesis, accountKeys, validatorKeys } = this.cast
    const {
      joinsAt,
      attackAt = maxMillis,
      crowdAt,
      botnetAt,
      sybilsRelay,
      audit,
      clockOffset = 0,
    } = fullNodeStages[stage]
    this.#scripts = audit?.peers ?? []
    const firstSlot = (sybilsRelay?.[0] ?? firstBlockAt) / slotMs
    let ledger: Ledger | undefined
    const addresses = unguessableAddresses(roles.length, seed)
    const target = addresses.addressOf(subject)
    // In a lab stage, the other nodes send no feelers and filter no spam, so they can't do node 0's work for it.
    const others = stage === 'open' ? { level } : { level: 'sync' as const, outbound: 2 }
    const edges = this.fullNodes.map((node): [number, number] => [node, bootnode])
    for (const [i, { isDialed }] of (audit?.peers ?? []).entries()) if (isDialed) edges.push([subject, firstPeer + i])
    this.simulation = simulate({
      topology: topologyFromEdges(roles.length, edges),
      addresses,
      latency: uniformLatency(latency / 2, latency * 1.5),
      attackers: new Set(this.#nodesWith('crowd', 'botnet')),
      joinsAt: (node) => {
        if (audit !== undefined) return audit.peers[node - firstPeer]?.joinsAt ?? 0
        if (roles[node] === 'crowd') return crowdAt!
        if (roles[node] === 'botnet') return botnetAt!
        if (this.attackers.includes(node)) return attackAt
        return node === subject || node === probe ? joinsAt : 0
      },
      protocol: (host, node, _incarnation, lab) => {
        const role = roles[node]!
        const options = { genesis, clockOffset, account: node, secretKey: accountKeys[node]! }
        if (role === 'subject') return lab?.({ ...options, builtInParts }) ?? new FullNode(host, { ...options, level })
        if (role === 'bootnode') return new ChainBootnode(host)
        if (role === 'probe') return new ChainProbe(host, { ...options, target })
        if (audit !== undefined) {
          ledger ??= new Ledger(this.simulation, this.cast, audit)
          return new ScriptedPeer(host as AttackerHost, audit.peers[node - firstPeer]!, {
            ledger,
            account: node,
            target,
            addressOf: (other) => addresses.addressOf(other),
          })
        }
        if (role === 'relay') return new FullNode(host, { ...options, ...others })
        if (role === 'validator') {
          const validatorKey = validatorKeys[node - roles.indexOf(role)]!
          return new ChainValidator(host, { ...options, ...others, validatorKey, firstSlot })
        }
        if (role === 'crowd' || role === 'botnet')
          return createCrowd(role, host as AttackerHost, target, genesisId(genesis))
        const targets = role === 'spammer' ? [subject, roles.indexOf('relay')] : [subject]
        return createChainAttacker(role as ChainAttack, host, {
          ...options,
          targets: Array.from(addresses.addressesOf(targets)),
          accomplices: Array.from(addresses.addressesOf(this.#nodesWith(role))),
        })
      },
    })
    this.rules = new ChainRules(this.simulation, { genesis, clockOffset })
    this.faults = new Faults(this.simulation)
  }

  post(node: number): void {
    if (!this.fullNodes.includes(node)) return
    const text = `Hello from node ${node} at ${Math.floor(this.simulation.now / 1000)} s`
    this.simulation.command(node, { type: 'post', text })
  }

  /** Hands an action to a scripted peer, which joins the network if it hasn't yet. */
  instruct(action: string, values: { readonly [name: string]: number }): void {
    const node = values['node']!
    const able = this.#scripts.flatMap(({ actions = {} }, i) => (action in actions ? firstPeer + i : []))
    if (!able.includes(node)) {
      const fix = able.length > 0 ? `choose a node from ${able[0]} to ${able.at(-1)}` : 'choose a different stage'
      throw new RangeError(`node ${node} can't ${action} in this stage; ${fix}`)
    }
    this.simulation.restart(node)
    this.simulation.command(node, { ...values, type: action })
  }

  /** Splits off node 0, the probe, the attackers, and a share of the validators and of the relays. */
  split(share: number): void {
    const shareOf = (nodes: number[]): number[] => nodes.slice(0, Math.floor(share * nodes.length))
    const companions = [...shareOf(this.#nodesWith('validator')), ...shareOf(this.#nodesWith('relay'))]
    this.faults.cut([subject, probe, ...this.attackers, ...companions])
  }

  schedule(script: FullNodeScript): void {
    const { simulation } = this
    const { partition, downtime, churnInterval = Infinity, postsAt = [] } = script
    const relays = this.#nodesWith('relay')
    const at = (time: Millis | undefined, label: string, action: () => void): void => {
      if (time !== undefined) simulation.schedule(time, label, action)
    }
    simulation.addRule(this.#firewall(script))
    if (script.loss !== undefined) simulation.addRule(loss(script.loss))
    at(script.bootnodeDiesAt, 'bootnode dies', () => simulation.crash(bootnode))
    at(partition?.[0], 'cut', () => this.split(0.4))
    at(partition?.[1], 'heal', () => this.faults.heal())
    at(downtime?.[0], 'power cut', () => simulation.crash(subject))
    at(downtime?.[1], 'power back', () => simulation.restart(subject))
    for (const time of postsAt) at(time, 'posts', () => [subject, relays[0]!].forEach((node) => this.post(node)))
    for (const [i, { leavesAt }] of (script.audit?.peers ?? []).entries())
      at(leavesAt, 'peer leaves', () => simulation.crash(firstPeer + i))
    if (script.sybilsRelay !== undefined) this.#relayThroughSybils(script.sybilsRelay, script.endsAt)
    for (let turn = 1; (turn + 1) * churnInterval < script.endsAt; turn++) {
      const relay = relays[turn % relays.length]!
      at(turn * churnInterval, 'churn', () => simulation.crash(relay))
      at((turn + 0.5) * churnInterval, 'churn', () => simulation.restart(relay))
    }
  }

  /** The Sybils take turns, so they fill a list of anchors that never evicts, or that counts a known block as a favor. */
  #relayThroughSybils([start, end]: readonly [Millis, Millis], endsAt: Millis): void {
    const { simulation, rules } = this
    const sybils = this.#nodesWith('sybil')
    let payload: Block | undefined
    simulation.observe({
      onReport(time, node, event, block) {
        if (event === 'proposed' && node !== subject && time < end && isBlock(block)) payload = block
      },
    })
    simulation.addRule({
      name: 'outrun',
      judge: ({ from, to, time, message }) =>
        time < end && to === subject && message.type === 'gossip/rumor' && !sybils.includes(from) ? drop : pass,
    })
    for (let turn = 0; start + turn * slotMs < endsAt; turn++) {
      simulation.schedule(start + turn * slotMs + 2, 'Sybil relays', () => {
        const rumor = payload && { type: 'gossip/rumor', id: rules.idOf(payload), payload, ttl: 1 }
        if (rumor !== undefined) simulation.inject(sybils[turn % sybils.length]!, subject, rumor)
      })
    }
  }

  /** Applies the jam, and keeps the other nodes from dialing attackers, so that only node 0's defenses are tested. */
  #firewall(script: FullNodeScript): Rule {
    const { jam: [start, end] = [0, 0], othersStopDialingAt = Infinity, discoveryClosesAt = Infinity } = script
    const isHonest = (node: number): boolean => this.fullNodes.includes(node)
    const isOther = (node: number): boolean => node !== subject && isHonest(node)
    return {
      name: 'blocked',
      judge: ({ from, to, time, message }) => {
        if (time >= othersStopDialingAt && message.type === 'peers/hello' && isOther(from)) return drop
        if (time >= discoveryClosesAt && message.type === 'peers/hello' && isHonest(from) && isHonest(to)) return drop
        const isJammed = time >= start && time < end
        if (from === subject) return isJammed && isOther(to) ? drop : pass
        return isOther(from) && (to === subject ? isJammed : this.attackers.includes(to)) ? drop : pass
      },
    }
  }

  #nodesWith(...wanted: readonly FullNodeRole[]): number[] {
    return this.cast.roles.flatMap((role, node) => (wanted.includes(role) ? node : []))
  }
}
