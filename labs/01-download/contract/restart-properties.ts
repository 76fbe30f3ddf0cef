import { brokenRule, plural } from '@peerlab/engine/judging'
import { checkRestored } from './diagnosis.ts'
import { countAnnounced, type DownloadProperty } from './evidence.ts'
import { requestsOf } from './properties.ts'

export const keepsPieces: DownloadProperty = {
  title: 'a restarted peer keeps the pieces it had',
  check: ({ walk, trace }) =>
    walk((nodeEvent) => {
      const { event, node, record } = nodeEvent
      const repeated = requestsOf(nodeEvent).find(({ piece }) => record.ownedBeforeRestart.has(piece))
      if (repeated === undefined) return undefined
      const badRestart = walk(checkRestored)
      if (badRestart !== undefined) return badRestart
      const restart = [...trace.events()].findLast(
        (each) => each.kind === 'restart' && each.node === node && each.number <= event.number,
      )
      return brokenRule('download/keep-pieces', {
        should: `Node ${node} should keep its ${plural(record.ownedBeforeRestart.size, 'piece')} through a crash`,
        but: `it requested piece ${repeated.piece}, which it had before restarting`,
        related: [restart?.number],
        packet: { to: repeated.peer, message: { type: 'request', piece: repeated.piece } },
        mark: 'already had it',
      })
    }),
}

/** Neighbors only request pieces that have been announced, so a silent peer would never upload. */
export const announcesAfterRestart: DownloadProperty = {
  title: 'a restarted peer announces its pieces to every neighbor',
  check: ({ walk, run, malicious }) =>
    walk(({ event: { kind }, node, record, sent, reports }) => {
      if (kind !== 'restart' || record.ownedBeforeRestart.size === 0) return undefined
      const skipped = run.session.simulation.topology
        .neighbors(node)
        .find((peer) => !malicious.has(peer) && countAnnounced(sent.filter(({ to }) => to === peer)) === 0)
      if (skipped === undefined) return undefined
      const isEmpty = sent.some(({ to, message }) => to === skipped && message.type === 'have')
      return brokenRule('download/announce-after-restart', {
        should: `Node ${node} should announce its ${plural(record.ownedBeforeRestart.size, 'saved piece')} to every neighbor`,
        but: isEmpty
          ? `it sent node ${skipped} an empty list`
          : `it restarted and announced nothing to node ${skipped}`,
        packet: { to: skipped, message: 'have' },
        mark: 'empty list',
        // The state after the handler may have pieces that weren't loaded yet when the list was sent.
        state: isEmpty ? [] : ['piece', 'storage'],
        // Reported pieces were saved correctly, so the fault is in the restart.
        method: reports.some(({ event }) => event === 'piece') ? 'onStart' : null,
      })
    }),
}
