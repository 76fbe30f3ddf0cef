import type { Address } from '@peerlab/engine'
import { downloadSchema } from '@peerlab/engine/protocols'
import { brokenRule, describeMalformed, ms, nodeAt, plural, show, who } from '@peerlab/engine/judging'
import {
  checkAccepted,
  checkRestored,
  describeAnnouncements,
  describeCorruptPiece,
  describeOpenRequest,
} from './diagnosis.ts'
import {
  announcedPieces,
  countAnnounced,
  reportedPiece,
  server,
  type SentRequest,
  type DownloadProperty,
  type NodeEvent,
} from './evidence.ts'
import { explainMissingPiece } from './missing-pieces.ts'

export const reportsOnlyVerified: DownloadProperty = {
  title: 'a node reports a piece only after receiving it and verifying its hash',
  check: (evidence) =>
    evidence.walk((nodeEvent) => {
      const { pieces, isIntact, run } = evidence
      const { event, node, record, message, reports } = nodeEvent
      for (const report of reports) {
        const piece = reportedPiece(report)
        if (piece === undefined || record.received.has(piece) || record.ownedBeforeRestart.has(piece)) continue
        const isCorrupt = message?.type === 'piece' && message.piece === piece && !isIntact(piece, message.data)
        if (piece >= pieces) {
          const peer = run.session.simulation.addresses.nodeOf(piece as Address)
          return brokenRule('download/piece-out-of-range', {
            should: `Node ${node} should report only pieces 0 to ${pieces - 1}`,
            but: peer < 0 ? `it reported piece ${piece}` : `it reported node ${peer}'s address as a piece index`,
            // The index may have been saved wrongly or loaded wrongly.
            shows: event.kind === 'restart' ? [] : ['line'],
            report,
          })
        }
        if (isCorrupt) {
          return brokenRule('download/verify-hash', {
            should: `Node ${node} should accept piece ${piece} only if its hash matches`,
            but: `it accepted a corrupt copy from node ${event.peer}`,
            ...describeCorruptPiece(evidence, nodeEvent, message),
            report,
            mark: 'corrupt piece',
          })
        }
        if (event.kind === 'restart') {
          return brokenRule('download/store-only-verified', {
            should: `Node ${node} should reload only pieces that it had verified before the crash`,
            but: `it also reported piece ${piece}`,
            report,
            about: { piece },
            isStale: true,
          })
        }
        return brokenRule('download/report-only-received', {
          should: `Node ${node} should report piece ${piece} only after receiving it`,
          but: 'no valid copy had arrived',
          report,
          shows: ['line'],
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
        return brokenRule('download/send-intact', {
          should: `Node ${node} should send ${who(to)} the content of piece ${show(piece)}`,
          but: 'it sent other data',
          note: `The data was ${show(data)}.`,
          packet: { to, message },
          mark: 'wrong data',
          shows: ['line'],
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
      for (const { message } of sent.filter((packet) => packet.message.type === 'have')) {
        const pieces = announcedPieces(message) as readonly number[]
        const piece = pieces.find((each) => !record.received.has(each) && !record.ownedBeforeRestart.has(each))
        if (piece === undefined) continue
        return brokenRule('download/announce-only-owned', {
          should: `Node ${node} should announce only pieces that it has`,
          but: `it announced piece ${piece} without having received a valid copy`,
          note:
            pieces.length > 1
              ? `It listed ${pieces.length} pieces, and had received ${record.received.size}.`
              : undefined,
          fields: ['pieces'],
          mark: `lacks piece ${piece}`,
          packet: { message },
          shows: ['line'],
        })
      }
      return undefined
    }),
}

export const announcesAtStart: DownloadProperty = {
  title: 'a node announces its pieces to every neighbor at startup',
  check({ run, pieces, sent }) {
    for (const peer of run.session.simulation.topology.neighbors(server)) {
      const count = countAnnounced(sent.filter(({ from, to, time }) => from === server && to === peer && time === 0))
      if (count === pieces) continue
      return brokenRule('download/announce-at-start', {
        should: `Node ${server} should announce all ${pieces} pieces to every neighbor at startup`,
        but: `it announced ${plural(count, 'piece')} to node ${peer}`,
        at: 1,
        mark: 'incomplete list',
        fields: ['pieces'],
        method: 'onStart',
        packet: { to: peer, message: 'have' },
      })
    }
    return undefined
  },
}

export const answersRequests: DownloadProperty = {
  title: 'a node serves requests for the pieces it has',
  check: ({ walk, sent, run, timeout }) =>
    walk((nodeEvent) => {
      const { event, node, record, message } = nodeEvent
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
      const rejection = checkAccepted(nodeEvent)
      if (rejection !== undefined) return rejection
      return brokenRule('download/serve-requests', {
        should: `Node ${node} should answer node ${peer}'s request for piece ${message.piece}`,
        but: `it didn't send that piece within ${ms(timeout)}`,
        note: earlier
          ? `It had sent that piece to node ${peer} before, but a reply can be lost.`
          : `Node ${node} ${node === server ? 'started with' : 'had downloaded'} that piece.`,
        related: [earlier?.cause ?? record.owned.get(message.piece)],
        state: ['piece'],
        packet: { to: peer, message: { type: 'piece', piece: message.piece } },
        shows: ['line', 'fields'],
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
      const isBanned = reports.some((report) => report.event === 'banned')
      return brokenRule('download/report-piece', {
        should: `Node ${node} should report piece ${piece}, whose hash is correct`,
        but: isBanned ? 'it banned the sender instead' : "it didn't report that piece",
        report: 'piece',
        ...(isBanned && {
          note: `sha256(data) has the same bytes as options.hashes[${piece}].`,
          report: 'banned',
          mark: 'wrongly banned',
        }),
        shows: ['line', 'fields'],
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
          const named = nodeAt({ run }, peer)
          return brokenRule('download/report-sender', {
            should: `Node ${node} should report ${source} as the peer for piece ${piece}`,
            but: `it reported the peer as ${named < 0 ? show(peer) : who(named)}`,
            fields: ['peer'],
            report,
            mark: 'wrong peer',
            shows: ['line'],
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
          return brokenRule('download/request-only-missing', {
            should: `Node ${node} should request only missing pieces`,
            but: `it requested piece ${piece}, which it ${node === server ? 'started with' : 'had already reported'}`,
            packet,
            mark: 'already has it',
            related: node === server ? [] : [record.owned.get(piece)],
            state: ['piece'],
            shows: ['line'],
          })
        }
        return brokenRule('download/request-only-announced', {
          should: `Node ${node} should request piece ${piece} only from a peer that announced it`,
          but: `it asked ${who(peer)}`,
          note: `No valid have message from ${who(peer)} had listed that piece.`,
          packet,
          mark: 'never announced',
          about: { piece },
          shows: ['fields'],
        })
      }
      return undefined
    }),
}

export const avoidsDuplicateRequests: DownloadProperty = {
  title: "a node doesn't request a piece that's already in flight",
  check: (evidence) =>
    evidence.walk((nodeEvent) => {
      const { event, record } = nodeEvent
      const requests = [...record.requests]
      for (const request of requestsOf(nodeEvent)) {
        const open = requests.find(
          (earlier) =>
            earlier.piece === request.piece &&
            earlier.answer === undefined &&
            isInFlight(earlier, event.time, evidence.timeout) &&
            !record.malicious.has(earlier.peer),
        )
        requests.push(request)
        if (open === undefined) continue
        const since = event.time - open.time
        const source = request.peer === open.peer ? '' : `, from ${who(request.peer)}`
        return brokenRule('download/duplicate-request', {
          ...describeOpenRequest(evidence, nodeEvent, open),
          but: `it requested that piece again ${since === 0 ? 'immediately' : `after ${ms(Math.round(since))}`}${source}`,
          nodes: [open.peer],
          related: [open.event],
          packet: { to: request.peer, message: { type: 'request', piece: request.piece } },
          mark: 'requested again',
          shows: ['line', 'fields'],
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
      return brokenRule('download/ban-malicious', {
        should: `Node ${node} should stop asking node ${repeated.peer}, which sent a corrupt piece`,
        but: `it sent that peer another request ${elapsed === 0 ? 'immediately' : `${ms(Math.round(elapsed))} later`}`,
        related: [corruptReply.number],
        forgot: elapsed > 0 ? { node: repeated.peer } : undefined,
        packet: { to: repeated.peer, message: { type: 'request', piece: repeated.piece } },
        mark: 'to a malicious peer',
        shows: ['state', 'fields'],
      })
    }),
}

const maxAnnounceDelayMs = 3000

export const announcesNewPieces: DownloadProperty = {
  title: 'a node announces each new piece to its neighbors',
  check(evidence) {
    const { run, records, sent, trace } = evidence
    const { simulation } = run.session
    const announced = new Map<string, number>()
    for (const { from, to, time, message } of sent) {
      if (message.type !== 'have') continue
      for (const piece of announcedPieces(message) as readonly number[]) {
        const key = `${from}/${to}/${piece}`
        if (!announced.has(key)) announced.set(key, time)
      }
    }
    for (const [node, { owned, offers }] of records) {
      for (const [piece, at] of owned) {
        const { time } = trace.event(at)
        if (node === server || simulation.now - time <= maxAnnounceDelayMs + 1) continue
        const unaware = [...simulation.topology.neighbors(node)].filter(
          (peer) =>
            records.has(peer) &&
            offers.get(peer)?.has(piece) !== true &&
            (announced.get(`${node}/${peer}/${piece}`) ?? Infinity) > time + maxAnnounceDelayMs + 1,
        )
        if (unaware.length === 0) continue
        return brokenRule('download/announce-new-piece', {
          should: `Node ${node} should announce piece ${piece} to node ${unaware[0]} within ${ms(maxAnnounceDelayMs)}`,
          but: `when it arrived, ${describeAnnouncements(evidence, at, piece)}`,
          at,
          packet: { to: unaware[0], message: { type: 'have', pieces: [piece] } },
          shows: ['line', 'fields'],
        })
      }
    }
    return undefined
  },
}

export const completes: DownloadProperty = {
  title: 'every running peer completes the download',
  check(evidence) {
    const symptom = explainMissingPiece(evidence)
    // An injected fault can interrupt a handler, which would look like one of the bugs below.
    if (symptom === undefined || evidence.run.faults?.hits.length) return symptom
    // A missing piece shows only at the end of the run, so an earlier fault explains it better.
    return evidence.walk(checkAccepted) ?? evidence.walk(checkRestored) ?? answersRequests.check(evidence) ?? symptom
  },
}

/** Also checks the converse: a well-formed message must not be reported as malformed. */
export const dropsMalformed: DownloadProperty = {
  title: 'a malformed message is reported and has no other effect',
  check: ({ walk, pieces }) =>
    walk((nodeEvent) => {
      if (nodeEvent.event.kind !== 'message') return undefined
      if (nodeEvent.message !== undefined) return checkAccepted(nodeEvent)
      return { rejects: true, note: describeMalformed(nodeEvent.event.subject, downloadSchema(pieces).kinds) }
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
