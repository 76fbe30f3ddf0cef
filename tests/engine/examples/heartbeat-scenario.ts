import { defineScenario, loss, ring } from '@peerlab/engine'
import { Heartbeat } from './heartbeat.ts'

const node = { type: 'integer', min: 0, max: 999, default: 3, label: 'node', unit: 'node' } as const

export const heartbeat = defineScenario({
  id: 'heartbeat',
  title: 'Heartbeat',
  summary: 'Nodes in a ring exchange heartbeats to detect crashes. Packet loss causes false alarms.',
  parameters: {
    size: { type: 'integer', min: 3, max: 1000, default: 20, label: 'size', unit: 'nodes' },
    late: { type: 'integer', min: 0, max: 1000, default: 0, label: 'late joiners', unit: 'nodes' },
    loss: { type: 'number', min: 0, max: 1, default: 0, label: 'loss' },
    duration: { type: 'number', min: 0, max: 600_000, default: 15_000, label: 'duration', unit: 'ms' },
  },
  actions: { crash: { label: 'crash', parameters: { node } }, restart: { label: 'restart', parameters: { node } } },
  states: [
    { id: 'up', label: 'online', tone: 'good' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'suspicions', unit: 'reports', label: 'suspected failures' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    headline: 'suspicions',
    costs: ['messages'],
    controls: ['size', 'loss'],
    click: 'crash',
    doubleClick: 'restart',
    messages: [{ type: 'alive', label: 'alive', tone: 'good' }],
    marks: [],
  },
  create({ parameters, simulate }) {
    const simulation = simulate({
      topology: ring(parameters.size),
      protocol: (host) => new Heartbeat(host),
      joinsAt: (node) => (node < parameters.late ? 5000 : 0),
    })
    simulation.addRule(loss(parameters.loss))
    let suspicions = 0
    const points: [x: number, y: number][] = []
    simulation.observe({
      onReport: (time, _node, event) => void (event === 'silent' && points.push([time, ++suspicions])),
    })
    const state = (index: number): string => (simulation.isUp(index) ? 'up' : 'down')
    return {
      simulation,
      perform(action, values) {
        if (action === 'crash') simulation.crash(values['node'] as number)
        if (action === 'restart') simulation.restart(values['node'] as number)
      },
      measures: () => ({ suspicions, messages: simulation.packets.sent }),
      state,
      inspect: (index) => ({ state: state(index) }),
      curves: (maxPoints) => ({ measured: { label: 'suspicions', points: points.slice(0, maxPoints) }, formula: null }),
      isOver: () => false, // The `duration` parameter ends the run.
    }
  },
})
