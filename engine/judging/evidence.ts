import type { Address } from '../core/address.ts'
import type { Message } from '../core/data.ts'
import { groupBy } from '../core/group-by.ts'
import type { Host } from '../core/host.ts'
import { ProtocolError } from '../core/protocol-error.ts'
import type { NodeLookup, SubstituteProtocol } from '../core/substitute.ts'
import type { Millis } from '../core/time.ts'
import { Trace, type TracedReport } from '../core/trace.ts'
import { hostWithSend } from '../layers/host-with-send.ts'
import { Run, type RunSpec } from '../scenarios/run.ts'
import { SubjectError, SubjectGone, substituteWith } from './subject/subject-protocol.ts'
import type { Subject, SubjectFailure } from './subject/subject.ts'

export interface SentPacket {
  readonly time: Millis
  readonly from: number
  readonly to: number
  /** If the code under test sent the packet to an address that no node has, that address. */
  readonly unassigned?: Address
  readonly message: Message
  /** The number of the event whose handler sent the packet. */
  readonly cause: number
}

/** The raw data recorded during a test run. */
export interface RunRecord {
  readonly spec: RunSpec
  readonly run: Run
  readonly trace: Trace
  readonly sent: readonly SentPacket[]
  /** Each case in which a handler mutated the message it received. */
  readonly changes: readonly { readonly event: number; readonly node: number; readonly difference: string }[]
  /** The nodes that ran the code under test. */
  readonly labNodes?: ReadonlySet<number>
  /** Identifies the addresses that the code under test saw. */
  readonly nodeOf?: NodeLookup | undefined
  /** The exception that ended the run, if the code threw one. */
  readonly failure: { readonly error: SubjectFailure; readonly event: number; readonly node: number } | undefined
}

/** The record of a test run, with packets and reports indexed by the event that caused them. */
export interface Evidence extends RunRecord {
  /** The names that messages use for the first few nodes, such as `Alice`, so that traces and diagrams can use them too. */
  readonly nodeNames?: readonly string[]
  /** Roles such as `seed`, for a lab whose messages mostly use numbers. Only the trace adds them to its nodes. */
  readonly nodeRoles?: readonly string[]
  /** The order of a diagram's columns. Nodes that aren't listed follow, by index. */
  readonly nodeOrder?: readonly number[]
  sentBy(event: number): readonly SentPacket[]
  reportedBy(event: number): readonly TracedReport[]
}

/**
 * Stops message storms. Correct solutions send less than half this many packets. We limit packets rather than time so
 * that grades don't depend on the machine.
 */
export const maxPackets = 6000

/** Stops infinite timer loops, which don't send any packets. */
export const maxEvents = 20_000

/** The limits at which a run is stopped. */
export interface RunLimits {
  readonly packets: number
  readonly events: number
  /** Called between batches of events. Returning true ends the run without counting as a failure. */
  endsEarly?(progress: { readonly now: Millis; readonly events: number }): boolean
}

export const defaultLimits: RunLimits = { packets: maxPackets, events: maxEvents }

/** Runs a spec with the class under test in place of the scenario's protocol, and records the run. */
export function gather(spec: RunSpec, subject: Subject, className: string, limits = defaultLimits): Evidence {
  const changes: { event: number; node: number; difference: string }[] = []
  const onChanged = (node: number, difference: string): void => {
    changes.push({ event: record.trace.length, node, difference })
  }
  const record = recordRun(spec, substituteWith(subject, { class: className, onChanged }))
  const failure = failureIn(() => runToEnd(record.run, limits))
  return evidenceOf({ ...record, changes, failure })
}

/** Creates a run and a record that fills in as the caller advances it. */
export function recordRun(spec: RunSpec, create: SubstituteProtocol): Omit<RunRecord, 'changes' | 'failure'> {
  const trace = new Trace()
  const sent: SentPacket[] = []
  // A scenario may send packets while it's being created.
  let run: Run | undefined = undefined
  const recordPacket = (time: Millis, from: number, to: number, message: Message, cause: number): void => {
    if (run?.faults?.isSendingCopy !== true) sent.push({ time, from, to, message, cause })
  }
  const packetRecorder = {
    onSend: (time: Millis, from: number, to: number, message: Message, _arrival: Millis, cause: number) =>
      recordPacket(time, from, to, message, cause),
    onDrop: (
      time: Millis,
      from: number,
      to: number,
      message: Message,
      _reason: string,
      cause: number,
      sequence: number,
    ) => {
      // A packet that's dropped in flight has already been recorded by `onSend`.
      if (sequence === 0) recordPacket(time, from, to, message, cause)
    },
  }
  const labNodes = new Set<number>()
  let nodeOf: NodeLookup | undefined
  const substitute: SubstituteProtocol = (host, setup) => {
    labNodes.add(setup.node)
    nodeOf = setup.nodeOf
    const send: Host['send'] = (address, message, options) => {
      const index = sent.length
      host.send(address, message, options)
      if (sent[index]?.to === -1) sent[index] = { ...sent[index], unassigned: address }
    }
    return create(hostWithSend(host, send), setup)
  }
  run = new Run(spec, { substitute, observe: () => [trace, packetRecorder] })
  return {
    spec,
    run,
    trace,
    sent,
    labNodes,
    get nodeOf() {
      return nodeOf
    },
  }
}

export function evidenceOf(record: RunRecord): Evidence {
  const sentBy = groupBy(record.sent, ({ cause }) => cause)
  const reportedBy = groupBy(record.trace.reports, ({ cause }) => cause)
  return {
    ...record,
    sentBy: (event) => sentBy.get(event) ?? [],
    reportedBy: (event) => reportedBy.get(event) ?? [],
  }
}

function runToEnd(run: Run, limits: RunLimits): void {
  const { session } = run
  // Use small batches, because a single event in a message storm can send many packets.
  while (run.finish({ maxEvents: 100, slice: 100 }) === 'events') {
    const { packets, events } = session.simulation
    if (packets.sent >= limits.packets || events >= limits.events || limits.endsEarly?.(session.simulation) === true)
      break
  }
}

/** Advances a run, and returns the exception that the code under test threw, if any. */
export function failureIn(advance: () => void): RunRecord['failure'] {
  try {
    advance()
    return undefined
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error
    const { cause, event, node } = error
    if (cause instanceof SubjectGone) throw cause
    const failure = cause instanceof SubjectError ? cause.failure : { name: 'Error', message: String(cause) }
    return { error: failure, event, node }
  }
}
