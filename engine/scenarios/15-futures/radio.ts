import { constantLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { type Topology, topologyFromEdges } from '../../core/topology.ts'
import { Air } from '../../layers/radio-collisions.ts'
import { alohaLoss, framesPerHour, loraTimeOnAir, rewardScale } from '../../measures/radio.ts'
import { type RadioFrame, RadioGateway, Sensor } from '../../protocols/aloha.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  sensors: { type: 'integer', min: 1, max: 10_000, default: 100, label: 'sensors', unit: 'nodes' },
  channels: { type: 'integer', min: 1, max: 64, default: 1, label: 'channels' },
  spreading: { type: 'integer', min: 7, max: 12, default: 12, label: 'spreading factor' },
  bytes: { type: 'integer', min: 0, max: 222, default: 51, label: 'payload', unit: 'bytes' },
  dutyCycle: {
    type: 'number',
    min: 0.0001,
    max: 1,
    default: 0.01,
    label: 'duty cycle',
    description: 'The share of the time during which a radio may transmit.',
  },
  gateways: { type: 'integer', min: 1, max: 1000, default: 1, label: 'gateways', unit: 'nodes' },
  range: { type: 'number', min: 0.01, max: 1.5, default: 1.5, label: 'range, in map widths' },
  paid: { type: 'integer', min: 1, max: 1000, default: 4, label: 'fully rewarded gateways per hexagon' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 600_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

/** Packing many gateways into one area models Helium, whose coverage rewards led to clustering. See `rewardScale`. */
export const radio = defineScenario({
  id: 'radio',
  title: 'Radio',
  summary: 'A hundred sensors each keep to Europe’s 1% duty cycle, yet 86% of their frames collide.',
  parameters,
  states: [
    { id: 'quiet', label: 'no frames sent yet', tone: 'idle' },
    { id: 'gateway', label: 'gateway', tone: 'second' },
    { id: 'on-air', label: 'transmitting', tone: 'special' },
    { id: 'heard', label: 'last frame received', tone: 'good' },
    { id: 'lost', label: 'last frame lost', tone: 'bad' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'lost', unit: 'share', of: 'frames', label: 'frames lost' },
    { name: 'expected', unit: 'share', of: 'frames', label: 'expected', expects: 'lost' },
    { name: 'received', unit: 'frames', label: 'frames received' },
    { name: 'timeOnAir', unit: 'ms', label: 'time on air per frame' },
    { name: 'hourly', unit: 'frames', label: 'frames allowed per hour' },
    { name: 'copies', unit: 'gateways', label: 'gateways per received frame' },
    { name: 'reward', unit: 'share', of: 'the reward', label: 'reward scale per gateway' },
  ],
  presentation: {
    costs: ['received', 'timeOnAir', 'hourly'],
    controls: ['sensors', 'channels', 'spreading'],
    messages: [{ type: 'frame', label: 'frame', tone: 'special' }],
    marks: [
      { report: 'collision', label: 'collision', tone: 'bad' },
      { report: 'malformed', label: 'malformed', tone: 'bad' },
    ],
  },
  create: radioWorld,
})

/** LoRaWAN overhead per frame, without options. */
const lorawanOverheadBytes = 13

/** A radio with this range covers the entire map. */
const mapDiagonal = Math.SQRT2

/** The frame log, in send order. */
export type RadioHistory = {
  readonly timeOnAir: Millis
  readonly frames: readonly {
    readonly sensor: number
    readonly sent: Millis
    readonly channel: number
    /** Number of gateways that received the frame intact. */
    readonly copies: number
  }[]
}
type Frame = RadioHistory['frames'][number] & { copies: number }

/** Gateways have the lowest node numbers, and the remaining nodes are sensors. */
function radioWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { sensors, gateways, range, spreading, bytes, dutyCycle, channels, paid } = values
  const timeOnAir = loraTimeOnAir({ spreadingFactor: spreading, bytes: bytes + lorawanOverheadBytes })
  const air = new Air(timeOnAir, ({ message }) => (message as RadioFrame).channel)
  const simulation = simulate({
    topology: radioTopology(values, seed),
    // Propagation delay is negligible, so a frame arrives as soon as its last symbol has been sent.
    latency: constantLatency(timeOnAir),
    protocol: (host, node) =>
      node < gateways
        ? new RadioGateway(host, (from) => air.isClear(from as number, node))
        : new Sensor(host, { timeOnAir, dutyCycle, channels }),
  })
  simulation.addRule(air)

  const frames: Frame[] = []
  const lastFrameBySensor = new Map<number, Frame>()
  const count = { received: 0, copies: 0, ended: 0 }
  const hasEnded = ({ sent }: Frame): boolean => sent + timeOnAir <= simulation.now
  function lost(): number | null {
    // All frames have the same length, so their transmissions finish in the order in which they started.
    while (count.ended < frames.length && hasEnded(frames[count.ended]!)) count.ended++
    return count.ended === 0 ? null : 1 - count.received / count.ended
  }
  // The ALOHA formula applies only if a single gateway covers every sensor.
  const hasSingleCell = gateways === 1 && range >= mapDiagonal
  const expected = hasSingleCell ? alohaLoss(((sensors - 1) * dutyCycle) / channels) : null

  return worldOf(simulation, 'frames lost', {
    on: {
      sent(sensor, { channel }: RadioFrame, time) {
        const frame = { sensor, sent: time, channel, copies: 0 }
        frames.push(frame)
        lastFrameBySensor.set(sensor, frame)
      },
      received(_gateway, { from }: { readonly from: number }) {
        const frame = lastFrameBySensor.get(from)!
        if (++frame.copies === 1) count.received++
        count.copies++
      },
    },
    measures: {
      lost,
      expected: () => expected,
      received: () => count.received,
      timeOnAir: () => timeOnAir,
      hourly: () => framesPerHour(timeOnAir, dutyCycle),
      copies: () => ratio(count.copies, count.received),
      reward: () => rewardScale([{ hotspots: gateways, limit: paid }]),
    },
    formula: 'expected collision-free share',
    state(node) {
      if (node < gateways) return 'gateway'
      const frame = lastFrameBySensor.get(node)
      if (frame === undefined) return 'quiet'
      if (!hasEnded(frame)) return 'on-air'
      return frame.copies > 0 ? 'heard' : 'lost'
    },
    inspect: (node) => ({
      inRange: Array.from(simulation.topology.neighbors(node).subarray(0, 64)),
      frames: frames.filter(({ sensor }) => sensor === node).slice(-64),
    }),
    history: (): RadioHistory => ({ timeOnAir, frames }),
  })
}

/**
 * Places sensors randomly on a unit square and gateways on an even grid (or in the center, if there's only one), then
 * links each sensor to the gateways in range.
 */
function radioTopology({ sensors, gateways, range }: Values, seed: number): Topology {
  const side = Math.ceil(Math.sqrt(gateways))
  const positions = Array.from({ length: gateways }, (_, i) => ({
    x: ((i % side) + 0.5) / side,
    y: (Math.floor(i / side) + 0.5) / Math.ceil(gateways / side),
  }))
  const edges: [number, number][] = []
  for (let sensor = gateways; sensor < gateways + sensors; sensor++) {
    const random = deriveStream(seed, 'place', sensor - gateways)
    const x = random.next()
    const y = random.next()
    for (const [gateway, position] of positions.entries()) {
      const dx = position.x - x
      const dy = position.y - y
      if (dx * dx + dy * dy <= range * range) edges.push([gateway, sensor])
    }
  }
  return topologyFromEdges(gateways + sensors, edges)
}
