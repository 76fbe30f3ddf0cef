import { ring, Simulation, worldOf } from '@peerlab/engine'
import { expect, test } from 'vitest'

/** Each node's timer fires once a second, until it has fired `limit` times. */
function ticking(limit: number) {
  const ticks = [0, 0, 0]
  const simulation = new Simulation({
    seed: 1,
    topology: ring(3),
    protocol: (host, node) => ({
      onStart: () => host.setTimer('tick', 1000),
      onMessage() {},
      onTimer() {
        if (++ticks[node] < limit) host.setTimer('tick', 1000)
      },
    }),
  })
  return { simulation, ticks }
}

function chart(simulation: Simulation, read: () => number, until: number) {
  const world = worldOf(simulation, 'ticks', { measures: { ticks: read }, state: () => 'up' })
  simulation.run({ until })
  return world.curves(2000).measured.points
}

const staircase = '0,0 1000,0 1000,3 2000,3 2000,6 2500,6'

test('charts a metric that an observer counts', () => {
  const { simulation } = ticking(Infinity)
  let timers = 0
  simulation.observe({ onEvent: (_number, _time, kind) => void (timers += Number(kind === 'timer')) })
  expect(chart(simulation, () => timers, 2500).join(' ')).toBe(staircase)
})

test("charts a metric that reads the nodes' state", () => {
  const { simulation, ticks } = ticking(Infinity)
  expect(chart(simulation, () => ticks[0] + ticks[1] + ticks[2], 2500).join(' ')).toBe(staircase)
})

test('charts a metric that reads the clock, even after the last event', () => {
  const { simulation } = ticking(1)
  const points = chart(simulation, () => Math.floor(simulation.now / 1000), 4500)
  const steps = points.filter(([, value], i) => value > points[i - 1]?.[1])
  expect(steps.map(([time, value]) => `${Math.round(time / 1000)} s: ${value}`)).toEqual([
    '1 s: 1',
    '2 s: 2',
    '3 s: 3',
    '4 s: 4',
  ])
})

test('reads the metric only a few hundred times in a long run', () => {
  let reads = 0
  chart(ticking(Infinity).simulation, () => ++reads, 10_000_000)
  expect(reads).toBeLessThan(500)
})

test('charts a brief change late in a run, if the scenario handles its report', () => {
  const simulation = new Simulation({
    seed: 1,
    topology: ring(3),
    protocol: (host) => ({ onMessage() {}, onCommand: (level) => host.report('level', level) }),
  })
  let level = 0
  const on = { level: (_node, detail) => (level = detail.value) }
  const world = worldOf(simulation, 'level', { on, measures: { level: () => level }, state: () => 'up' })
  for (const [until, value] of [
    [99_000, 0],
    [99_010, 1],
    [99_020, 0],
  ]) {
    simulation.run({ until })
    simulation.command(0, { type: 'set', value })
  }
  simulation.run({ until: 100_000 })
  expect(world.curves(20_000).measured.points.map(([, value]) => value)).toContain(1)
})
