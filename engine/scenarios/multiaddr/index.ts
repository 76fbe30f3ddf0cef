import { defineScenario } from '../define-scenario.ts'
import { crashAndRestart, nodeParameter } from '../shared/node-actions.ts'
import { addresses, nodeNames } from './network.ts'
import { parameters } from './parameters.ts'
import { multiaddrWorld } from './world.ts'

const node = nodeParameter('node', { max: nodeNames.length - 1 })

const addressParameter = {
  type: 'integer',
  min: 0,
  max: addresses.length - 1,
  default: 0,
  label: 'address, from 0',
} as const

export const multiaddr = defineScenario({
  id: 'multiaddr',
  title: 'Multiaddr',
  summary: 'Five dialers, eight addresses: remove a component, and say which dials fail.',
  parameters,
  substituteParameters: {},
  actions: {
    remove: {
      label: 'remove a component from an address, and dial it again',
      parameters: {
        address: addressParameter,
        component: { type: 'integer', min: 0, max: 15, default: 0, label: 'component, from 0' },
      },
    },
    restore: { label: 'restore an address, and dial it again', parameters: { address: addressParameter } },
    dial: { label: 'dial every address again', parameters: { node } },
    ...crashAndRestart(node),
  },
  states: [
    { id: 'waits', label: 'has not dialed', tone: 'idle' },
    { id: 'none', label: 'reaches nobody', tone: 'b' },
    { id: 'some', label: 'reaches peers by some addresses', tone: 'c' },
    { id: 'all', label: 'reaches peers by all addresses', tone: 'a' },
    { id: 'listens', label: 'listens', tone: 'idle' },
    { id: 'called', label: 'was reached', tone: 'a' },
    { id: 'serves', label: 'serves', tone: 'd' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'connected', unit: 'share', label: 'successful dials' },
    { name: 'expected', unit: 'share', label: 'expected from the components', expects: 'connected' },
    { name: 'through', unit: 'dials', label: 'dials that succeeded' },
    { name: 'dead', unit: 'dials', label: 'dials that failed' },
    { name: 'unanswered', unit: 'dials', label: 'failed dials without an answer' },
    { name: 'undialable', unit: 'dials', label: 'failed dials before a packet was sent' },
    { name: 'unverified', unit: 'dials', label: 'dials that cannot check whom they reached' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  watched: [0, 1, 2, 3, 4],
  presentation: {
    costs: ['dead', 'unverified', 'messages'],
    controls: ['without', 'nat'],
    click: 'dial',
    doubleClick: 'crash',
    messages: [
      { type: 'knock', label: 'dials', tone: 'c' },
      { type: 'knock-reply', label: 'who answers', tone: 'a' },
      { type: 'name-request', label: 'what does the name stand for?', tone: 'd' },
      { type: 'name-reply', label: 'for this', tone: 'd' },
      { type: 'relay-connect', label: 'a circuit, please', tone: 'c' },
      { type: 'relay-stop', label: 'somebody wants a circuit', tone: 'c' },
    ],
    marks: [{ report: 'refused', label: 'nobody listens there', tone: 'b' }],
  },
  create: multiaddrWorld,
})
