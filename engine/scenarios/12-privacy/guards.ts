import type { Address } from '../../core/address.ts'
import type { Host } from '../../core/host.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { loss } from '../../core/rules.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { compromiseProbability } from '../../measures/path-odds.ts'
import { PathBuilder, type PathMessage } from '../../protocols/onion/path-builder.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { crashAndRestart, nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  clients: { type: 'integer', min: 2, max: 10_000, default: 60, label: 'clients (half use a guard)', unit: 'nodes' },
  relays: { type: 'integer', min: 3, max: 5000, default: 40, label: 'relays', unit: 'nodes' },
  owned: { type: 'number', min: 0, max: 1, default: 0.2, label: 'malicious relays' },
  keeps: { type: 'integer', min: 1, max: 100_000, default: 1000, label: 'circuits per guard', unit: 'circuits' },
  interval: { type: 'number', min: 10, max: 600_000, default: 200, label: 'new circuit every', unit: 'ms' },
  latency: { type: 'number', min: 0, max: 10_000, default: 20, label: 'mean latency', unit: 'ms' },
  loss: { type: 'number', min: 0, max: 1, default: 0, label: 'packet loss' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 12_000, label: 'duration', unit: 'ms' },
} as const

/** For comparison, Tor uses a circuit for 10 minutes and a guard for 120 days, which is 17,280 circuits per guard. */
export const guards = defineScenario({
  id: 'guards',
  title: 'Entry guards',
  summary:
    'Half of the clients pick a new entry relay for every circuit, and half keep one guard. Which are compromised?',
  parameters,
  actions: {
    own: { label: 'compromise a relay', parameters: { node: nodeParameter('relay', { default: 60 }) } },
    ...crashAndRestart(nodeParameter('node')),
    inject: nodeActions.inject,
  },
  states: [
    { id: 'changing', label: 'rotates its entry relay', tone: 'idle' },
    { id: 'keeping', label: 'keeps its entry guard', tone: 'good' },
    { id: 'caught', label: 'compromised: attacker held both ends', tone: 'bad' },
    { id: 'relay', label: 'relay', tone: 'special' },
    { id: 'owned', label: 'malicious relay', tone: 'second' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'changing', unit: 'share', label: 'compromised without a guard', of: 'clients' },
    { name: 'keeping', unit: 'share', label: 'compromised with a guard', of: 'clients' },
    {
      name: 'changingExpected',
      unit: 'share',
      label: 'expected without a guard',
      of: 'clients',
      expects: 'changing',
    },
    {
      name: 'keepingExpected',
      unit: 'share',
      label: 'expected with a guard',
      of: 'clients',
      expects: 'keeping',
    },
    { name: 'paths', unit: 'circuits', label: 'circuits per client' },
  ],
  presentation: {
    costs: ['keeping', 'paths'],
    controls: ['owned', 'keeps'],
    messages: [
      { type: 'extend', label: 'extend the circuit', tone: 'idle' },
      { type: 'built', label: 'circuit built', tone: 'good' },
    ],
  },
  /** Clients come before relays. Even-numbered clients rotate their entry relay, and odd-numbered ones keep a guard. */
  create({ parameters: values, seed, simulate }) {
    const { clients, interval, keeps, latency } = values
    const relays = Array.from({ length: values.relays }, (_, i) => (clients + i) as Address)
    const maliciousRelays = new Set<number>(
      deriveStream(seed, 'owned').sample(relays, Math.round(values.owned * relays.length)),
    )
    const simulation = simulate({
      topology: topologyFromEdges(clients + relays.length, []),
      latency: uniformLatency(latency / 2, latency * 1.5),
      protocol: (host, node) =>
        new PathBuilder(host as Host<PathMessage>, {
          relays,
          // Subtract half an interval, because a circuit may be built slightly early.
          guardLifetime: rotatesEntry(node) ? 0 : (keeps - 0.5) * interval,
          interval: node < clients ? interval : undefined,
        }),
    })
    if (values.loss > 0) simulation.addRule(loss(values.loss))
    const compromised = new Set<number>()
    const count = { paths: 0, changing: 0, keeping: 0 }
    /** Each client's latest circuit, from entry to exit. */
    const paths = new Map<number, readonly number[]>()
    const expected = (pathsPerClient: number, pathsPerGuard: number): number =>
      compromiseProbability(
        { relays: relays.length, owned: maliciousRelays.size },
        Math.round(pathsPerClient),
        pathsPerGuard,
      )
    return worldOf(simulation, 'compromised', {
      actions: {
        own({ node }) {
          if (node! >= clients && node! < simulation.size) maliciousRelays.add(node!)
        },
      },
      on: {
        built(client, { relays: path }: { readonly relays: readonly number[] }) {
          count.paths++
          paths.set(client, path)
          // An attacker that controls both the entry and the exit relay can correlate their timing, as the `onion`
          // scenario shows.
          if (compromised.has(client) || !maliciousRelays.has(path[0]!) || !maliciousRelays.has(path.at(-1)!)) return
          compromised.add(client)
          count[rotatesEntry(client) ? 'changing' : 'keeping']++
        },
      },
      measures: {
        changing: () => count.changing / Math.ceil(clients / 2),
        keeping: () => count.keeping / Math.floor(clients / 2),
        changingExpected: () => expected(count.paths / clients, 1),
        keepingExpected: () => expected(count.paths / clients, keeps),
        paths: () => count.paths / clients,
      },
      state(node) {
        if (node >= clients) return maliciousRelays.has(node) ? 'owned' : 'relay'
        if (compromised.has(node)) return 'caught'
        return rotatesEntry(node) ? 'changing' : 'keeping'
      },
      inspect: (node) => ({ path: [...(paths.get(node) ?? [])] }),
      showsRestarts: false,
      peers: (node) => ({ connected: (paths.get(node) ?? []).slice(0, 1) }),
      formula: (points) => ({
        label: 'expected',
        points: Array.from({ length: points }, (_, i) => {
          const time = (i * simulation.lastEventTime) / (points - 1)
          return [time, expected(time / interval, 1)]
        }),
      }),
    })
  },
})

function rotatesEntry(client: number): boolean {
  return client % 2 === 0
}
