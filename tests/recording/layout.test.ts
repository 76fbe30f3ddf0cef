/** How the nodes of Kademlia are drawn: without links, each in its place of the key space. */
import { Run, type RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { layOut } from '../../recording/layout.ts'
import { Recorder } from '../../recording/recorder.ts'

test('where a network has no links, none is said to be missing', () => {
  const remarksOf = (scenario: string, parameters: NonNullable<RunSpec['parameters']>): readonly string[] => {
    return new Recorder({ scenario, seed: 1, parameters }).finish().remarks
  }
  expect(remarksOf('kademlia', { size: 200 })).toEqual([])
  expect(remarksOf('gossip', { size: 1000, topology: 'complete' })).toEqual([
    'links are not drawn: there are too many to see',
  ])
})

test('the circle of nodes is the key space: each node has its place between those with the next ids', () => {
  const middle = (parameters: NonNullable<RunSpec['parameters']>): boolean => {
    const { topology } = new Run({ scenario: 'kademlia', seed: 1, parameters }).session.simulation
    const [x, y] = layOut(topology, undefined)
    return x === 0.5 && y === 0.5
  }
  expect(middle({ size: 30 })).toBe(false)
  expect(middle({ size: 30, tables: 'join' })).toBe(true) // node 0 is everybody's way in
})
