import type { Message, RunSpec } from '@peerlab/engine'
import { isDownloadMessage } from '@peerlab/engine/protocols'
import { aboutRun, gather, ms, received, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { downloadEvidence, server, type NodeRecord, type DownloadEvidence } from './evidence.ts'

/** Generates questions about a run with malicious peers and a server failure. */
export async function downloadQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const parameters = { size: 11, pieces: 24, liars: (2 + (seed % 3)) / 10, serverLeaves: true, duration: 180_000 }
  const spec: RunSpec = { scenario: 'file-distribution', seed, parameters }
  const evidence = downloadEvidence(gather(spec, await subject(), 'Download'))
  if (evidence.failure !== undefined) return []
  return aboutRun(spec, '01-download', [
    lastSender(evidence),
    piecesFromServer(evidence),
    corruptPieces(evidence),
    lastSeededPiece(evidence),
  ])
}

function peersIn({ records }: DownloadEvidence): [node: number, record: NodeRecord][] {
  return [...records].filter(([node, { owned }]) => node !== server && owned.size > 0)
}

/** Asks which node sent the last piece of the run. */
function lastSender(evidence: DownloadEvidence): Asked | undefined {
  const last = peersIn(evidence)
    .flatMap(([node, { owned }]) => [...owned].map(([piece, event]) => ({ node, piece, event })))
    .sort((a, b) => b.event - a.event)[0]
  if (last === undefined) return undefined
  const { peer, time } = evidence.trace.event(last.event)
  return {
    id: 'who-gave',
    text: `Node ${last.node} received piece ${last.piece}, the last download in this run. Which node sent it?`,
    answer: String(peer),
    because: `it arrived from node ${peer} at ${ms(time)}`,
  }
}

function piecesFromServer(evidence: DownloadEvidence): Asked | undefined {
  const [peer] = peersIn(evidence)
  if (peer === undefined) return undefined
  const [node, { owned }] = peer
  const senders = [...owned.values()].map((event) => evidence.trace.event(event).peer)
  const fromServer = senders.filter((sender) => sender === server).length
  return {
    id: 'from-the-server',
    text: `How many pieces did node ${node} download from the server (node ${server})?`,
    answer: String(fromServer),
    because: `it downloaded ${owned.size} pieces in total, and ${owned.size - fromServer} of them came from other peers`,
  }
}

function corruptPieces(evidence: DownloadEvidence): Asked {
  const corrupt = received<Message>(evidence).filter(({ node, message }) => {
    if (evidence.malicious.has(node)) return false
    const isPiece = isDownloadMessage(message, evidence.pieces) && message.type === 'piece'
    return isPiece && !evidence.isIntact(message.piece, message.data)
  })
  const [first] = corrupt
  return {
    id: 'wrong-pieces',
    text: 'How many corrupt pieces did the honest nodes receive in total?',
    answer: String(corrupt.length),
    because:
      first === undefined
        ? 'no honest node received one'
        : `node ${first.node} received the first one from node ${first.from} at ${ms(first.time)}`,
  }
}

/** Asks which piece completed the first full copy of the file in the swarm. */
function lastSeededPiece(evidence: DownloadEvidence): Asked | undefined {
  const first = new Map<number, number>()
  for (const [, { owned }] of peersIn(evidence)) {
    for (const [piece, event] of owned) first.set(piece, Math.min(event, first.get(piece) ?? Infinity))
  }
  const last = [...first].sort(([, a], [, b]) => b - a)[0]
  if (last === undefined || first.size < evidence.pieces) return undefined
  const [piece, event] = last
  const { node, time } = evidence.trace.event(event)
  return {
    id: 'last-out',
    text: 'Which piece was the last to reach the swarm, making the server unnecessary?',
    answer: String(piece),
    because: `node ${node} received it at ${ms(time)}, before any other peer`,
  }
}
