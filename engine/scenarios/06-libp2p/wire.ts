import type { Command, Message } from '../../core/data.ts'
import { constantLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { star } from '../../core/topologies.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { worldOf } from '../../framework/world-of.ts'
import { cutBytes, drawCuts } from '../../protocols/wire/cuts.ts'
import { Libp2pNode } from '../../protocols/wire/node.ts'
import { recording, sampleLocal, samplePing, sampleRemote } from '../../protocols/wire/recording.ts'

const peer = 0
const turnMs = 100
const layers = { conversation: 'stack', excerpt: 'function', function: 'function', session: 'session' } as const

const { upgrade, identifyRequest, credit, confirmations, answers, pingRequest } = recording
const ping = { type: 'ping', payload: samplePing }
/** A turn is bytes from the peer, or a command to the node. */
const turnsByMode: { readonly [mode: string]: readonly (Uint8Array | Command)[] } = {
  conversation: [upgrade, identifyRequest, ping, { type: 'identify' }, credit, confirmations, answers, pingRequest],
  excerpt: [{ type: 'readFrames' }, confirmations],
}

export const wire = defineScenario({
  id: 'wire',
  title: 'libp2p on the wire',
  summary: 'Node 0 replays bytes that were recorded from js-libp2p, cut at random, and node 1 has to answer them.',
  parameters: {
    cuts: {
      type: 'integer',
      min: 0,
      max: 12,
      default: 4,
      label: 'simulated cuts',
      unit: 'cuts',
      description: 'How often each burst of bytes is cut.',
    },
    size: { type: 'integer', min: 2, max: 3, default: 2, label: 'size', unit: 'nodes' },
    mode: {
      type: 'choice',
      options: ['conversation', 'excerpt', 'function', 'session'],
      default: 'conversation',
      label: 'mode',
      description:
        'Replays the whole conversation or four of its frames, or lets actions drive one function or the Yamux session.',
    },
  },
  substituteParameters: {},
  actions: {
    ...nodeActions,
    command: {
      label: 'send a command to a node',
      parameters: {
        node: nodeParameter('node', { default: 1 }),
        command: { type: 'data', default: { type: 'identify' }, label: 'command' },
      },
    },
  },
  states: [
    { id: 'peer', label: 'scripted peer', tone: 'special' },
    { id: 'waiting', label: 'empty peer store', tone: 'idle' },
    { id: 'identified', label: 'identified the peer', tone: 'good' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'identified', unit: 'nodes', label: 'nodes that identified the peer' },
    { name: 'pongs', unit: 'pings', label: 'successful pings' },
    { name: 'written', unit: 'bytes', label: 'sent to the peer' },
  ],
  presentation: { controls: ['cuts'], messages: [{ type: 'bytes', label: 'chunk', tone: 'good' }], marks: [] },
  create({ parameters: { cuts, size, mode }, seed, simulate }) {
    const options = { layer: layers[mode], local: sampleLocal }
    const simulation = simulate({
      topology: star(size),
      protocol(host, node, _incarnation, lab) {
        if (node === peer) return { onMessage() {}, onCommand() {} }
        return lab?.(options) ?? new Libp2pNode(host, options)
      },
      // A constant latency keeps the chunks in order.
      latency: constantLatency(10),
    })
    const random = deriveStream(seed, 'cuts')

    function replay(node: number, turns: readonly (Uint8Array | Command)[]): void {
      const send = <M extends Message>(message: M): void => simulation.inject(peer, node, message)
      simulation.schedule(0, 'connect', () => send({ type: 'open', isDialer: true, remote: sampleRemote }))
      for (const [i, turn] of turns.entries()) {
        simulation.schedule(turnMs * (i + 1), 'replay', () => {
          if ('type' in turn) simulation.command(node, turn)
          else for (const bytes of cutBytes(turn, drawCuts(random, turn.length, cuts))) send({ type: 'bytes', bytes })
        })
      }
    }

    const turns = turnsByMode[mode]
    if (turns !== undefined) for (let node = 1; node < size; node++) replay(node, turns)
    const identified = new Set<number>()
    let pongs = 0
    let written = 0
    simulation.observe({
      onSend(_time, _from, to, message) {
        if (to === peer && 'bytes' in message && message.bytes instanceof Uint8Array) written += message.bytes.length
      },
    })
    return worldOf(simulation, 'identified', {
      actions: { command: ({ node, command }) => simulation.command(node!, command as unknown as Command) },
      on: {
        stored: (node) => identified.add(node),
        pong(_node, detail: { readonly isCorrect: boolean } | undefined) {
          if (detail?.isCorrect === true) pongs++
        },
      },
      measures: { identified: () => identified.size, pongs: () => pongs, written: () => written },
      state: (node) => (node === peer ? 'peer' : identified.has(node) ? 'identified' : 'waiting'),
    })
  },
})
