import { groupBy, type Message } from '@peerlab/engine'
import { brokenRule, bytesOf, show, stalledAt, type Evidence, type Property } from '@peerlab/engine/judging'
import { divergedStores } from '@peerlab/engine/scenarios'

type Report = Evidence['trace']['reports'][number]

export interface RepairEvidence extends Evidence {
  /** One item for each write that a replica missed during the partition. */
  readonly repairs: readonly {
    readonly node: number
    readonly key: string
    /** The replica's first report of the new value. */
    readonly report: Report | undefined
  }[]
  /** The first `learned` report that matches neither a missed write nor the replica's current value. */
  readonly wrongReport: Report | undefined
}

/** A value is 16 random hex digits, so it can't be compressed below this size. */
const valueBytes = 8

const entryIn = ({ detail }: Report): { key?: unknown; value?: unknown } => (detail ?? {}) as object

export function repairEvidence(evidence: Evidence): RepairEvidence {
  const { spec, run, trace } = evidence
  const { stores, missing } = divergedStores(
    spec.seed,
    Number(run.parameters['keys']),
    Number(run.parameters['writes']),
  )
  const held = stores.map((entries) => new Map<unknown, unknown>(entries.map(({ key, value }) => [key, value])))
  const repairs = missing.flatMap((entries, node) =>
    entries.map(({ key, value }) => ({ node, key, value, report: undefined as Report | undefined })),
  )
  let wrongReport: Report | undefined
  for (const report of trace.reports.filter(({ event }) => event === 'learned')) {
    const { key, value } = entryIn(report)
    if (value !== undefined && held[report.node]!.get(key) === value) continue
    const repair = repairs.find((each) => each.node === report.node && each.key === key && each.value === value)
    if (repair === undefined) {
      wrongReport ??= report
    } else {
      repair.report = report
      held[report.node]!.set(key, value)
    }
  }
  return { ...evidence, repairs, wrongReport }
}

export const learnsOnlyNewest: Property<RepairEvidence> = {
  title: 'a replica never adopts an outdated or invented value',
  check({ wrongReport }) {
    if (wrongReport === undefined) return undefined

    return brokenRule('partitions-challenge/wrong-value', {
      should: `Node ${wrongReport.node} should learn only a key's newest value`,
      but: 'its report matches neither its latest entry nor a write that it missed',
      note: `It reported ${show(wrongReport.detail)}. The format is { key, value }.`,
      report: wrongReport,
      at: wrongReport.cause,
      shows: ['line'],
    })
  },
}

/** A replica that learns more data than it has received must have bypassed the network. */
export const learnsOnlyWhatArrived: Property<RepairEvidence> = {
  title: 'a replica learns only values that reached it through the network',
  check({ trace, repairs }) {
    const repairsByEvent = groupBy(repairs, ({ report }) => report?.cause)
    const unusedBytes = [0, 0]
    for (const { number, kind, node, subject } of trace.events()) {
      if (kind === 'message') unusedBytes[node]! += bytesOf([{ message: subject as Message }])
      const learned = repairsByEvent.get(number)?.length ?? 0
      if (learned === 0) continue
      unusedBytes[node]! -= learned * valueBytes
      if (unusedBytes[node]! >= 0) continue
      return brokenRule('partitions-challenge/bypasses-network', {
        should: `Node ${node} should get each value through messages`,
        but: `it learned ${-unusedBytes[node]!} more bytes than it had received`,
        cause: 'Do the nodes share a variable?',
        report: 'learned',
        at: number,
        shows: ['line'],
      })
    }
    return undefined
  },
}

export const converges: Property<RepairEvidence> = {
  title: 'both replicas learn every write that they missed',
  check(evidence) {
    const { repairs } = evidence
    const missed = repairs.filter(({ report }) => report === undefined)
    if (missed[0] === undefined) return undefined
    const { node, key } = missed[0]
    return brokenRule('partitions-challenge/converge', {
      should: `Node ${node} should report the newest value of key "${key}" as learned`,
      but: 'it never did',
      ...stalledAt(evidence, node, { from: 1 - node }),
      note: `${missed.length} of ${repairs.length} writes were unreported at the end of the run.`,
    })
  },
}
