import { ms, names, plural, show, violation, who } from '@peerlab/engine/judging'
import { reportedPiece, server, type SentRequest, type DownloadProperty, type NodeEvent } from './evidence.ts'
import { explainMissingPiece } from './missing-pieces.ts'

export const reportsOnlyVerified: DownloadProperty = {
  title: 'a node reports a piece only after receiving it and verifying its hash',
  check: ({ walk, pieces, isIntact }) =>
    walk(({ event, node, record, message, reports }) => {
      for (const report of reports) {
        const piece = reportedPiece(report)
        if (piece === undefined || record.received.has(piece) || record.ownedBeforeRestart.has(piece)) continue
        const isCorrupt = message?.type === 'piece' && message.piece === piece && !isIntact(piece, message.data)
        if (piece >= pieces) {
          return violation('download/piece-out-of-range', {
            should: `Node ${node} should report only pieces 0 to ${pieces - 1}`,
            but: `it reported piece ${piece}`,
            report,
          })
        }
        if (isCorrupt) {
          const other = [...Array(pieces).keys()].find((index) => isIntact(index, message.data))
          return violation('download/verify-hash', {
            should: `Node ${node} should accept piece ${piece} only if its hash matches`,
            but: `it reported a corrupt copy from node ${event.peer}`,
            note: other === undefined ? undefined : `The data is that of piece ${other}.`,
            cause: `Do you compare every byte of sha256(data) with options.hashes[${piece}] before you accept it?`,
            report,
            mark: 'corrupt piece',
          })
        }
        if (event.kind === 'restart') {
          return violation('download/store-only-verified', {
            should: `Node ${node} should reload only pieces that it had verified before the crash`,
            but: `it also reported piece ${piece}`,
            cause: 'Do you store only verified pieces, each with its index?',
            report,
            about: { piece },
          })
        }
        return violation('download/report-only-received', {
          should: `Node ${node} should report piece ${piece} only after receiving it`,
          but: 'no valid copy had arrived',
          report,
        })
      }
      return undefined
    }),
}

export const sendsOnlyIntact: DownloadProperty = {
  title: 'a node never sends a corrupt piece',
  check: ({ walk, isIntact, pieces }) =>
    walk(({ node, sent }) => {
      for (const { to, message } of sent) {
        const { piece, data } = message as { readonly piece?: unknown; readonly data?: unknown }
        if (message.type !== 'piece') continue
        if (Number.isInteger(piece) && Number(piece) < pieces && isIntact(Number(piece), data)) continue
        return violation('download/send-intact', {
          should: `Node ${node} should send ${who(to)} the content of piece ${show(piece)}`,
          but: 'it sent other data',
          note: `The data was ${show(data)}.`,
          packet: { to, message },
          mark: 'wrong data',
        })
      }
      return undefined
    }),
}

/** Catches state that's accidentally shared between nodes. */
export const announcesOnlyOwned: DownloadProperty = {
  title: 'a node announces only the pieces it has',
  check: ({ walk }) =>
    walk(({ node, record, sent }) => {
      for (const { message } of sent) {
        const { pieces } = message as { readonly pieces?: unknown }
        if (message.type !== 'have' || !Array.isArray(pieces)) continue
        const [piece] = (pieces as readonly number[]).filter(
          (each) => !record.received.has(each) && !record.ownedBeforeRestart.has(each),
        )
        if (piece === undefined) continue
        return violation('download/announce-only-owned', {
          should: `Node ${node} should announce only pieces that it has`,
          but: `it announced piece ${piece} without having received a valid copy`,
          mark: `lacks piece ${piece}`,
          cause:
            'The list may come from the wrong collection, or from a module-level or static variable, which all nodes share.',
          packet: { message },
        })
      }
      return undefined
    }),
}

export const announcesAtStart: DownloadProperty = {
  title: 'a node announces its pieces to every neighbor at startup',
  check({ run, pieces, sent }) {
    for (const peer of run.session.simulation.topology.neighbors(server)) {
      const announced = new Set(
        sent
          .filter(
            ({ from, to, time, message }) => from === server && to === peer && time === 0 && message.type === 'have',
          )
          .flatMap(({ message }) => (message as { readonly type: string; readonly pieces: readonly number[] }).pieces),
      )
      if (announced.size === pieces) continue
      return violation('download/announce-at-start', {
        should: `Node ${server} should announce all ${pieces} pieces to every neighbor at startup`,
        but: `it announced ${plural(announced.size, 'piece')} to node ${peer}`,
        at: 1,
        packet: { to: peer, message: 'have' },
      })
    }
    return undefined
  },
}

