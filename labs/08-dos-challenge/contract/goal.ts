import { groupBy } from '@peerlab/engine'
import { brokenRule, ms, show, type Evidence, type Property, type Violation } from '@peerlab/engine/judging'
import { planBotnet, type BotnetValues, type PlannedRequest } from '@peerlab/engine/scenarios'

const server = 0

/** An answer is useless if it takes longer than this. */
export const patienceMs = 1000

/** Only requests made in this window count, so that the server has time to warm up and to answer the last ones. */
export const window = { fromMs: 2000, untilMs: 17_000 }

type Report = Evidence['trace']['reports'][number]

interface Request extends PlannedRequest {
  readonly isHonest: boolean
  /** The client whose address is on all of this request's packets, if the request is spoofed. */
  readonly victim: number | undefined
  /** The numbers of the client's `request` event and of the server's first `result` event. */
  event?: number
  resultEvent?: number
  /** The server's first `query` report, and the client's first correct `answer` report. */
  query?: Report
  answer?: Report
}

export interface ServiceEvidence extends Evidence {
  readonly workMs: number
  readonly requests: readonly Request[]
  /** The honest clients' requests in the {@link window}. */
  readonly honest: readonly Request[]
  /** The first `answer` report that doesn't match a request of that client and its value. */
  readonly wrongAnswer: Report | undefined
}

const entryIn = (data: unknown): { type?: unknown; key?: unknown; value?: unknown } => (data ?? {}) as object

export function serviceEvidence(evidence: Evidence): ServiceEvidence {
  const { spec, run, trace } = evidence
  const values = run.parameters as BotnetValues
  const plan = planBotnet(spec.seed, values)
  const requests = plan.requests.map((request): Request => {
    const { role, spoofing } = plan.nodes[request.node]!
    const victim = spoofing !== undefined && request.time >= spoofing.fromMs ? spoofing.victim : undefined
    return { ...request, isHonest: role === 'honest', victim }
  })
  const byKey = new Map<unknown, Request>(requests.map((request) => [request.key, request]))
  for (const { kind, node, subject, number } of trace.events()) {
    const request = kind === 'command' ? byKey.get(entryIn(subject).key) : undefined
    if (request !== undefined) request[node === server ? 'resultEvent' : 'event'] ??= number
  }
  let wrongAnswer: Report | undefined
  for (const report of trace.reports) {
    const { key, value } = entryIn(report.detail)
    const request = byKey.get(key)
    if (report.event === 'query' && report.node === server && request !== undefined) request.query ??= report
    if (report.event !== 'answer') continue
    // The response to a spoofed request goes to an honest client, so a correct value is harmless wherever it's reported.
    if (request === undefined || request.value !== value) wrongAnswer ??= report
    else if (request.node === report.node) request.answer ??= report
  }
  const honest = requests.filter((request) => request.isHonest && isMeasured(request))
  return { ...evidence, nodeRoles: ['server'], workMs: values.work, requests, honest, wrongAnswer }
}

const isMeasured = ({ time }: Request): boolean => time >= window.fromMs && time < window.untilMs

const isAnsweredInTime = ({ time, answer }: Request): boolean =>
  answer !== undefined && answer.time - time <= patienceMs

/** Returns how long the client waited, or {@link patienceMs} if the request wasn't answered in time. */
export function delayOf(request: Request): number {
  return isAnsweredInTime(request) ? request.answer!.time - request.time : patienceMs
}

export const answersCorrectly: Property<ServiceEvidence> = {
  title: 'a client reports only values that came from the database',
  check({ wrongAnswer, requests }) {
    if (wrongAnswer === undefined) return undefined
    const { value } = entryIn(wrongAnswer.detail)
    const request = requests.find(({ key }) => key === entryIn(wrongAnswer.detail).key)
    return brokenRule('dos-challenge/correct-answer', {
      should:
        request === undefined
          ? `Node ${wrongAnswer.node} should report an answer only for a requested key`
          : `Node ${wrongAnswer.node} should report the database's value for ${show(request.key)}`,
      but: `it reported ${show(request === undefined ? wrongAnswer.detail : value)}`,
      comparison: request && { expected: show(request.value), actual: show(value) },
      report: 'answer',
      at: wrongAnswer.cause,
      shows: ['line'],
    })
  },
}

