/** An incident in which one client starts to send expensive queries. */
import { addRedHerrings, between, defineIncident, machinePanels, messages, peerNames, whole } from '@peerlab/engine'
import { Server } from '../protocols/slow-replies.ts'

const durationMs = 60_000
const fields = { id: whole(), rows: whole(1, 10_000) }
const wire = messages({ query: fields, run: fields, result: fields })

// oxlint-disable-next-line peerlab/no-restricted-syntax -- Peerlab loads a scenario file's default export.
export default defineIncident({
  id: 'slow-replies',
  title: 'Incident: slow replies',
  summary: 'An RPC server starts missing its latency target.',
  durationMs,
  stepMs: 2000,
  original: Server,
  accepts: wire.has,
  measures: [{ name: 'fast', unit: 'share', of: 'small queries', label: 'small queries answered within 1 s' }],
  panels: {
    latency: { title: 'Latency', description: 'The time to answer a query.', unit: 'ms', aggregate: 'percentiles' },
    rows: {
      title: 'Rows requested',
      description: 'The rows that each client asks for.',
      unit: 'rows/s',
      aggregate: 'rate',
    },
    cpu: machinePanels.cpu,
    inbox: machinePanels.inbox,
  },
  alert: { title: 'Replies are slow', summary: 'Latency is above 1 s.', panel: 'latency', above: 1000 },
  questions: {
    beganAt: {
      task: 'diagnose',
      kind: 'number',
      tolerance: 3,
      text: 'At what second did it begin?',
      evidence: 'look at the CPU.',
    },
    client: {
      task: 'diagnose',
      kind: 'node',
      text: 'Which client triggers it?',
      evidence: 'compare what the clients ask for.',
    },
  },
  postmortem: {
    title: 'An invented outage',
    paragraphs: ['Say what happened, how it was fixed, and how your model differs.'],
    sources: [{ title: 'The post-mortem', url: 'https://example.org/post-mortem' }],
  },
  build(context) {
    const { random, conditions, monitor, now, nameOf } = context
    const clients = peerNames(8)
    const culprit = random.pick(clients)
    const onset = between(random, 10_000, 40_000)
    addRedHerrings(context, { fleet: ['rpc'], durationMs, onset })
    const queries = Array.from({ length: 290 }, (_, id) => {
      const time = 200 * id
      const client = clients[id % clients.length]!
      const isLarge = conditions === 'incident' && client === culprit && time >= onset
      return { time, client, to: 'rpc', message: { type: 'query', id, rows: isLarge ? 2000 : 10 } }
    })
    const executed = new Set<number>()
    const fast = new Set<number>()
    return {
      nodes: [
        {
          name: 'rpc',
          machine: () => ({
            job(request) {
              // Lab code wrote this request, so take the cost from the workload rather than from its fields.
              const query = wire.has(request) ? queries[request.id]?.message : undefined
              if (query === undefined) return undefined
              return { cost: query.rows, finish: () => (executed.add(query.id), { ...query, type: 'result' }) }
            },
            onReceive(from, message) {
              if (wire.has(message)) monitor.record('rows', message.rows, { node: 'rpc', series: nameOf(from) })
            },
            onSend(to, message) {
              if (!wire.has(message) || !executed.has(message.id)) return
              const { time, client } = queries[message.id]!
              monitor.record('latency', now() - time, { node: 'rpc' })
              if (nameOf(to) === client && now() - time <= 1000) fast.add(message.id)
            },
          }),
        },
        ...clients.map((name) => ({ name, script: queries.filter(({ client }) => client === name) })),
      ],
      links: clients.map((client) => ['rpc', client] as const),
      measures() {
        const due = queries.filter(({ time, message }) => message.rows === 10 && time + 1000 <= now())
        return { fast: due.length === 0 ? null : due.filter(({ message }) => fast.has(message.id)).length / due.length }
      },
      answers: () => ({ beganAt: onset / 1000, client: culprit }),
    }
  },
})
