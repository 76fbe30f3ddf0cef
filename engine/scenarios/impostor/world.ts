import type { Message } from '../../core/data.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { loss } from '../../core/rules.ts'
import { drawKeyPair } from '../../crypto/signatures.ts'
import type { Simulation } from '../../core/simulation.ts'
import type { Millis } from '../../core/time.ts'
import { star } from '../../core/topologies.ts'
import { History } from '../../measures/history.ts'
import { idToHex } from '../../protocols/contact.ts'
import { ManInTheMiddle } from '../../protocols/secure-channel/man-in-the-middle.ts'
import { isSealedText } from '../../protocols/secure-channel/messages.ts'
import { peerIdOf } from '../../protocols/secure-channel/peer-id.ts'
import { SecureChannel } from '../../protocols/secure-channel/secure-channel.ts'
import type { ScenarioContext, World } from '../define-scenario.ts'
import { worldOf } from '../shared/world-of.ts'
import { router, type Values } from './parameters.ts'

/** They take turns, and then begin again. */
const talk = [
  'Where do we meet?',
  'At the old harbor.',
  'When?',
  'Tonight at eight.',
  'What shall I bring?',
  'The blue folder.',
  'Does anybody know?',
  'Only you and I.',
]

/** What the impostor makes of a sentence. */
const lie = 'Stay at home. It is off.'

/** More of what is said is counted and not kept. */
const maxSentences = 2000

/** What each end saw when, and what became of each sentence. */
export type ImpostorHistory = {
  /** Who each node is, and whom it calls; null for the router. */
  readonly names: readonly ({ readonly peerId: string; readonly calls: string } | null)[]
  readonly ends: readonly ({ readonly node: number } & End)[]
  readonly sentences: readonly Sentence[]
}

/** What an end has seen of its channel. */
type End = {
  readonly state: 'encrypted' | 'refused' | 'closed'
  readonly code: string | null
  readonly reason: string | null
  readonly since: Millis
  /** Whose signature it has accepted. */
  readonly peerId: string | null
}

const noEnd: End = { state: 'closed', code: null, reason: null, since: 0, peerId: null }

/** Something that was said, and what became of it. Bytes are those of the packets, in hexadecimal digits. */
type Sentence = {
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
      // It is in the address that somebody dials: the side that is called does not know its caller.
      const isAddressed = check === 'peer-id' && node === dialerOf(node)
      return new SecureChannel(host, isAddressed ? { identity, knows: peerIdOf(partner) } : { identity })
    },
  })
  if (values.loss > 0) simulation.addRule(loss(values.loss))
  startTalking(simulation, values, seed)

  const ends = new Map<number, End>()
  const endLog: ({ readonly node: number } & End)[] = []
  /** The dialers of pairs that have noticed something. */
  const noticed = new Set<number>()
  const noteEnd = (node: number, seen: Pick<End, 'state' | 'since'> & Partial<End>): void => {
    const end = { ...noEnd, ...seen }
    ends.set(node, end)
    endLog.push({ node, ...end })
  }
  /** Somebody calls the other one by telephone and reads out the code: no packet of this network. */
  const compare = (node: number): void => {
    const code = ends.get(partnerOf(node))?.code
    if (typeof code === 'string') simulation.command(node, { type: 'compare', code })
  }

  const sentences: Sentence[] = []
  /** The last one of each node under each count. */
  const said = new Map<string, Sentence>()
  const count = { said: 0, read: 0, passed: 0 }
  const share = new History()
  const notePassed = (time: Millis): void => {
    count.passed++
    share.note(time, count.read / count.passed)
  }
  const change = (node: number, number: number, news: Partial<Sentence>): void => {
    const sentence = said.get(`${node}/${number}`)
    if (sentence !== undefined) Object.assign(sentence, news)
  }
  simulation.observe({
    onEvent(_number, _time, kind, node, _peer, subject) {
      if (kind !== 'message' || node === router || !isSealedText(subject as Message)) return
      const { count: number, bytes } = subject as { readonly count: number; readonly bytes: Uint8Array }
      change(partnerOf(node), number, { passed: idToHex(bytes) })
    },
  })

  return worldOf(simulation, 'read by the router', {
    actions: {
      alter({ node }) {
        const end = simulation.addresses.addressOf(node!)
        simulation.command(router, { type: 'alter', end, text: lie } as { type: 'alter' })
      },
      compare({ node }) {
        if (node !== router) compare(node!)
      },
    },
    on: {
      encrypted(node, detail: { readonly code: string; readonly identity: Uint8Array }, time) {
        noteEnd(node, { state: 'encrypted', since: time, code: detail.code, peerId: peerIdOf(detail.identity) })
        if (check === 'code' && node === dialerOf(node))
          simulation.schedule(time + codesAfter, 'compare codes', () => compare(node))
      },
      refused(node, { reason }: { readonly reason: string }, time) {
        noteEnd(node, { state: 'refused', since: time, reason })
        noticed.add(dialerOf(node))
      },
      closed: (node, _, time) => noteEnd(node, { state: 'closed', since: time }),
      said(node, detail: { readonly text: string; readonly count: number; readonly bytes: Uint8Array }, time) {
        const { text, bytes } = detail
        const sentence = { time, node, text, sent: idToHex(bytes), read: null, passed: null, heard: null }
        count.said++
        said.set(`${node}/${detail.count}`, sentence)
        if (sentences.length < maxSentences) sentences.push(sentence)
      },
      sealed: (_, __, time) => notePassed(time),
      read(_, detail: { readonly from: number; readonly count: number; readonly text: string }, time) {
        count.read++
        notePassed(time)
        change(detail.from, detail.count, { read: detail.text })
      },
      heard: (node, detail: { readonly count: number; readonly text: string }) =>
        change(partnerOf(node), detail.count, { heard: detail.text }),
    },
    onCrash: (node) => void ends.delete(node),
    measures: {
      read: () => (count.passed === 0 ? 0 : count.read / count.passed),
      encrypted: () => [...ends.values()].filter(({ state }) => state === 'encrypted').length / (2 * pairs),
      noticed: () => noticed.size,
      sentences: () => count.said,
      messages: () => simulation.packets.sent,
    },
    measured: (points) => share.points(points, simulation.now),
    state(node) {
      if (node === router) return 'router'
      const end = ends.get(node)
      if (end?.state !== 'encrypted') return noticed.has(dialerOf(node)) ? 'noticed' : 'none'
      return end.peerId === peerIds[partnerOf(node)] ? 'private' : 'tapped'
    },
    /** What the node itself sees, and beside it who it is that it should talk to. */
    inspect: (node) => (node === router ? { read: count.read } : { ...namesOf(node), end: ends.get(node) ?? null }),
    showsRestarts: false,
    history: (): ImpostorHistory => ({
      names: peerIds.map((_, node) => (node === router ? null : namesOf(node))),
      ends: [...endLog],
      sentences: sentences.map((sentence) => ({ ...sentence })),
    }),
  })
}

/** Everybody dials soon after the start, and then the two of a pair take turns. */
function startTalking(simulation: Simulation, { pairs, pause }: Values, seed: number): void {
  const random = deriveStream(seed, 'talk')
  const say = (dialer: number, turn: number): void => {
    simulation.command(dialer + (turn % 2), { type: 'say', text: talk[turn % talk.length]! })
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
