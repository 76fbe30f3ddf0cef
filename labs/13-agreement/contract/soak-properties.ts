/** Properties for the soak tests, in which only one replica is online. */
import type { LogEntry, Message } from '@peerlab/engine'
import { brokenRule, plural } from '@peerlab/engine/judging'
import type { PbftProperty } from './properties.ts'

type Entry = Message & LogEntry

/** The lab's protocol has no checkpoints, so the next leader rebuilds the whole log from the replicas' votes. */
export const reportsAllVotes: PbftProperty = {
  title: 'a replica reports all of its earlier votes to the next leader, even after a restart',
  check({ sent }) {
    const change = sent.find(({ message }) => message.type === 'view-change')
    if (change === undefined) return undefined
    const { statement } = change.message as { readonly statement?: { readonly [list: string]: readonly LogEntry[] } }
    for (const [type, list] of [
      ['prepare', 'accepted'],
      ['commit', 'prepared'],
    ] as const) {
      const reported = new Map(statement?.[list]?.map(({ sequence, request }) => [sequence, request]))
      const votes = sent.filter(
        ({ from, message, time }) => from === change.from && message.type === type && time < change.time,
      )
      const missing = votes
        .map(({ message }) => message as Entry)
        .find(({ sequence, request }) => reported.get(sequence) !== request)
      if (missing === undefined) continue
      return brokenRule('pbft/report-votes', {
        should: `Node ${change.from}'s view-change should list "${missing.request}" as ${list} at sequence ${missing.sequence}`,
        but: 'that entry is missing',
        note: `Its ${list} list covers ${plural(reported.size, 'sequence number')}.`,
        at: change.cause,
        packet: change,
        state: [list, 'storage'],
        mark: `omits sequence ${missing.sequence}`,
      })
    }
    return undefined
  },
}

export const remembersLog: PbftProperty = {
  title: 'a replica answers a repeated request with its position in the log, even after a restart',
  check({ trace, sentBy, reportedBy }) {
    const positions = new Map<string, number>()
    for (const { kind, subject, node, number } of trace.events()) {
      const { type, request } = (kind === 'message' ? subject : {}) as Entry
      const position = type === 'request' ? positions.get(`${node} ${request}`) : undefined
      const reply = sentBy(number).find(({ message }) => message.type === 'executed')?.message as Entry | undefined
      if (position !== undefined && reply?.sequence !== position) {
        return brokenRule('pbft/remember-log', {
          should: `Node ${node} should answer the repeated request "${request}" with sequence ${position}`,
          but: reply === undefined ? 'it sent no executed message' : `it replied with sequence ${reply.sequence}`,
          at: number,
          packet: 'executed',
          fields: ['sequence'],
          state: ['log', 'storage'],
          shows: ['background'],
        })
      }
      for (const { event, detail } of reportedBy(number)) {
        const entry = detail as LogEntry
        if (event === 'executed') positions.set(`${node} ${entry.request}`, entry.sequence)
      }
    }
    return undefined
  },
}
