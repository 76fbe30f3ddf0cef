/** The runs that the tasks and the search share. */
import type { ActionInput, Data, Recorded, RunSpec } from '@peerlab/engine'
import { act, type Draw } from '@peerlab/engine/judging'
import { commonPrefixLength } from '@peerlab/engine/protocols'
import { fullTable, kademliaContacts } from '@peerlab/engine/scenarios'
import { idBytes } from './shapes.ts'

/** By default, only node 0 runs the submitted code. */
export const defaults = {
  size: 32,
  k: 8,
  alpha: 3,
  idBytes,
  mine: 'one',
  geography: 'flat',
  lookups: 0,
  timeout: 300,
  attempts: 2,
  // A node that polls keeps a run going until this time.
  duration: 120_000,
}

type Parameters = { readonly [name: string]: Data }

export function run(seed: number, parameters: Parameters, actions: readonly Recorded<ActionInput>[] = []): RunSpec {
  return { scenario: 'kademlia', seed, parameters: { ...defaults, ...parameters }, actions }
}

export function lookups(seed: number, parameters: Parameters, count: number): RunSpec {
  return run(seed, { interval: 5000, ...parameters, lookups: count })
}

/**
 * In a network of this size, the farthest bucket's range covers half of the nodes, which is far more than the bucket
 * can hold.
 */
export const farSize = 32

export const smallBucket = 4

/**
 * Returns the nodes in the range of one of node 0's buckets (by default, the farthest), and the subset that node 0
 * already knows.
 */
export function farNodes(
  seed: number,
  perBucket: number,
  bucket = 0,
): { readonly far: readonly number[]; readonly met: readonly number[] } {
  const contacts = kademliaContacts(seed, farSize, defaults.idBytes)
  const isFar = ({ id }: (typeof contacts)[number]): boolean => commonPrefixLength(contacts[0]!.id, id) === bucket
  const nodes = (list: typeof contacts): number[] => list.filter(isFar).map(({ address }) => address)
  return { far: nodes(contacts), met: nodes(fullTable(contacts, 0, perBucket, seed)) }
}

/** Node 0 runs a lookup and adds the responders to its table. Then a known contact queries node 0 for the same key. */
export function afterLookup(draw: Draw): RunSpec {
  const seed = draw.seed('after a lookup')
  const { met } = farNodes(seed, smallBucket / 2)
  return run(seed, { tables: 'sparse', k: smallBucket, size: farSize }, [
    act(10, 'lookup', { node: 0, key: 1 }),
    act(3000, 'find', { from: met[0]!, to: 0, key: 1 }),
  ])
}

/** Each newcomer queries node 0, and then a known contact queries node 0 for that newcomer. */
export function newcomerRequests(newcomers: readonly number[], met: readonly number[]): Recorded<ActionInput>[] {
  return newcomers.flatMap((node, i) => [
    act(100 + 2000 * i, 'find', { from: node, to: 0, key: i }),
    act(1500 + 2000 * i, 'find', { from: met.at(-1)!, to: 0, key: node, isNode: true }),
  ])
}

/** Newcomers arrive at a full bucket whose oldest contact is down and whose other contacts are up. */
export function fullBucket(seed: number, k: number): RunSpec {
  const { far, met } = farNodes(seed, k)
  const newcomers = far.filter((node) => !met.includes(node)).slice(0, 3)
  const crash = act(10, 'crash', { node: met[0]! })
  return run(seed, { k, size: farSize }, [crash, ...newcomerRequests(newcomers, met)])
}

/**
 * Two newcomers arrive in quick succession at a full bucket whose oldest contact is down, and a third arrives at the
 * next bucket. Then a known contact queries for the second-oldest contact.
 */
export function concurrentNewcomers(seed: number): RunSpec {
  const { far, met } = farNodes(seed, smallBucket)
  const next = farNodes(seed, smallBucket, 1)
  const newcomers = [
    ...far.filter((node) => !met.includes(node)).slice(0, 2),
    ...next.far.filter((node) => !next.met.includes(node)).slice(0, 1),
  ]
  return run(seed, { k: smallBucket, size: farSize }, [
    act(10, 'crash', { node: met[0]! }),
    ...newcomers.map((node, i) => act(100 + 50 * i, 'find', { from: node, to: 0, key: i })),
    act(2500, 'find', { from: met.at(-1)!, to: 0, key: met[1]!, isNode: true }),
  ])
}
