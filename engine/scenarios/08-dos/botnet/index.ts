import type { Address, AddressBook } from '../../../core/address.ts'
import type { Command } from '../../../core/data.ts'
import type { AttackerHost, Host } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { loss } from '../../../core/rules.ts'
import { star } from '../../../core/topologies.ts'
import { hostWithSend } from '../../../layers/host-with-send.ts'
import { formatEndpoint } from '../../../protocols/address-table/endpoint.ts'
import { defineScenario } from '../../../framework/define-scenario.ts'
import { nodeActions } from '../../../framework/node-actions.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { OpenService } from './open-service.ts'
import { parameters, planBotnet, type PlannedNode } from './plan.ts'

const server = 0
const patienceMs = 1000

type Detail = { readonly key?: unknown; readonly value?: unknown } | null | undefined

/**
 * An attack that works against any protocol, because the bots run the same code as the honest clients. The server's
 * bottleneck is a database outside the protocol: a `query` report starts a lookup, and a `result` command completes it.
 */
export const botnet = defineScenario({
  id: 'botnet',
  title: 'Botnet of real clients',
  summary:
    'Bots run the real client, some from spoofed addresses. How many honest requests does the server still answer?',
  parameters,
  substituteParameters: {},
  actions: nodeActions,
  states: [
    { id: 'honest', label: 'is an honest client', tone: 'good' },
    { id: 'bot', label: 'is flooding', tone: 'bad' },
    { id: 'spoofer', label: 'spoofs its address', tone: 'special' },
    { id: 'server', label: 'is the server', tone: 'second' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'served', unit: 'share', of: 'requests', label: 'honest requests answered within 1 s' },
    { name: 'queries', unit: 'requests', label: 'database queries' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    messages: [
      { type: 'get', label: 'request', tone: 'special' },
      { type: 'value', label: 'response', tone: 'good' },
    ],
  },
  create({ parameters: values, seed, simulate }) {
    const { nodes, requests } = planBotnet(seed, values)
    const addresses = addressBookOf(nodes)
    const simulation = simulate({
      topology: star(nodes.length),
      latency: uniformLatency(values.latency * 0.8, values.latency * 1.2),
      addresses,
      endpointOf: (address) => (addresses.nodeOf(address) < 0 ? undefined : formatEndpoint(address)),
      attackers: new Set(nodes.flatMap(({ spoofing }, node) => (spoofing === undefined ? [] : node))),
      protocol(realHost, node, _incarnation, lab) {
        const isServer = node === server
        const host = restrictedHost(realHost, node, nodes)
        return lab === undefined ? new OpenService(host, isServer) : lab({ isServer, work: values.work }, host)
      },
    })
    if (values.loss > 0) simulation.addRule(loss(values.loss))

    const command = (node: number, input: Command & Detail): void => {
      if (simulation.isUp(node)) simulation.command(node, input)
    }
    const byKey = new Map<unknown, (typeof requests)[number]>(requests.map((request) => [request.key, request]))
    const honest = { asked: 0, answered: new Set<string>() }
    for (const { time, node, key } of requests) {
      simulation.schedule(time, 'request', () => {
        if (nodes[node]!.role === 'honest') honest.asked++
        command(node, { type: 'request', key })
      })
    }
    const database = { queries: 0, busyUntil: 0 }
    return worldOf(simulation, 'honest requests answered', {
      on: {
        query(node, detail: Detail, now) {
          const key = detail?.key
          if (node !== server || typeof key !== 'string') return
          database.queries++
          database.busyUntil = Math.max(database.busyUntil, now) + values.work
          const result = { type: 'result', key, value: byKey.get(key)?.value ?? '' }
          simulation.schedule(database.busyUntil, 'result', () => command(server, result))
        },
        answer(node, detail: Detail, now) {
          const request = byKey.get(detail?.key)
          if (request?.node !== node || request.value !== detail?.value || nodes[node]!.role !== 'honest') return
          if (now - request.time <= patienceMs) honest.answered.add(request.key)
        },
      },
      measures: {
        served: () => (honest.asked === 0 ? null : honest.answered.size / honest.asked),
        queries: () => database.queries,
        messages: () => simulation.packets.sent,
      },
      state: (node) => nodes[node]!.role,
    })
  },
})

function addressBookOf(nodes: readonly PlannedNode[]): AddressBook {
  const indexes = new Map(nodes.map(({ address }, node) => [address, node]))
  return {
    addressOf: (node) => nodes[node]!.address,
    nodeOf: (address) => indexes.get(address) ?? -1,
    addressesOf: (some) => Array.from(some, (node) => nodes[node]!.address),
  }
}

/**
 * Applies a spoofer's forged source address, and hides what would expose the forgery for free: the server doesn't get a
 * list of clients, and a client doesn't know its own address, as if it were behind a NAT.
 */
function restrictedHost(host: Host, node: number, nodes: readonly PlannedNode[]): Host {
  const { spoofing } = nodes[node]!
  const wrapped = hostWithSend(host, (to, message) => {
    if (spoofing === undefined || host.now < spoofing.fromMs) host.send(to, message)
    else (host as AttackerHost).sendAs(nodes[spoofing.victim]!.address, to, message)
  })
  return node === server
    ? Object.defineProperty(wrapped, 'neighbors', { value: [] })
    : Object.defineProperty(wrapped, 'address', { value: 0 as Address })
}
