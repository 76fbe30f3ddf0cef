import { groupBy, type Address, type Message, type TracedEvent } from '@peerlab/engine'
import {
  commanded,
  fieldsOf,
  ms,
  nodeAt,
  numberParameter,
  plural,
  reported,
  show,
  violation,
  who,
  type BytesFigure,
  type Evidence,
  type Property,
  type SentPacket,
  type Violation,
  type ViolationFacts,
} from '@peerlab/engine/judging'
import { headerBytes, keyBytes, markedCell, responseFigure, sizeFigure } from './figures.ts'
import { checkReturnPath, diagnoseDrop } from './return-path.ts'

interface Cell extends Message {
  readonly bytes: Uint8Array
}

const cellBytes = 514
/** Two random cells are vanishingly unlikely to share a sequence of this many bytes. */
const windowBytes = 8

/** Requests sent this close to the end of the run may still be in flight. */
const inFlightMs = 1500

/**
 * Returns the cells received by nodes that run the student's code, skipping fuzzed ones whose `bytes` isn't a byte
 * array.
 */
function cellsIn({ trace }: Evidence): readonly TracedEvent[] {
  return [...trace.events()].filter(
    ({ kind, subject }) =>
      kind === 'message' && (subject as Message).type === 'cell' && (subject as Cell).bytes instanceof Uint8Array,
  )
}

export const sameSize: Property = {
  title: 'every cell is the same size on every link',
  check({ sent, trace }) {
    // Ignore injected packets, which the node itself didn't send.
    const own = sent.filter(({ from, cause }) => trace.event(cause).node === from)
    const wrong = own.find(({ message }) => message.type === 'cell' && (message as Cell).bytes.length !== cellBytes)
    if (wrong === undefined) return undefined
    const { length } = (wrong.message as Cell).bytes
    return violation('onion/cell-size', {
      should: `Node ${wrong.from} should pad every cell to ${cellBytes} bytes`,
      but: `it sent ${plural(length, 'byte')}`,
      method: '#send',
      figure: sizeFigure(length),
      at: wrong.cause,
      packet: wrong,
      mark: 'wrong size',
    })
  },
}

export const cellsAreUnlinkable: Property = {
  title: "an outgoing cell can't be linked to the incoming cell and doesn't reveal how many layers remain",
  check(evidence) {
    const bySuffix = new Map<string, SentPacket>()
    for (const event of cellsIn(evidence)) {
      const { number, subject } = event
      const before = new Set(byteWindows((subject as Cell).bytes))
      for (const packet of evidence.sentBy(number)) {
        const { message } = packet
        if (message.type !== 'cell') continue
        const { bytes } = message as Cell
        const at = byteWindows(bytes).findIndex((part) => before.has(part))
        if (at >= 0) {
          return linkableCell(event, message as Cell, at)
        }
        const suffix = bytes.slice(-windowBytes).join()
        if (bySuffix.has(suffix)) return repeatedPadding(bySuffix.get(suffix)!, packet)
        bySuffix.set(suffix, packet)
      }
    }
    return undefined
  },
}

/** A cheaper check than {@link cellsAreUnlinkable}, for long runs. It expects every cell to have the correct size. */
export const usesFreshRandomness: Property = {
  title: 'a nonce is never reused with the same key, and padding never repeats',
  check({ sent }) {
    const byNonce = new Map<string, SentPacket>()
    const bySuffix = new Map<string, SentPacket>()
    for (const packet of sent) {
      const { from, message, cause } = packet
      if (message.type !== 'cell') continue
      const { bytes } = message as Cell
      const keyAndNonce = bytes.subarray(0, headerBytes).join()
      const suffix = bytes.subarray(-windowBytes).join()
      if (byNonce.has(keyAndNonce)) {
        return violation('onion/fresh-nonce', {
          should: `Node ${from} should use a fresh nonce for every layer`,
          but: 'it sent the same key and nonce twice',
          cause: 'Does each nonce come from `host.random`? A counter starts over after a restart.',
          method: '#sendBack',
          figure: repeatFigure([byNonce.get(keyAndNonce)!, packet], { start: keyBytes, end: headerBytes }),
          at: cause,
          packet: { message },
          mark: 'same nonce',
        })
      }
      if (bySuffix.has(suffix)) return repeatedPadding(bySuffix.get(suffix)!, packet)
      byNonce.set(keyAndNonce, packet)
      bySuffix.set(suffix, packet)
    }
    return undefined
  },
}

