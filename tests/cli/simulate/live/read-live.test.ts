import { describe, expect, it } from 'vitest'
import { parseLiveRequest, type LiveRequest } from '../../../../cli/simulate/live/read-live.ts'

type Args = Partial<LiveRequest>

function read(args: Args) {
  return parseLiveRequest({ what: 'gossip', extraArgs: [], ...args })
}

describe('parsing the arguments of peerlab live', () => {
  it('defaults to 20 nodes and accepts either --nodes or --set size', () => {
    expect(read({}).parameters).toEqual({ size: 20 })
    expect(read({ nodes: '200' }).parameters).toEqual({ size: 200 })
    expect(read({ set: ['size=40', 'fanout=2'] }).parameters).toEqual({ size: 40, fanout: 2 })
  })

  it('includes the given seed and lab in the parsed options', () => {
    expect(read({ seed: '7', lab: '03-gossip' })).toMatchObject({ seed: 7, lab: '03-gossip' })
  })

  it('picks a random seed if none is given', () => {
    expect(new Set([1, 2, 3, 4].map(() => read({}).seed)).size).toBeGreaterThan(1)
  })

  it("lowers the default node degree for a small network, but doesn't change an explicitly set degree", () => {
    const degrees = [2, 3, 4, 5, 6, 7, 8].map((nodes) => read({ nodes: String(nodes) }).parameters!['degree'])
    expect(degrees).toEqual([1, 2, 2, 4, 4, 6, 6])
    expect(read({ nodes: '9' }).parameters).toEqual({ size: 9 })
    expect(read({ nodes: '5', set: ['degree=2'] }).parameters).toEqual({ size: 5, degree: 2 })
  })
})
