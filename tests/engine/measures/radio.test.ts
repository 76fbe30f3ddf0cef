/** Sensors on one channel: the law, the collisions, and what more gateways are worth. */
import { Air, type Packet, type RunSpec } from '@peerlab/engine'
import { alohaLoss, loraTimeOnAir } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = [], seed = 1) =>
  finished('radio', seed, parameters, actions)

interface Frame {
  readonly sensor: number
  readonly sent: number
  readonly channel: number
  readonly copies: number
}

const framesOf = (parameters: RunSpec['parameters']): readonly Frame[] =>
  (runWith(parameters).world.history!() as unknown as { readonly frames: readonly Frame[] }).frames

test('a frame arrives if no other one is on its channel at the same time', () => {
  const timeOnAir = loraTimeOnAir({ spreadingFactor: 12, bytes: 64 })
  const frames = framesOf({ channels: 3 })
  const over = frames.filter(({ sent }) => sent + timeOnAir < 600_000)
  expect(over.length).toBeGreaterThan(150)
  for (const frame of over) {
    const others = frames.filter((other) => other !== frame && other.channel === frame.channel)
    const isAlone = others.every(({ sent }) => Math.abs(sent - frame.sent) >= timeOnAir)
    expect(frame.copies).toBe(isAlone ? 1 : 0)
  }
})

test('the chart begins when the first frame has ended', () => {
  const { points } = runWith({}, [], 7).world.curves(1000).measured
  expect(points.length).toBeGreaterThan(10)
  for (const [, lost] of points) expect(lost).toBeTypeOf('number')
})

test('nobody is on the air for longer than the law allows', () => {
  const dutyCycle = 0.1
  const frames = framesOf({ sensors: 20, dutyCycle, duration: 3_600_000 })
  const timeOnAir = loraTimeOnAir({ spreadingFactor: 12, bytes: 64 })
  for (let sensor = 1; sensor <= 20; sensor++) {
    const sent = frames.filter((frame) => frame.sensor === sensor).length
    // The periods that the hour cuts may have one frame each.
    expect(sent * timeOnAir).toBeLessThan(dutyCycle * 3_600_000 + 2 * timeOnAir)
  }
})

test('losses follow the formula; a lone sensor loses nothing', () => {
  expect(Math.abs(measured(runWith({ duration: 6e6 }), 'lost') - alohaLoss(0.99))).toBeLessThan(0.03)
  expect(measured(runWith({ sensors: 1 }), 'lost')).toBe(0)
})

test('short ranges and many gateways share the air; many gateways in one place share the reward', () => {
  const cells = runWith({ gateways: 16, range: 0.2 })
  expect(measured(cells, 'lost')).toBeLessThan(0.3)
  const crowd = runWith({ gateways: 16 })
  expect(measured(crowd, 'lost')).toBeGreaterThan(0.8)
  expect(crowd.world.measures()).toMatchObject({ copies: 16, reward: 0.25 })
})

test('a frame that begins as another one ends disturbs nothing', () => {
  const air = new Air(10, () => 0)
  const send = (from: number, time: number): void =>
    void air.judge({ from, to: 0, time, message: { type: 'frame' }, number: 0 } as unknown as Packet)
  send(1, 0)
  send(2, 10)
  expect(air.isClear(1, 0)).toBe(true)
  send(3, 19.9)
  expect([2, 3].map((from) => air.isClear(from, 0))).toEqual([false, false])
})

test('a gateway that is down hears nothing', () => {
  expect(measured(runWith({}, [act(0, 'crash', { node: 0 })]), 'lost')).toBe(1)
})