/** @param start where the outgoing cell starts to repeat bytes of the incoming one */
function linkableCell({ number, node, subject }: TracedEvent, message: Cell, start: number): Violation {
  const incoming = (subject as Cell).bytes
  const outgoing = message.bytes
  const source = byteWindows(incoming).indexOf(byteWindows(outgoing)[start]!)
  let length = windowBytes
  while (start + length < outgoing.length && outgoing[start + length] === incoming[source + length]) length++
  const rows = [
    markedCell('received', incoming, { start: source, end: source + length }),
    markedCell('sent', outgoing, { start, end: start + length }),
  ]
  const inHeader =
    start < keyBytes
      ? { cause: 'Do you reuse the outer layer or its public key?' }
      : { cause: 'Does each layer get a fresh nonce?', method: '#sendBack' }
  return violation('onion/unlinkable-cells', {
    should: `Node ${node}'s outgoing cell should share no bytes with the incoming one`,
    but: `${length} bytes in a row are the same`,
    ...(start < headerBytes ? inHeader : { cause: 'Is the padding made of fresh random bytes?', method: '#send' }),
    at: number,
    packet: { message },
    figure: { kind: 'bytes', name: `The cells at node ${node}`, rows },
  })
}

function repeatFigure(
  packets: readonly SentPacket[],
  range: { readonly start: number; readonly end: number },
): BytesFigure {
  const rows = packets.map(({ time, message }) => markedCell(ms(time), (message as Cell).bytes, range))
  return { kind: 'bytes', name: 'The two cells', rows }
}

function repeatedPadding(earlier: SentPacket, packet: SentPacket): Violation {
  return violation('onion/fresh-padding', {
    should: `Node ${packet.from} should pad each cell with fresh random bytes`,
    but: 'two cells ended with the same bytes',
    method: '#send',
    figure: repeatFigure([earlier, packet], { start: cellBytes - windowBytes, end: cellBytes }),
    at: packet.cause,
    packet: 'cell',
    mark: 'same padding',
  })
}

function byteWindows(bytes: Uint8Array): string[] {
  return Array.from({ length: bytes.length - windowBytes + 1 }, (_, i) => bytes.subarray(i, i + windowBytes).join())
}

/** Returns the `ask` commands that were issued early enough to complete. */
function requestsIn(evidence: Evidence) {
  return commanded<Message & { readonly site: Address; readonly text: string }>(evidence, 'ask')
    .filter(({ time }) => time < evidence.run.session.simulation.now - inFlightMs)
    .map(({ node, command, time, event: { number } }) => {
      return { client: node, site: nodeAt(evidence, command.site), text: command.text, time, number }
    })
}

export const requestsArrive: Property = {
  title: 'every request reaches its site',
  check(evidence) {
    const questions = groupBy(
      evidence.sent.filter(({ message }) => message.type === 'question'),
      ({ to, message }) => `${to}/${String((message as Message & { text?: unknown }).text)}`,
    )
    const asks = groupBy(requestsIn(evidence), ({ site, text }) => `${site}/${text}`)
    for (const [name, duplicates] of asks) {
      const received = questions.get(name) ?? []
      if (received.length >= duplicates.length) continue
      // Several requests can have the same text, so only the causal chains show which one is missing.
      const arrived = new Set(received.flatMap(({ cause }) => evidence.trace.chain(cause).map(({ number }) => number)))
      const { client, site, number } = duplicates.find((each) => !arrived.has(each.number))!
      const lastHop = describeLastHop(evidence, number)
      return violation('onion/deliver-request', {
        should: `Node ${client}'s request should reach its site, node ${site}`,
        ...lastHop,
        ...diagnoseDrop(evidence, evidence.trace.event(lastHop.at!)),
      })
    }
    return undefined
  },
}