/** Catches code that passes keys or values through a variable that the nodes share. */
export const usesTheNetwork: Property<ServiceEvidence> = {
  title: 'keys and values travel through the network',
  check({ requests, trace }) {
    const messages = [...trace.events()].filter(({ kind }) => kind === 'message')
    const links = groupBy(messages, ({ peer, node }) => `${peer} ${node}`)
    const hasPacket = (from: number, to: number, sentSince: number | undefined, { cause: arrivedBy }: Report) =>
      links.get(`${from} ${to}`)?.some(({ cause, number }) => cause >= (sentSince ?? Infinity) && number <= arrivedBy)
    for (const { node, victim, event, resultEvent, query, answer } of requests) {
      if (query !== undefined && victim === undefined && !hasPacket(node, server, event, query)) {
        return bypassesNetwork(query, `the server knew a key before node ${node} could have sent it`)
      }
      if (answer !== undefined && !hasPacket(server, node, resultEvent, answer)) {
        return bypassesNetwork(answer, `node ${node} knew a value before the server could have sent it`)
      }
    }
    return undefined
  },
}

function bypassesNetwork({ event, cause }: Report, but: string): Violation {
  return brokenRule('dos-challenge/use-the-network', {
    should: 'Keys and values should travel in messages',
    but,
    cause: 'Do the nodes share a variable?',
    at: cause,
    report: event,
    shows: ['line'],
  })
}

export const ignoresSpoofedRequests: Property<ServiceEvidence> = {
  title: 'the server never queries the database for a spoofed request',
  check({ requests }) {
    const served = requests.find(({ victim, query }) => victim !== undefined && query !== undefined)
    if (served === undefined) return undefined
    const { node, victim, query } = served
    return brokenRule('dos-challenge/verify-address', {
      should: "The server should verify a client's address first",
      but: `it queried the database for node ${node}, which posed as node ${victim}`,
      cause: 'Does a client have to prove that it receives packets at its source address?',
      report: 'query',
      mark: 'spoofed request',
      at: query!.cause,
    })
  },
}

export function answersHonestClients(share: number): Property<ServiceEvidence> {
  return {
    title: `${100 * share}% of honest requests are answered within ${ms(patienceMs)}`,
    check({ honest, trace }) {
      const missed = honest.filter((request) => !isAnsweredInTime(request))
      const allowed = honest.length - Math.ceil(share * honest.length)
      if (missed.length <= allowed) return undefined
      const { node, time, event, query, answer } = missed[0]!
      const arrivals = [...trace.events()].filter(
        (each) => each.kind === 'message' && each.node === server && each.peer === node,
      )
      const received = arrivals.filter((each) => each.time >= time && each.time <= time + patienceMs).length
      const queried =
        query === undefined
          ? `never queried its key (packets that it got from node ${node} in the next ${ms(patienceMs)}: ${received})`
          : `queried its key at ${ms(query.time)}`
      return brokenRule('dos-challenge/serve-honest-clients', {
        should: `At most ${allowed} of ${honest.length} honest requests should be unanswered or late`,
        but: `${missed.length} were`,
        note: `Node ${node} made the first at ${ms(time)}, and the server ${queried}.`,
        measured: { name: 'Honest requests unanswered or late', value: missed.length, limit: allowed },
        at: answer?.cause ?? query?.cause ?? event ?? 0,
      })
    },
  }
}

/** Without this check, the best strategy would be to ban every heavy user, or to make the bots stop themselves. */
export function staysBusy(share: number): Property<ServiceEvidence> {
  return {
    title: `${100 * share}% of the database's capacity goes to requests that are answered within ${ms(patienceMs)}`,
    check({ requests, workMs }) {
      const queried = requests.filter((request) => isMeasured(request) && request.query !== undefined)
      const useful = queried.filter(isAnsweredInTime).length
      const required = Math.ceil((share * (window.untilMs - window.fromMs)) / workMs)
      if (useful >= required) return undefined
      return brokenRule('dos-challenge/stay-busy', {
        should: `The database should stay busy with at least ${required} timely answers`,
        but: `clients and bots reported only ${useful}`,
        note: `The server looked up ${queried.length} keys that were requested between ${ms(window.fromMs)} and ${ms(window.untilMs)}.`,
        measured: { name: 'Timely answers', value: useful, limit: required },
        why: [],
        shows: ['line'],
      })
    },
  }
}
