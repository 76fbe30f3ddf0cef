/** The terms that this deck introduces. */
import type { Term } from '../course-module.ts'

export const glossary: readonly Term[] = [
  {
    term: 'network partition',
    also: ['partition', 'network split'],
    meaning: 'A failure that splits a network into groups of nodes that keep running but can’t reach each other.',
  },
  {
    term: 'safety',
    meaning:
      'A guarantee that something bad never happens, such as returning a stale value or finalizing two conflicting blocks.',
  },
  {
    term: 'liveness',
    meaning:
      'A guarantee that something good eventually happens, such as a request getting a response or a transaction being confirmed.',
  },
  {
    term: 'CAP theorem',
    meaning:
      'The result that during a network partition, a replicated system must give up either linearizability or availability.',
  },
  {
    term: 'linearizability',
    also: ['atomic consistency'],
    meaning:
      'The guarantee that operations appear to happen one at a time in real-time order, so every read sees the latest completed write.',
  },
  {
    term: 'availability',
    meaning:
      'In the CAP theorem, the guarantee that every request to a running node gets a response. For stored data, the fraction of time that it’s readable.',
  },
  {
    term: 'fork',
    meaning: 'A point where two blocks have the same parent, so that the chain splits into competing branches.',
  },
  {
    term: 'fork choice',
    also: ['fork choice rule'],
    meaning:
      'The rule that a node uses to pick one branch of a fork. Bitcoin follows the chain with the most accumulated work.',
  },
  {
    term: 'reorg',
    also: ['reorganization'],
    meaning:
      'A node’s switch to a better branch, in which it rolls back its blocks to the fork and applies the other branch’s blocks.',
  },
  {
    term: 'BGP hijack',
    meaning:
      'An attack in which a network announces routes for IP prefixes that it doesn’t own, so that it can intercept or drop their traffic.',
  },
  {
    term: 'sentry node',
    meaning:
      'A public node that relays traffic for a validator so that the validator’s own address stays private, mainly as a defense against denial of service.',
  },
  {
    term: 'eventual consistency',
    meaning:
      'The guarantee that all replicas converge to the same state once writes stop and messages get through. Until then, reads may be stale.',
  },
  {
    term: 'CRDT',
    also: ['conflict-free replicated data type'],
    meaning:
      'A data type whose merge is commutative, associative, and idempotent, so that replicas converge without coordination.',
  },
  {
    term: 'last-writer-wins',
    also: ['LWW'],
    meaning:
      'A merge rule that keeps the write with the highest timestamp and silently discards any concurrent writes.',
  },
  {
    term: 'tombstone',
    meaning: 'An entry that marks a key as deleted, so that a stale replica can’t resurrect the old value.',
  },
  {
    term: 'anti-entropy',
    meaning:
      'A background process in which pairs of replicas periodically compare their data and exchange whatever is missing.',
  },
  {
    term: 'digest',
    meaning:
      'A short hash of a set of entries, which lets two replicas check whether they’re in sync without sending the entries.',
  },
  {
    term: 'erasure coding',
    meaning: 'Encoding data as n fragments so that any k of them are enough to reconstruct it.',
  },
  {
    term: 'churn',
    meaning: 'The continual joining and leaving of peers in a network.',
  },
  {
    term: 'replication factor',
    meaning: 'The number of copies of each object that a system tries to maintain.',
  },
  {
    term: 'finality',
    meaning:
      'The guarantee that a block will never be reverted, typically established by votes from at least two thirds of the stake.',
  },
]