/** Follows the packets that an event caused, and describes what the last node to receive one did with it. */
function describeLastHop({ trace, sentBy, reportedBy }: Evidence, start: number): Omit<ViolationFacts, 'should'> {
  let last = trace.event(start)
  for (const event of trace.events()) {
    if (event.cause === last.number && event.kind === 'message' && (event.subject as Message).type !== 'question')
      last = event
  }
  const [packet] = sentBy(last.number)
  const [report] = reportedBy(last.number)
  const sending = packet === undefined ? 'sent nothing' : `sent a ${packet.message.type} to ${who(packet.to)}`
  return {
    but: `it stopped at node ${last.node}, which ${report === undefined ? sending : `reported '${report.event}'`}`,
    note: report && `The report was ${show(report.detail)}.`,
    report: report?.event,
    at: last.number,
    packet,
    mark: 'stops here',
  }
}

export const dropsReplays: Property = {
  title: 'a relay drops replayed cells',
  check(evidence) {
    const received = new Map<string, TracedEvent>()
    for (const event of cellsIn(evidence)) {
      const { number, node, subject, time } = event
      const [next] = evidence.sentBy(number)
      // Skip dropped cells, such as a cell that arrived before its circuit was known, because they reveal nothing.
      if (next === undefined) continue
      const name = `${node}/${(subject as Cell).bytes.join()}`
      const before = received.get(name)
      received.set(name, before ?? event)
      if (before === undefined) continue
      const between = [...received.values()].filter((each) => each.node === node && each.number > before.number)
      return violation('onion/drop-replays', {
        should: `Node ${node} should drop a cell that it has already handled`,
        but: `it forwarded the replay to ${who(next.to)}`,
        note: `The original arrived ${ms(time - before.time)} earlier, with ${plural(between.length, 'other cell')} in between.`,
        related: [before.number],
        forgot: { nonce: (subject as Cell).bytes.subarray(keyBytes, headerBytes).join() },
        at: number,
        packet: next,
        mark: 'replay forwarded',
        method: 'onMessage',
      })
    }
    return undefined
  },
}

export const responsesArrive: Property = {
  title: 'a client decrypts the response to each of its requests',
  check(evidence) {
    const texts = new Set(reported(evidence, 'answered').map(({ detail }) => detail['text']))
    const { now } = evidence.run.session.simulation
    for (const { message, from, time, cause } of evidence.sent) {
      const { text } = message as Message & { readonly text?: string }
      if (message.type !== 'answer' || text === undefined || time > now - inFlightMs || texts.has(text)) continue
      const lastHop = describeLastHop(evidence, cause)
      const path = checkReturnPath(evidence, lastHop.at!, text)
      if (typeof path === 'object') return path
      if (!path)
        return violation('onion/return-response', {
          should: `The response from node ${from} should travel back to the client`,
          ...lastHop,
          method: '#sendBack',
        })
      const answer = evidence.reportedBy(lastHop.at!).find(({ event }) => event === 'answered')
      const opened = answer && fieldsOf(answer.detail)['text']
      const isGarbled = typeof opened === 'string' && /[^ -~]/.test(opened)
      const result = isGarbled ? 'unreadable bytes' : show(opened)
      return violation('onion/open-response', {
        should: `Node ${evidence.trace.event(lastHop.at!).node} should decrypt the valid response that reached it`,
        but: answer === undefined ? "it didn't report 'answered'" : `it reported ${result}`,
        cause: 'Does each hop peel the result of the hop before it, from `path[0]` to the last?',
        figure: responseFigure(numberParameter(evidence, 'hops'), text, answer && result),
        at: lastHop.at,
        report: 'answered',
        method: '#openAnswer',
      })
    }
    return undefined
  },
}
