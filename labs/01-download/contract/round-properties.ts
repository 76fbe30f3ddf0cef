import { groupBy, type Millis, type TracedEvent } from '@peerlab/engine'
import { brokenRule, ms, plural, who, type Violation } from '@peerlab/engine/judging'
import { countAnnounced, periodMs, server, type DownloadEvidence, type DownloadProperty } from './evidence.ts'

/** Assumes that the other nodes crash at startup, so every `have` after the first round is a periodic announcement. */
export const announcesEachRound: DownloadProperty = {
  title: 'a node announces all of its pieces to one neighbor in each round',
  check(evidence) {
    const { run, sent, trace, pieces } = evidence
    const { now } = run.session.simulation
    const haves = sent.filter(
      ({ from, time, message }) => from === server && time > periodMs && message.type === 'have',
    )
    const lists = [...groupBy(haves, ({ cause, to }) => `${cause}/${to}`).values()]
    const announcements = lists.map(([first]) => first!)
    const rounds = now / periodMs - 1
    const areComplete = lists.every((packets) => countAnnounced(packets) === pieces)
    const isRandom = new Set(announcements.map(({ to }) => to)).size > 1
    if (Math.abs(announcements.length - rounds) <= 0.3 * rounds && areComplete && isRandom) return undefined
    const fault = findRoundFault(evidence, server)
    if (fault !== undefined) return fault
    const detail = !areComplete
      ? ', some of them incomplete'
      : isRandom || announcements.length < 2
        ? ''
        : `, all to ${who(announcements[0]!.to)}`
    return brokenRule('download/announce-each-round', {
      should: `Node ${server} should announce all pieces to one neighbor every ${periodMs} ms (options.period)`,
      but: `it sent ${plural(announcements.length, 'have message')} in the last ${ms(Math.round(now - periodMs))}${detail}`,
      method: 'onTimer',
      related: [announcements.at(-2)?.cause],
      mark: `last of ${announcements.length}`,
      at: announcements.at(-1)?.cause ?? trace.length,
      packet: announcements.at(-1),
    })
  },
}

/** Needs over 100 rounds at a lone peer with five neighbors, so that a random choice is sure to pass. */
export const announcesToEveryNeighbor: DownloadProperty = {
  title: 'each neighbor gets its turn in the rounds',
  check({ run, sent, trace, records }) {
    const rounds = sent.filter(({ cause, message }) => message.type === 'have' && trace.event(cause).kind === 'timer')
    const last = rounds.at(-1)
    if (last === undefined) return undefined
    // A neighbor that has announced the node's only piece has no use for its list.
    const skipped = run.session.simulation.topology
      .neighbors(last.from)
      .find((peer) => !records.get(last.from)!.offers.has(peer) && rounds.every(({ to }) => to !== peer))
    if (skipped === undefined) return undefined
    return brokenRule('download/any-neighbor-next', {
      should: `Node ${last.from} should give each neighbor its turn in the rounds`,
      but: `none of its ${rounds.length} announcements went to ${who(skipped)}`,
      at: last.cause,
      packet: last,
      mark: `never node ${skipped}`,
    })
  },
}

/** Even with two neighbors, a random choice repeats this often less than once in 2000 runs. */
const minRoundsToCompare = 12

/** Finds what's wrong with a node's rounds since it last started: their timer, their announcement, or its receiver. */
export function findRoundFault({ run, trace, sentBy, records }: DownloadEvidence, node: number): Violation | undefined {
  const { now, topology } = run.session.simulation
  const events = [...trace.events()].filter((event) => event.node === node)
  const start = events.findLast(({ kind }) => kind === 'start' || kind === 'restart')
  if (start === undefined || !records.get(node)?.owned.size) return undefined
  const timers = events.filter(({ kind, number }) => kind === 'timer' && number > start.number)
  const last = timers.at(-1) ?? start
  const rounds = timers.flatMap(({ number }) => sentBy(number).find(({ message }) => message.type === 'have') ?? [])
  const gapMs = rounds.length < 2 ? periodMs : (rounds.at(-1)!.time - rounds[0]!.time) / (rounds.length - 1)
  const isOffSchedule = gapMs < periodMs / 1.5 || gapMs > periodMs * 1.5
  if (isOffSchedule || now - last.time > 2 * periodMs) {
    return brokenRule('download/round-timer', {
      should: `Node ${node} should start a round every ${periodMs} ms (options.period)`,
      timer: true,
      ...(isOffSchedule
        ? {
            but: `its rounds were ${ms(Math.round(gapMs))} apart`,
            at: rounds[1]!.cause,
            mark: gapMs < periodMs ? 'too early' : 'too late',
          }
        : {
            but: `no timer fired for the next ${ms(Math.round(now - last.time))}`,
            at: last.number,
            due: last.time + periodMs,
            packet: 'have',
          }),
      shows: ['background'],
    })
  }
  const firstPiece = Math.min(...records.get(node)!.owned.values())
  const timer = timers.find(({ number }) => number > firstPiece)
  if (rounds.length === 0 && timer !== undefined) {
    return brokenRule('download/silent-round', {
      should: `Node ${node} should announce its pieces to a random neighbor in every round`,
      but: 'no round sent a have message',
      at: timer.number,
      packet: { to: topology.neighbors(node)[0], message: 'have' },
      shows: ['line'],
    })
  }
  const skipped = topology.neighbors(node).find((peer) => peer !== rounds[0]?.to)
  const receivers = new Set(
    rounds.flatMap(({ cause }) =>
      sentBy(cause)
        .filter(({ message }) => message.type === 'have')
        .map(({ to }) => to),
    ),
  )
  if (rounds.length < minRoundsToCompare || skipped === undefined || receivers.size > 1) return undefined
  return brokenRule('download/random-announcement', {
    should: `Node ${node} should announce to a random neighbor in each round`,
    but: `it chose ${who(rounds[0]!.to)} in all ${rounds.length} rounds`,
    at: rounds[1]!.cause,
    packet: rounds[1],
    related: [rounds[0]!.cause],
    mark: 'same neighbor',
    blamesCaller: true,
    neglected: { node: skipped, mark: 'never chosen' },
    shows: ['line'],
  })
}

/** Leaves room for a solution that adds jitter to its rounds. */
export const maxRoundGapMs = 3 * periodMs

/** Unlike {@link announcesEachRound}, this holds in runs in which the server restarts. */
export const keepsAnnouncing: DownloadProperty = {
  title: 'a node keeps announcing all of its pieces for as long as it runs',
  check({ run, trace, sentBy, pieces }) {
    let last: TracedEvent | undefined
    const checkGap = (now: Millis): Violation | undefined =>
      last === undefined || now - last.time <= maxRoundGapMs
        ? undefined
        : brokenRule('download/keep-announcing', {
            should: `Node ${server} should announce all ${pieces} pieces every ${periodMs} ms (options.period)`,
            but: `it sent no full list between ${ms(Math.round(last.time))} and ${ms(Math.round(now))}`,
            timer: true,
            at: last.number,
            mark: 'no full list after this',
          })
    for (const event of trace.events()) {
      if (event.node !== server) continue
      const gap = checkGap(event.time)
      if (gap !== undefined) return gap
      if (event.kind === 'crash') last = undefined
      else if (['start', 'restart'].includes(event.kind) || countAnnounced(sentBy(event.number)) === pieces)
        last = event
    }
    return checkGap(run.session.simulation.now)
  },
}
