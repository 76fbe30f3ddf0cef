/** Compares the file-distribution scenario with the client-server and peer-to-peer formulas of Kurose and Ross. */
import { Run, type Host, type RunSpec } from '@peerlab/engine'
import { Hello } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun, statesOf } from '../../../support/scenario-runs.ts'

const id = 'file-distribution'
const seeds = [1, 2]
/** A small file keeps the runs fast. As with the default size, each piece is a few percent of the file. */
const small = { pieces: 32 }

describe('doubling the number of peers', () => {
  test('doubling the peer count doubles the client-server distribution time, which stays within 2% of the formula NF/u_s', () => {
    const [few, many] = [16, 31].map((size) => finished(id, 7, { ...small, way: 'server', size }))
    for (const run of [few!, many!]) {
      expect(measured(run, 'time')).toBeGreaterThan(measured(run, 'serverTime'))
      expect(measured(run, 'time')).toBeLessThan(1.02 * measured(run, 'serverTime'))
    }
    expect(measured(many!, 'time') / measured(few!, 'time')).toBeCloseTo(30 / 15, 1)
  })

  test("doubling the peer count increases the swarm's distribution time by less than 50%, and the time respects the lower bound", () => {
    for (const seed of seeds) {
      const [few, many] = [16, 31].map((size) => finished(id, seed, { ...small, size }))
      for (const run of [few!, many!]) {
        expect(measured(run, 'time')).toBeGreaterThan(measured(run, 'swarmTime'))
        expect(measured(run, 'time')).toBeLessThan(measured(run, 'serverTime'))
      }
      // The client-server time would grow by a factor of 2, so we require the swarm's factor to stay below 1.5, halfway
      // between 1 and 2.
      expect(measured(many!, 'time') / measured(few!, 'time')).toBeLessThan(1.5)
      expect(measured(many!, 'fromServer')).toBeLessThan(measured(few!, 'fromServer'))
    }
  })
})

describe('free riders', () => {
  test('a swarm in which no peer uploads takes as long as a server alone', () => {
    for (const seed of seeds) {
      const run = finished(id, seed, { ...small, size: 16, peerUpload: 0 })
      expect(measured(run, 'fromServer')).toBe(1)
      expect(measured(run, 'swarmTime')).toBe(measured(run, 'serverTime'))
      expect(measured(run, 'time')).toBeGreaterThan(measured(run, 'serverTime'))
      expect(measured(run, 'time')).toBeLessThan(1.02 * measured(run, 'serverTime'))
    }
  })

  test('distribution time grows with the fraction of free riders', () => {
    for (const seed of seeds) {
      const times = [0, 0.5, 1].map((freeRiders) =>
        measured(sharedRun(id, seed, { ...small, size: 21, freeRiders }), 'time'),
      )
      expect(times).toEqual([...times].sort((a, b) => a - b))
      expect(times[2]).toBeGreaterThan(times[0]!)
    }
  })
})

describe('crashes during a download', () => {
  const half = { ...small, size: 16, duration: 120_000 }

  test('a server crash stalls every client, but a swarm that holds every piece still finishes', () => {
    for (const seed of seeds) {
      const server = finished(id, seed, { ...half, way: 'server' }, [act(6000, 'crash', { node: 0 })])
      expect(server.world.measures()).toMatchObject({ complete: 0, time: null })
      const swarm = finished(id, seed, half, [act(6000, 'crash', { node: 0 })])
      expect(swarm.world.measures()).toMatchObject({ complete: 15 })
    }
  })

  test('a restarted peer completes the download', () => {
    const run = finished(id, 7, half, [act(4000, 'crash', { node: 5 }), act(9000, 'restart', { node: 5 })])
    expect(run.world.measures()).toMatchObject({ complete: 15, received: 1 })
    expect(run.world.inspect(5)).toMatchObject({ state: 'complete', restarts: 1, pieces: Array(32).fill(true) })
  })
})

describe('the lab swarm (way=download)', () => {
  const lab = { ...small, way: 'download', size: 16 }

  test('the swarm finishes within 1.3 times the theoretical minimum time, whereas a server alone needs 3.5 times that minimum', () => {
    for (const seed of seeds) {
      const run = finished(id, seed, { ...lab, size: 11, pieces: 48, serverUpload: 128, neighbors: 4 })
      expect(measured(run, 'time')).toBeGreaterThan(measured(run, 'swarmTime'))
      expect(measured(run, 'time')).toBeLessThan(1.3 * measured(run, 'swarmTime'))
      expect(measured(run, 'serverTime') / measured(run, 'swarmTime')).toBeCloseTo(3.5, 12)
    }
  })

  test('the swarm finishes when the server leaves after uploading every piece once', () => {
    const run = finished(id, 7, { ...lab, serverLeaves: true })
    expect(statesOf(run)[0]).toBe('down')
    expect(run.world.measures()).toMatchObject({ complete: 15, received: 1 })
  })

  test("pieces that a restarted peer restores from storage aren't counted as new downloads", () => {
    const run = finished(id, 7, lab, [act(4000, 'crash', { node: 5 }), act(9000, 'restart', { node: 5 })])
    expect(run.world.measures()).toMatchObject({ complete: 15, received: 1 })
    const { from } = run.world.inspect(5) as { readonly from: readonly { readonly pieces: number }[] }
    expect(from.reduce((sum, { pieces }) => sum + pieces, 0)).toBe(32)
  })
})

test('malicious peers waste some transfers, but every honest peer gets the file', () => {
  for (const way of ['swarm', 'download']) {
    const run = finished(id, 7, { ...small, way, size: 16, liars: 0.2 })
    expect(statesOf(run).filter((state) => state === 'liar').length).toBe(3)
    expect(run.world.measures()).toMatchObject({ complete: 12, received: 1 })
    expect(measured(run, 'wasted')).toBeGreaterThan(0)
  }
})

test('running lab code requires way=download and a file of at most 900 KiB', () => {
  const substitute = (host: Host) => new Hello(host)
  const run = (parameters: NonNullable<RunSpec['parameters']>) => () =>
    new Run({ scenario: id, seed: 7, parameters }, { substitute }).finish({ maxEvents: 10 })
  expect(run({})).not.toThrow()
  expect(run({ way: 'swarm' })).toThrow("Lab code can't run with way=swarm. Use way=download.")
  expect(run({ pieces: 500 })).toThrow("so that it's at most 900 KiB")
})

test('with the default parameters, a server alone takes 3 F/u and a swarm takes 0.75 F/u, as in the textbook example', () => {
  const run = finished(id, 7, { duration: 1 })
  const { pieces, pieceLength, peerUpload } = run.parameters as { readonly [name: string]: number }
  const upload = (1000 * pieces! * pieceLength!) / peerUpload! // F/u in ms
  expect(measured(run, 'serverTime') / upload).toBeCloseTo(3, 12)
  expect(measured(run, 'swarmTime') / upload).toBeCloseTo(0.75, 12)
})

test("the measured download progress never exceeds the fluid model's prediction", () => {
  for (const way of ['swarm', 'server']) {
    const { measured: line, formula } = finished(id, 7, { ...small, size: 16, way }).world.curves(100)
    const [, [full]] = formula!.points as [unknown, [number, number]]
    for (const [time, share] of line.points) expect(share).toBeLessThanOrEqual(Math.min(1, time / full))
    expect(line.points.at(-1)![1]).toBe(1)
  }
})
