import type { Data, Message, Simulation } from '@peerlab/engine'

type Fields = Readonly<Record<string, Data>>

export interface Report<Detail = Fields> {
  readonly time: number
  readonly node: number
  readonly event: string
  /** An empty object if the node reported no detail. */
  readonly detail: Detail
}

/** Returns a live list of what the nodes report from now on. */
export function recordReports<Detail = Fields>(simulation: Simulation): Report<Detail>[] {
  const reports: Report<Detail>[] = []
  simulation.observe({
    onReport: (time, node, event, detail = {}) => void reports.push({ time, node, event, detail: detail as Detail }),
  })
  return reports
}

/** Like {@link recordReports}, but lists only the names of the events, and only those of `node` if it's given. */
export function recordEvents(simulation: Simulation, node?: number): string[] {
  const events: string[] = []
  simulation.observe({
    onReport(_time, reporter, event) {
      if (node === undefined || reporter === node) events.push(event)
    },
  })
  return events
}

export interface Sent<M = Message> {
  readonly time: number
  readonly from: number
  readonly to: number
  readonly message: M
}

/** Returns a live list of the messages that the nodes send from now on. */
export function recordSent<M = Message>(simulation: Simulation): Sent<M>[] {
  const sent: Sent<M>[] = []
  simulation.observe({ onSend: (time, from, to, message) => void sent.push({ time, from, to, message: message as M }) })
  return sent
}