export const answersRequests: DownloadProperty = {
  title: 'a node serves requests for the pieces it has',
  check: ({ walk, sent, run, timeout }) =>
    walk(({ event, node, record, message }) => {
      const { peer, time, number } = event
      if (message?.type !== 'request' || !record.owned.has(message.piece) || record.malicious.has(peer))
        return undefined
      if (run.session.simulation.now < time + timeout || !run.session.simulation.isUp(node)) return undefined
      const carriesPiece = (packet: (typeof sent)[number]): boolean =>
        packet.from === node &&
        packet.to === peer &&
        packet.message.type === 'piece' &&
        (packet.message as { readonly type: string; readonly piece: unknown }).piece === message.piece
      if (sent.some((packet) => packet.cause >= number && packet.time <= time + timeout && carriesPiece(packet)))
        return undefined
      const earlier = sent.findLast((packet) => packet.cause < number && carriesPiece(packet))
      return violation('download/serve-requests', {
        should: `Node ${node} should answer node ${peer}'s request for piece ${message.piece}`,
        but: `it didn't send that piece within ${ms(timeout)}`,
        note: earlier
          ? `It had sent that piece to node ${peer} before, but a reply can be lost.`
          : `Node ${node} ${node === server ? 'started with' : 'had reported'} that piece.`,
        related: [earlier?.cause ?? record.owned.get(message.piece)],
        packet: { to: peer, message: { type: 'piece', piece: message.piece } },
      })
    }),
}

export const reportsPieces: DownloadProperty = {
  title: 'a node reports every requested piece that it receives',
  check: ({ walk, timeout }) =>
    walk(({ event, node, record, message, reports }) => {
      if (message?.type !== 'piece' || record.received.get(message.piece) !== event.number) return undefined
      const { piece } = message
      const wasRequested = record.requests.some(
        (request) => request.piece === piece && request.peer === event.peer && isInFlight(request, event.time, timeout),
      )
      if (!wasRequested || record.malicious.has(event.peer) || reports.some((each) => reportedPiece(each) === piece))
        return undefined
      return violation('download/report-piece', {
        should: `Node ${node} should report piece ${piece} when a valid copy arrives from node ${event.peer}`,
        but: "it didn't report that piece",
        cause: 'Does your hash check reject valid data? Compare the bytes, because === compares arrays by identity.',
        report: 'piece',
      })
    }),
}

/**
 * The scenario credits uploads to the peer named in each report, so that field has to be accurate.
 *
 * @param kind whether to check pieces that arrived in a message or pieces loaded after a restart
 */
export function reportsSender(kind: 'message' | 'restart'): DownloadProperty {
  return {
    title: 'a piece report identifies the peer that sent the piece',
    check: ({ walk, run }) =>
      walk(({ event, node, reports }) => {
        const sender = kind === 'message' ? event.peer : node
        const source = kind === 'message' ? `the sender, node ${sender},` : 'itself, after a restart,'
        for (const report of event.kind === kind ? reports : []) {
          const { piece, peer } = (report.detail ?? {}) as { readonly piece?: number; readonly peer?: unknown }
          if (report.event !== 'piece' || peer === run.session.simulation.addresses.addressOf(sender)) continue
          return violation('download/report-sender', {
            should: `Node ${node} should report ${source} as the peer for piece ${piece}`,
            but: `it reported the peer as ${show(peer)}`,
            comparison: {
              name: 'peer',
              expected: show(run.session.simulation.addresses.addressOf(sender)),
              actual: show(peer),
            },
            report,
            mark: 'wrong peer',
          })
        }
        return undefined
      }),
  }
}

export const requestsOnlyAnnounced: DownloadProperty = {
  title: 'a node requests only missing pieces, and only from peers that announced them',
  check: (evidence) =>
    evidence.walk((nodeEvent) => {
      const { node, record, reports } = nodeEvent
      for (const { piece, peer } of requestsOf(nodeEvent)) {
        const isOwned = record.owned.has(piece) || reports.some((report) => reportedPiece(report) === piece)
        if (!isOwned && record.offers.get(peer)?.has(piece) === true) continue
        const packet = { to: peer, message: { type: 'request', piece } }
        if (isOwned) {
          return violation('download/request-only-missing', {
            should: `Node ${node} should request only missing pieces`,
            but: `it requested piece ${piece}, which it ${node === server ? 'started with' : 'had already reported'}`,
            packet,
            mark: 'already has it',
            related: [record.owned.get(piece)],
          })
        }
        return violation('download/request-only-announced', {
          should: `Node ${node} should request piece ${piece} only from a peer that announced it`,
          but: `it asked ${who(peer)}`,
          note: `No valid have message from ${who(peer)} had listed that piece.`,
          packet,
          mark: 'never announced',
          about: { piece },
        })
      }
      return undefined
    }),
}

