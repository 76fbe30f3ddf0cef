import { complete, ring, Run, star, type RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { layOut } from '../../recording/layout.ts'
import { Recorder } from '../../recording/recorder.ts'

test('the recording notes that links are hidden if the network is too dense to draw, but not if the network has no links', () => {
  const remarksOf = (scenario: string, parameters: NonNullable<RunSpec['parameters']>): readonly string[] => {
    return new Recorder({ scenario, seed: 1, parameters }).finish().remarks
  }
  expect(remarksOf('kademlia', { size: 200 })).toEqual([])
  expect(remarksOf('gossip', { size: 1000, topology: 'complete' })).toEqual([
    'Links are hidden because there are too many to draw.',
  ])
})

test("puts Kademlia's node 0 in the center of the circle only when it's the bootstrap node", () => {
  const isFirstNodeCentered = (parameters: NonNullable<RunSpec['parameters']>): boolean => {
    const { topology } = new Run({ scenario: 'kademlia', seed: 1, parameters }).session.simulation
    const [x, y] = layOut(topology, undefined)
    return x === 0.5 && y === 0.5
  }
  expect(isFirstNodeCentered({ size: 30 })).toBe(false)
  expect(isFirstNodeCentered({ size: 30, tables: 'join' })).toBe(true) // Every node joins through node 0.
})

test('puts node 0 in the center, unless that would flatten a triangle', () => {
  const isCentered = [ring(3), complete(3), complete(5), star(3), star(5)].map(
    (each) => layOut(each, undefined)[1] === 0.5,
  )
  expect(isCentered).toEqual([false, false, true, true, true])
})
