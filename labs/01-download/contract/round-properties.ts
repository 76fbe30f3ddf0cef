import type { Millis, TracedEvent } from '@peerlab/engine'
import { ms, plural, violation, who, type SentPacket, type Violation } from '@peerlab/engine/judging'
import { isDownloadMessage } from '@peerlab/engine/protocols'
import { server, type DownloadProperty } from './evidence.ts'

/** The interval between full announcements. It must match `period` in the scenario. */
const periodMs = 2000

/** Assumes that no other node is online, so every `have` after startup is a periodic announcement. */
export const announcesEachRound: DownloadProperty = {
  title: 'a node announces all of its pieces to one random neighbor in each round',
  check({ run, sent, trace, pieces }) {
    const { now } = run.session.simulation
    const announcements = sent.filter(
      ({ from, time, message }) => from === server && time > 0 && message.type === 'have',
    )
    const expectedCount = Math.floor(now / periodMs)
    const areComplete = announcements.every(
      ({ message }) =>
        new Set((message as { readonly type: string; readonly pieces: readonly number[] }).pieces).size === pieces,
    )
    const isRandom = new Set(announcements.map(({ to }) => to)).size > 1
    if (Math.abs(announcements.length - expectedCount) <= 1 && areComplete && isRandom) return undefined
    const detail = !areComplete
      ? ', some of them incomplete'
      : isRandom || announcements.length < 2
        ? ''
        : `, all to ${who(announcements[0]!.to)}`
    return violation('download/announce-each-round', {
      should: `Node ${server} should announce all pieces to one random neighbor every ${periodMs} ms (options.period)`,
      but: `it sent ${plural(announcements.length, 'have message')} in ${ms(now)}${detail}`,
      method: 'onTimer',
      related: [announcements.at(-2)?.cause],
      mark: `last of ${announcements.length}`,
      at: announcements.at(-1)?.cause ?? trace.length,
      packet: announcements.at(-1),
    })
  },
}

/** Leaves room for a solution that adds jitter to its rounds. */
const maxRoundGapMs = 3 * periodMs

/** Unlike {@link announcesEachRound}, this holds in runs in which the server restarts. */
export const keepsAnnouncing: DownloadProperty = {
  title: 'a node keeps announcing all of its pieces for as long as it runs',
  check({ run, trace, sentBy, pieces }) {
    let last: TracedEvent | undefined
    const checkGap = (now: Millis): Violation | undefined =>
      last === undefined || now - last.time <= maxRoundGapMs
        ? undefined
        : violation('download/keep-announcing', {
            should: `Node ${server} should announce all ${pieces} pieces every ${periodMs} ms (options.period)`,
            but: `it sent no full list between ${ms(last.time)} and ${ms(now)}`,
            timer: true,
            at: last.number,
            mark: 'no full list after this',
          })
    const isComplete = ({ message }: SentPacket): boolean =>
      isDownloadMessage(message, pieces) && message.type === 'have' && new Set(message.pieces).size === pieces
    for (const event of trace.events()) {
      if (event.node !== server) continue
      const gap = checkGap(event.time)
      if (gap !== undefined) return gap
      if (event.kind === 'crash') last = undefined
      else if (event.kind === 'start' || event.kind === 'restart' || sentBy(event.number).some(isComplete)) last = event
    }
    return checkGap(run.session.simulation.now)
  },
}
