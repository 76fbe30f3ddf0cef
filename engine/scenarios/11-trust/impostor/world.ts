import type { Message } from '../../../core/data.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import { loss } from '../../../core/rules.ts'
import { drawKeyPair } from '../../../crypto/signatures.ts'
import type { Simulation } from '../../../core/simulation.ts'
import type { Millis } from '../../../core/time.ts'
import { star } from '../../../core/topologies.ts'
import { idToHex } from '../../../protocols/contact.ts'
import { ManInTheMiddle } from '../../../protocols/secure-channel/man-in-the-middle.ts'
import { isSealedText } from '../../../protocols/secure-channel/messages.ts'
import { peerIdOf } from '../../../protocols/secure-channel/peer-id.ts'
import { SecureChannel } from '../../../protocols/secure-channel/secure-channel.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { router, type Values } from './parameters.ts'

/** The two peers take turns sending these lines, in a loop. */
const chatLines = [
  'Where do we meet?',
  'At the old harbor.',
  'When?',
  'Tonight at eight.',
  'What shall I bring?',
  'The blue folder.',
  'Does anybody know?',
  'Only you and I.',
]

/** The text that the attacker substitutes when it tampers with a message. */
const tamperedText = 'Stay at home. It is off.'

/** Messages beyond this limit are counted but not stored. */
const maxChatMessages = 2000

/** The channel state of each endpoint over time, and the fate of each chat message. */
export type ImpostorHistory = {
  /** Each node's own peer ID and its intended partner's. Null for the router. */
  readonly names: readonly ({ readonly peerId: string; readonly calls: string } | null)[]
  readonly ends: readonly ({ readonly node: number } & EndpointState)[]
  readonly sentences: readonly ChatMessage[]
}

/** An endpoint's view of its channel. */
type EndpointState = {
  readonly state: 'encrypted' | 'refused' | 'closed'
  readonly code: string | null
  readonly reason: string | null
  readonly since: Millis
  /** The peer ID whose signature the endpoint accepted. */
  readonly peerId: string | null
}

const closedEndpoint: EndpointState = { state: 'closed', code: null, reason: null, since: 0, peerId: null }

/** A chat message and what happened to it in transit. `sent` and `passed` are the hex-encoded ciphertexts. */
type ChatMessage = {
  readonly time: Millis
  readonly node: number
  readonly text: string
  readonly sent: string
  read: string | null
  passed: string | null
  heard: string | null
}

