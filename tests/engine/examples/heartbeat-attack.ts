import { defineScenario, deriveStream, randomRegular, worldOf, type Host, type Protocol } from '@peerlab/engine'
import { Heartbeat } from './heartbeat.ts'

/** Sends no heartbeats, and sends junk to its neighbors on command. */
class Spammer implements Protocol {
  readonly #host: Host

  constructor(host: Host) {
    this.#host = host
  }

  onMessage(): void {}

  onCommand(): void {
    for (const peer of Array.from(this.#host.neighbors)) this.#host.send(peer, { type: 'junk' })
  }
}

export const isMalicious = (node: number): boolean => node === 0

export const spam = defineScenario({
  id: 'spam',
  title: 'Spam',
  summary: 'One node sends junk instead of heartbeats.',
  parameters: { duration: { type: 'number', min: 0, max: 600_000, default: 10_000, label: 'duration', unit: 'ms' } },
  substituteParameters: {},
  states: [
    { id: 'honest', label: 'honest', tone: 'good' },
    { id: 'malicious', label: 'malicious', tone: 'bad' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  nodeCount: () => 12,
  measures: [{ name: 'junk', unit: 'messages', label: 'junk received' }],
  create({ seed, simulate }) {
    const simulation = simulate({
      topology: randomRegular(12, 4, deriveStream(seed, 'topology')),
      protocol: (host, node, _incarnation, lab) =>
        isMalicious(node) ? new Spammer(host) : (lab?.({}) ?? new Heartbeat(host)),
    })
    simulation.schedule(2000, 'attack', () => simulation.command(0, { type: 'spam' }))
    let junk = 0
    return worldOf(simulation, 'junk received', {
      on: { malformed: () => junk++ },
      measures: { junk: () => junk },
      state: (node) => (isMalicious(node) ? 'malicious' : 'honest'),
    })
  },
})
