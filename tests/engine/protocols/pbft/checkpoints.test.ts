/** Checkpoints of PBFT: when a quorum has signed the same log, and what is forgotten then. */
import { deriveStream, drawKeyPair, type Address, type LogEntry } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { Checkpoints, emptyState, interval, type ReplicaState } from '../../../../engine/protocols/pbft/checkpoints.ts'

const keys = [0, 1, 2, 3].map((replica) => drawKeyPair(deriveStream(1, 'replica', replica)))
const replicas = [10, 11, 12, 13] as Address[]
const group = { replicas, publicKeys: keys.map(({ publicKey }) => publicKey), faults: 1, quorum: 3 }
const at = (replica: number): Checkpoints => new Checkpoints({ ...group, secretKey: keys[replica]!.secretKey })
const logOf = (length: number, name = 'r'): string[] => Array.from({ length }, (_, i) => `${name}${i}`)
const entry = (sequence: number): LogEntry => ({ view: 0, sequence, request: 'x' })
const stateAt = (length: number): ReplicaState => {
  const votes = [1, interval, interval + 1, 2 * interval, 2 * interval + 1].map(entry)
  return { ...emptyState(), log: logOf(length), accepted: votes, prepared: votes }
}
const vote = (replica: number, length = interval, name = 'r') => at(replica).voteFor(logOf(length, name))!

test('a replica votes after each interval, and not in between', () => {
  expect([0, 1, interval - 1, interval + 1].map((length) => at(0).voteFor(logOf(length)))).toEqual(
    Array(4).fill(undefined),
  )
  expect(vote(0).sequence).toEqual(interval)
  expect(vote(0, 3 * interval).sequence).toEqual(3 * interval)
})

test('a checkpoint is stable with the third of four equal votes, and settles what came up to it', () => {
  const own = at(0)
  const before = stateAt(interval)
  expect(own.hear(vote(0), replicas[0]!, before)).toBe(before)
  expect(own.hear(vote(1), replicas[1]!, before)).toBe(before)
  // One that votes twice, another log, a vote in the name of somebody else, and one that is at no checkpoint.
  expect(own.hear(vote(1), replicas[1]!, before)).toBe(before)
  expect(own.hear(vote(2, interval, 'other'), replicas[2]!, before)).toBe(before)
  expect(own.hear(vote(2), replicas[3]!, before)).toBe(before)
  expect(own.hear({ ...vote(2), sequence: interval + 1 }, replicas[2]!, before)).toBe(before)
  const { accepted, prepared, checkpoint, log } = own.hear(vote(3), replicas[3]!, before)
  expect([accepted, prepared]).toEqual(Array(2).fill([interval + 1, 2 * interval, 2 * interval + 1].map(entry)))
  expect(checkpoint.sequence).toEqual(interval)
  expect(checkpoint.digest).toEqual(vote(0).digest)
  expect(log).toEqual(before.log)
  expect(checkpoint.signatures.map(({ replica }) => replica)).toEqual([0, 1, 3])
})

test('votes that come before the own log has come so far are kept, up to two intervals ahead', () => {
  const heard = (length: number, ahead: number): number => {
    const own = at(0)
    for (const replica of [1, 2]) own.hear(vote(replica, ahead), replicas[replica]!, stateAt(length))
    return own.hear(vote(3, ahead), replicas[3]!, stateAt(ahead)).checkpoint.sequence
  }
  expect(heard(0, 2 * interval)).toBe(2 * interval)
  expect(heard(interval - 1, 3 * interval)).toBe(0)
  expect(heard(interval, 3 * interval)).toBe(3 * interval)
})

test('votes on what is settled count no more', () => {
  const own = at(0)
  let state = stateAt(2 * interval)
  for (const replica of [0, 1, 2]) state = own.hear(vote(replica, 2 * interval), replicas[replica]!, state)
  expect(state.checkpoint.sequence).toBe(2 * interval)
  for (const replica of [0, 1, 2, 3]) {
    for (const length of [interval, 2 * interval])
      expect(own.hear(vote(replica, length), replicas[replica]!, state)).toBe(state)
  }
})