export function impostorWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { pairs, check, codesAfter, latency } = values
  const identities = Array.from({ length: 1 + 2 * pairs }, (_, node) =>
    drawKeyPair(deriveStream(seed, 'identity', node)),
  )
  const peerIds = identities.map(({ publicKey }) => peerIdOf(publicKey))
  const namesOf = (node: number) => ({ peerId: peerIds[node]!, calls: peerIds[partnerOf(node)]! })
  const simulation = simulate({
    topology: star(identities.length),
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol(host, node) {
      if (node === router) return new ManInTheMiddle(host, { isActive: values.router === 'impostor' })
      const identity = identities[node]!
      const partner = identities[partnerOf(node)]!.publicKey
      if (check === 'known-key') return new SecureChannel(host, { identity, knows: partner })
      // The peer ID is part of the dialed address, so only the dialer knows which peer to expect.
      const knowsPeerId = check === 'peer-id' && node === dialerOf(node)
      return new SecureChannel(host, knowsPeerId ? { identity, knows: peerIdOf(partner) } : { identity })
    },
  })
  if (values.loss > 0) simulation.addRule(loss(values.loss))
  scheduleChats(simulation, values, seed)

  const ends = new Map<number, EndpointState>()
  const endLog: ({ readonly node: number } & EndpointState)[] = []
  /** The dialers of the pairs that have detected the attack. */
  const detectedBy = new Set<number>()
  const recordEndpoint = (
    node: number,
    seen: Pick<EndpointState, 'state' | 'since'> & Partial<EndpointState>,
  ): void => {
    const end = { ...closedEndpoint, ...seen }
    ends.set(node, end)
    endLog.push({ node, ...end })
  }
  /** Compares safety numbers out of band, as in a phone call, so no packets are sent. */
  const compare = (node: number): void => {
    const code = ends.get(partnerOf(node))?.code
    if (typeof code === 'string') simulation.command(node, { type: 'compare', code })
  }

  const sentences: ChatMessage[] = []
  /** The latest message for each sender and message counter. */
  const messagesByCounter = new Map<string, ChatMessage>()
  const count = { said: 0, read: 0, passed: 0 }
  const updateMessage = (node: number, number: number, changes: Partial<ChatMessage>): void => {
    const chatMessage = messagesByCounter.get(`${node}/${number}`)
    if (chatMessage !== undefined) Object.assign(chatMessage, changes)
  }
  simulation.observe({
    onEvent(_number, _time, kind, node, _peer, subject) {
      if (kind !== 'message' || node === router || !isSealedText(subject as Message)) return
      const { count: number, bytes } = subject as { readonly count: number; readonly bytes: Uint8Array }
      updateMessage(partnerOf(node), number, { passed: idToHex(bytes) })
    },
  })

  return worldOf(simulation, 'read by the router', {
    actions: {
      alter({ node }) {
        const end = simulation.addresses.addressOf(node!)
        simulation.command(router, { type: 'alter', end, text: tamperedText } as { type: 'alter' })
      },
      compare({ node }) {
        if (node !== router) compare(node!)
      },
    },
    on: {
      encrypted(node, detail: { readonly code: string; readonly identity: Uint8Array }, time) {
        recordEndpoint(node, { state: 'encrypted', since: time, code: detail.code, peerId: peerIdOf(detail.identity) })
        if (check === 'code' && node === dialerOf(node))
          simulation.schedule(time + codesAfter, 'compare codes', () => compare(node))
      },
      refused(node, { reason }: { readonly reason: string }, time) {
        recordEndpoint(node, { state: 'refused', since: time, reason })
        detectedBy.add(dialerOf(node))
      },
      closed: (node, _, time) => recordEndpoint(node, { state: 'closed', since: time }),
      said(node, detail: { readonly text: string; readonly count: number; readonly bytes: Uint8Array }, time) {
        const { text, bytes } = detail
        const chatMessage = { time, node, text, sent: idToHex(bytes), read: null, passed: null, heard: null }
        count.said++
        messagesByCounter.set(`${node}/${detail.count}`, chatMessage)
        if (sentences.length < maxChatMessages) sentences.push(chatMessage)
      },
      sealed: () => count.passed++,
      read(_, detail: { readonly from: number; readonly count: number; readonly text: string }) {
        count.read++
        count.passed++
        updateMessage(detail.from, detail.count, { read: detail.text })
      },
      heard: (node, detail: { readonly count: number; readonly text: string }) =>
        updateMessage(partnerOf(node), detail.count, { heard: detail.text }),
    },
    onCrash: (node) => void ends.delete(node),
    measures: {
      read: () => (count.passed === 0 ? 0 : count.read / count.passed),
      encrypted: () => [...ends.values()].filter(({ state }) => state === 'encrypted').length / (2 * pairs),
      noticed: () => detectedBy.size,
      sentences: () => count.said,
      messages: () => simulation.packets.sent,
    },
    state(node) {
      if (node === router) return 'router'
      const end = ends.get(node)
      if (end?.state !== 'encrypted') return detectedBy.has(dialerOf(node)) ? 'noticed' : 'none'
      return end.peerId === peerIds[partnerOf(node)] ? 'private' : 'tapped'
    },
    /** Shows the node's own view of the channel next to the peer ID of its intended partner. */
    inspect: (node) => (node === router ? { read: count.read } : { ...namesOf(node), end: ends.get(node) ?? null }),
    showsRestarts: false,
    history: (): ImpostorHistory => ({
      names: peerIds.map((_, node) => (node === router ? null : namesOf(node))),
      ends: [...endLog],
      sentences: sentences.map((chatMessage) => ({ ...chatMessage })),
    }),
  })
}

/** Schedules each pair to connect shortly after the start and then exchange messages in turn. */
function scheduleChats(simulation: Simulation, { pairs, pause }: Values, seed: number): void {
  const random = deriveStream(seed, 'talk')
  const say = (dialer: number, turn: number): void => {
    simulation.command(dialer + (turn % 2), { type: 'say', text: chatLines[turn % chatLines.length]! })
    simulation.schedule(simulation.now + pause, 'say', () => say(dialer, turn + 1))
  }
  for (let dialer = 1; dialer < 2 * pairs; dialer += 2) {
    const start = pause * random.next()
    simulation.schedule(start, 'dial', () => void simulation.command(dialer, { type: 'dial' }))
    simulation.schedule(start + pause, 'say', () => say(dialer, 0))
  }
}

function dialerOf(node: number): number {
  return node - ((node + 1) % 2)
}

function partnerOf(node: number): number {
  return node % 2 === 1 ? node + 1 : node - 1
}
