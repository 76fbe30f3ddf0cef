import { defineScenario } from '../../../framework/define-scenario.ts'
import { crashAndRestart, nodeParameter } from '../../../framework/node-actions.ts'
import { names, parameters, tcpDialer } from './parameters.ts'
import { connectionUpgradeWorld } from './world.ts'

const node = nodeParameter('node', { max: names.length - 1, default: tcpDialer })

export const connectionUpgrade = defineScenario({
  id: 'connection-upgrade',
  title: 'Connection upgrade',
  summary:
    'Count the round trips before an application can send over TCP and QUIC, and see what an on-path router can read.',
  parameters,
  actions: {
    dial: { label: 'redial both connections', parameters: {} },
    lose: { label: "drop a node's next packet", parameters: { node } },
    ...crashAndRestart(node),
  },
  states: [
    { id: 'idle', label: 'not connected', tone: 'idle' },
    { id: 'upgrading', label: 'handshake in progress', tone: 'second' },
    { id: 'talked', label: 'first byte sent', tone: 'special' },
    { id: 'answered', label: 'response received', tone: 'good' },
    { id: 'failed', label: 'timed out', tone: 'bad' },
    { id: 'blind', label: 'sees only the handshake', tone: 'idle' },
    { id: 'reads', label: 'sees application data', tone: 'bad' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'tcpRoundTrips', unit: 'round trips', label: 'TCP: round trips before the first byte' },
    { name: 'quicRoundTrips', unit: 'round trips', label: 'QUIC: round trips before the first byte' },
    { name: 'tcpTime', unit: 'ms', label: 'TCP: time to first byte' },
    { name: 'quicTime', unit: 'ms', label: 'QUIC: time to first byte' },
    { name: 'tcpAnswer', unit: 'ms', label: 'TCP: time to first response' },
    { name: 'quicAnswer', unit: 'ms', label: 'QUIC: time to first response' },
    { name: 'overheard', unit: 'messages', label: 'application messages the router read' },
    { name: 'sealed', unit: 'messages', label: 'encrypted messages' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['quicRoundTrips', 'tcpTime', 'overheard'],
    controls: ['rtt', 'security'],
    click: 'lose',
    doubleClick: 'crash',
    messages: [
      { type: 'tcp', label: 'TCP', tone: 'idle' },
      { type: 'multistream', label: 'multistream-select', tone: 'second' },
      { type: 'security', label: 'Noise or TLS', tone: 'special' },
      { type: 'quic', label: 'QUIC', tone: 'special' },
      { type: 'application', label: 'application', tone: 'good' },
    ],
    marks: [{ report: 'overheard', label: 'read by the router', tone: 'bad' }],
  },
  create: connectionUpgradeWorld,
})