export const avoidsDuplicateRequests: DownloadProperty = {
  title: "a node doesn't request a piece that's already in flight",
  check: ({ walk, timeout }) =>
    walk((nodeEvent) => {
      const { event, node, record } = nodeEvent
      const requests = [...record.requests]
      for (const request of requestsOf(nodeEvent)) {
        const open = requests.find(
          (earlier) =>
            earlier.piece === request.piece &&
            earlier.answer === undefined &&
            isInFlight(earlier, event.time, timeout) &&
            !record.malicious.has(earlier.peer),
        )
        requests.push(request)
        if (open === undefined) continue
        const since = event.time - open.time
        return violation('download/duplicate-request', {
          should: `Node ${node} should wait ${ms(timeout)} (options.timeout) for piece ${request.piece}`,
          but: `it requested that piece again ${since === 0 ? 'immediately' : `after ${ms(since)}`}`,
          note: `Its request to node ${open.peer} at ${ms(open.time)} had no reply yet.`,
          cause:
            since === 0
              ? undefined
              : `Does it stay pending until ${ms(open.time + timeout)}, its send time plus the timeout?`,
          nodes: [open.peer],
          related: [open.event],
          forgot: { piece: request.piece },
          packet: { to: request.peer, message: { type: 'request', piece: request.piece } },
          mark: 'requested again',
        })
      }
      return undefined
    }),
}

export const bansMaliciousPeers: DownloadProperty = {
  title: 'a node never sends another request to a peer that sent a corrupt piece',
  check: ({ walk, trace }) =>
    walk((nodeEvent) => {
      const { node, record } = nodeEvent
      const repeated = requestsOf(nodeEvent).find(({ peer }) => record.malicious.has(peer))
      if (repeated === undefined) return undefined
      const corruptReply = trace.event(record.malicious.get(repeated.peer)!)
      const elapsed = repeated.time - corruptReply.time
      return violation('download/ban-malicious', {
        should: `Node ${node} should ban node ${repeated.peer} for sending a corrupt piece`,
        but: `it sent that peer another request ${elapsed === 0 ? 'immediately' : `${ms(elapsed)} later`}`,
        related: [corruptReply.number],
        forgot: elapsed > 0 ? { node: repeated.peer } : undefined,
        packet: { to: repeated.peer, message: { type: 'request', piece: repeated.piece } },
        mark: 'to a malicious peer',
        cause: 'Do you record the ban, and check it before you accept an announcement or send a request?',
        method: null,
      })
    }),
}

const maxAnnounceDelayMs = 3000

export const announcesNewPieces: DownloadProperty = {
  title: 'a node announces each new piece to its neighbors',
  check({ run, records, sent, trace }) {
    const { simulation } = run.session
    const announced = new Map<string, number>()
    for (const { from, to, time, message } of sent) {
      if (message.type !== 'have') continue
      for (const piece of (message as { readonly type: string; readonly pieces: readonly number[] }).pieces) {
        const key = `${from}/${to}/${piece}`
        if (!announced.has(key)) announced.set(key, time)
      }
    }
    for (const [node, { owned, offers }] of records) {
      for (const [piece, at] of owned) {
        const { time } = trace.event(at)
        if (node === server || simulation.now - time < maxAnnounceDelayMs) continue
        const unaware = [...simulation.topology.neighbors(node)].filter(
          (peer) =>
            records.has(peer) &&
            offers.get(peer)?.has(piece) !== true &&
            (announced.get(`${node}/${peer}/${piece}`) ?? Infinity) > time + maxAnnounceDelayMs,
        )
        if (unaware.length === 0) continue
        return violation('download/announce-new-piece', {
          should: `Node ${node} should announce piece ${piece} as soon as it arrives`,
          but: `it didn't tell ${names(unaware)} within ${ms(maxAnnounceDelayMs)}`,
          at,
          packet: { to: unaware[0], message: { type: 'have', pieces: [piece] } },
        })
      }
    }
    return undefined
  },
}

export const completes: DownloadProperty = {
  title: 'every running peer completes the download',
  check: explainMissingPiece,
}

/** Also checks the converse: a well-formed message must not be reported as malformed. */
export const dropsMalformed: DownloadProperty = {
  title: 'a malformed message is reported and has no other effect',
  check: ({ walk }) =>
    walk(({ event, message }) => {
      if (event.kind !== 'message') return undefined
      if (message === undefined) return { rejects: true }
      return {
        rule: 'download/accept-valid',
        neverReports: 'malformed',
        should: `accept a valid ${message.type} message`,
        note: 'An empty list is valid, and piece indexes start at 0.',
      }
    }),
}

/**
 * Returns true if a request hasn't timed out yet. The 1 ms margin allows for timestamps being rounded to microseconds.
 */
function isInFlight({ time }: SentRequest, now: number, timeout: number): boolean {
  return now - time < timeout - 1
}

/** Returns the requests sent during this event, skipping those without an integer piece index. */
export function requestsOf({ event: { time, number }, sent }: NodeEvent): SentRequest[] {
  return sent.flatMap(({ to, message }) => {
    const { type, piece } = message as { readonly type: string; readonly piece?: unknown }
    return type === 'request' && Number.isInteger(piece)
      ? [{ piece: piece as number, peer: to, time, event: number }]
      : []
  })
}
