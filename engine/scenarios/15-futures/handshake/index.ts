import { defineScenario } from '../../../framework/define-scenario.ts'
import { crashAndRestart, nodeActions, nodeParameter } from '../../../framework/node-actions.ts'
import { newClient, nodes, parameters } from './parameters.ts'
import { handshakeWorld } from './world.ts'

const node = nodeParameter('node', { max: nodes - 1, default: newClient })

export const handshake = defineScenario({
  id: 'handshake',
  title: 'Post-quantum handshake',
  summary: 'Compare the size and round trips of a TLS handshake with classical keys and with post-quantum keys.',
  parameters,
  actions: {
    connect: { label: 'reconnect both clients', parameters: {} },
    lose: { label: 'drop a node’s next packet', parameters: { node } },
    ...crashAndRestart(node),
    inject: nodeActions.inject,
  },
  states: [
    { id: 'idle', label: 'not connected', tone: 'idle' },
    { id: 'connecting', label: 'handshake in progress', tone: 'second' },
    { id: 'secured', label: 'secure connection established', tone: 'good' },
    { id: 'refused', label: 'handshake rejected', tone: 'bad' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'roundTrips', unit: 'round trips', label: 'round trips before the first request' },
    { name: 'todaysRoundTrips', unit: 'round trips', label: 'round trips with classical keys' },
    { name: 'expected', unit: 'round trips', label: 'expected from the key sizes', expects: 'roundTrips' },
    { name: 'certificates', unit: 'bytes', label: 'certificate size' },
    { name: 'todaysCertificates', unit: 'bytes', label: 'classical certificate size' },
    { name: 'clientKey', unit: 'bytes', label: 'client key share' },
    { name: 'serverKey', unit: 'bytes', label: 'server key share' },
    { name: 'time', unit: 'ms', label: 'handshake time' },
  ],
  presentation: {
    costs: ['todaysRoundTrips', 'certificates', 'todaysCertificates'],
    controls: ['scheme', 'window'],
    click: 'lose',
    messages: [
      { type: 'syn', label: 'TCP SYN', tone: 'idle' },
      { type: 'syn-ack', label: 'TCP SYN-ACK', tone: 'idle' },
      { type: 'segment', label: 'keys and signatures', tone: 'good' },
      { type: 'ack', label: 'TCP ACK', tone: 'special' },
    ],
    marks: [{ report: 'refused', label: 'rejected', tone: 'bad' }],
  },
  create: handshakeWorld,
})
