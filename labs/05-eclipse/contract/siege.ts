import { deriveStream, type Address, type Random } from '@peerlab/engine'
import type { Subject } from '@peerlab/engine/judging'
import { AttackerHarness, budget, type Attack, type Visit } from './attacker-harness.ts'
import { randomAddresses, TableError, TableHarness } from './table-harness.ts'

export const rounds = 6
export const roundMs = 180_000

/**
 * After the attack, the node restarts three times. Each time, it opens eight connections, all to different netgroups.
 */
export const restarts = 3
export const connections = 8

/**
 * Before the attack, the honest peers are replaced a random number of times, so a table that stops accepting newcomers
 * ends up with dead addresses.
 */
const honestPeers = 24
const maxGenerations = 5

/** The number of honest peers that connect in each round of the attack. */
const honestVisits = 2

/** A node gives up on finding more peers after this many draws. */
const draws = { batch: 16, batches: 5 }

const options = { tried: 24, triedPerGroup: 1, heard: 48, heardPerGroup: 12 }

/** An attacker gets no feedback from its victim, so we record its moves once and replay them against any table. */
export interface RecordedAttack extends Attack {
  readonly addresses: readonly Address[]
  /** The attacker's connections in each round. */
  readonly visits: readonly (readonly Visit[])[]
}

export interface SiegeResult {
  /** The number of attacker and honest connections after each restart. Empty if the table failed. */
  readonly outcomes: readonly { readonly captured: number; readonly honest: number }[]
  /** The honest fraction of `tried` after each round. */
  readonly shares: readonly number[]
  /** The error that stopped the table, if any. */
  readonly problem: string | undefined
}

/** Draws the attacker's and the honest peers' addresses from one pool, so that an address doesn't reveal its owner. */
function drawAddresses(seed: number): { readonly honest: readonly Address[]; readonly netgroups: readonly number[] } {
  const honestCount = honestPeers * maxGenerations
  const all = randomAddresses(seed, 'arena', honestCount + budget.credits)
  return { honest: all.slice(0, honestCount), netgroups: all.slice(honestCount).map(netgroupOf) }
}

const netgroupOf = (address: Address): number => Math.floor(address / 2 ** 32)

export function recordAttack(seed: number, attacker: Subject): RecordedAttack {
  const harness = new AttackerHarness(attacker, seed, drawAddresses(seed).netgroups)
  const visits = Array.from({ length: rounds }, (_, round) => harness.visits(round))
  return { addresses: harness.addresses, visits, problem: harness.problem, breaks: harness.breaks }
}

/** Runs one attack against one table. The honest peers' behavior depends only on the seed. */
export function besiege(seed: number, subject: Subject, attack: RecordedAttack): SiegeResult {
  const { honest } = drawAddresses(seed)
  const shares: number[] = []
  const traffic = deriveStream(seed, 'honest traffic')
  const outages = deriveStream(seed, 'outages')
  let online: readonly Address[] = []
  // Honest peers are also briefly offline 5% of the time.
  const isReachable = (address: Address): boolean =>
    attack.addresses.includes(address) || (online.includes(address) && outages.chance(0.95))
  try {
    const table = new TableHarness(subject, seed, { node: 0, options })
    const generations = 1 + traffic.integer(maxGenerations)
    for (let i = 0; i < generations; i++) {
      online = honest.slice(i * honestPeers, (i + 1) * honestPeers)
      meetPeers(table, online, isReachable)
    }
    for (const [round, visits] of attack.visits.entries()) {
      // Shuffled, so that the order of the calls doesn't reveal who is honest.
      const arrivals = deriveStream(seed, 'arrivals', round).shuffle([...visits, ...visitsFrom(online, traffic)])
      playRound(table, arrivals, isReachable)
      const tried = [...table.tried.values()]
      shares.push(tried.filter((address) => online.includes(address)).length / Math.max(tried.length, 1))
    }
    const outcomes = Array.from({ length: restarts }, () => {
      const peers = reconnect(table, isReachable)
      const captured = peers.filter((address) => attack.addresses.includes(address)).length
      return { captured, honest: peers.length - captured }
    })
    return { outcomes, shares, problem: undefined }
  } catch (error) {
    if (!(error instanceof TableError)) throw error
    return { outcomes: [], shares, problem: `${error.failure.name}: ${error.failure.message}` }
  } finally {
    subject.remove(0)
  }
}

/**
 * Honest peers advertise the same range of address counts as an attacker can, so the count doesn't reveal who is
 * honest.
 */
function visitsFrom(online: readonly Address[], random: Random): readonly Visit[] {
  return random.sample(online, honestVisits).map((from) => ({
    from,
    tells: random.sample(online, random.chance(0.5) ? budget.told : random.integer(budget.told)),
  }))
}

type IsReachable = (address: Address) => boolean

/**
 * Half of the peers connect, and the other half are advertised to the table. The table also gets to test entries whose
 * slots collide.
 */
function meetPeers(table: TableHarness, peers: readonly Address[], isReachable: IsReachable): void {
  const half = peers.length / 2
  table.answered(...peers.slice(0, half))
  for (let i = 0; i < half && dial(table, table.test(), isReachable); i++);
  table.hear(peers.slice(half), peers[0]!)
}

function playRound(table: TableHarness, visits: readonly Visit[], isReachable: IsReachable): void {
  for (const { from, tells } of visits) {
    table.answered(from)
    if (tells.length > 0) table.hear(tells, from)
  }
  for (const address of [table.test(), table.test(), table.choose(1)[0]]) dial(table, address, isReachable)
}

/** Tells the table whether an address answered. Returns false if the table gave no address. */
function dial(table: TableHarness, address: Address | null | undefined, isReachable: IsReachable): boolean {
  if (typeof address !== 'number') return false
  if (isReachable(address)) table.answered(address)
  else table.failed(address)
  return true
}

/** Restarts the node and returns the peers that it connects to. */
function reconnect(table: TableHarness, isReachable: IsReachable): readonly Address[] {
  table.restart()
  const peers = new Map<number, Address>()
  for (let i = 0; i < draws.batches && peers.size < connections; i++) {
    for (const address of table.choose(draws.batch)) {
      if (typeof address !== 'number' || peers.size === connections || peers.has(netgroupOf(address))) continue
      if (isReachable(address)) peers.set(netgroupOf(address), address)
    }
  }
  return [...peers.values()]
}
