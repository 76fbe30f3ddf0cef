import {
  Run,
  type Command,
  type EventKind,
  type Message,
  type Observer,
  type RunSpec,
  type SubstituteProtocol,
  type Topology,
  type World,
} from '@peerlab/engine'
import { scriptedNodes } from '@peerlab/engine/judging'
import { inWords } from '@peerlab/engine/measures'
import { float64, int32, uint8 } from './columns.ts'
import { InspectionLog, watchedNodes, overviewNode } from './inspections.ts'
import { layOut, layOutDrawing } from './layout.ts'
import { PeerLog } from './peer-lists.ts'
import { fates, type RecordingData } from './recording.ts'
import { SampleLog } from './samples.ts'

/**
 * The event log is the most expensive part of a recording, and users rarely read past this many entries, especially in
 * a large network.
 */
const maxLogEntries = (size: number): number => (size > 1000 ? 10_000 : 100_000)

/** Log texts and message types are truncated to this length, because lab code can make them arbitrarily long. */
const maxTextLength = 500

/** We omit the links beyond this count, because they'd render as a solid gray square. */
const maxLinks = 20_000

/** Dynamic links are only recorded for networks up to this size, because they aren't legible in larger ones. */
const maxNodesWithDynamicLinks = 1000

/** After this many state reads, we halve the frequency of full scans, so the view may lag by a few events. */
const stateReadBudget = 4_000_000

/** A packet that's dropped on departure is shown in flight for this long before it disappears. */
const lostPacketFlightMs = 25

/**
 * Executes a run and records everything that the player draws. We read node states, metrics, and view data only between
 * timestamps, when no event is in progress. That makes the result independent of which event caused a change and of any
 * other observers.
 */
export class Recorder implements Observer {
  readonly run: Run
  readonly #stateIds: readonly string[]
  readonly #messageTypes: string[] = []
  readonly #states: Uint8Array
  /** The peers that a test plays. The simulator treats them as crashed, but we draw them as idle. */
  readonly #scripted: ReadonlySet<number>
  #isOver = false
  /** False for a run that was cut off or threw an error. */
  #isComplete = false
  #time = 0
  /**
   * The nodes that had events in this step, possibly with repeats. A user action or scenario command can affect any
   * node.
   */
  readonly #touched: number[] = []
  #touchedAll = false
  /** The timestamps of user actions. */
  readonly #actionTimes: ReadonlySet<number>
  #stateReads = 0
  #stepsPerScan = 1
  #stepsSinceScan = 0
  #arrivedRow = -1
  /** Maps a packet's sequence number to its row index plus one, so that 0 means absent. */
  #rowBySequence = new Int32Array(1024)
  readonly #packets = {
    from: int32(),
    to: int32(),
    sent: float64(),
    arrival: float64(),
    cause: float64(),
    type: uint8(),
    fate: uint8(),
    mark: uint8(),
  }
  readonly #changes = { time: float64(), node: int32(), state: uint8() }
  readonly #samples: SampleLog
  readonly #log = { number: float64(), time: float64(), node: int32(), peer: int32() }
  readonly #logKinds: EventKind[] = []
  readonly #logTexts: string[] = []
  readonly #maxLogEntries: number
  #omittedLogEntries = 0
  readonly #inspections: InspectionLog
  readonly #peers: { readonly connected: PeerLog; readonly known: PeerLog } | undefined

  /**
   * @param substitute replaces the scenario's built-in protocol
   * @param watched the nodes whose `inspect` results to record, with {@link overviewNode} for the `overview`. Nodes
   * that don't exist are ignored. Defaults to the scenario's `watched`.
   */
  constructor(spec: RunSpec, substitute?: SubstituteProtocol, watched?: readonly number[]) {
    this.run = new Run(spec, { substitute, observe: () => [this] })
    const { scenario, world } = this.run
    const { size } = world.simulation
    this.#actionTimes = new Set(spec.actions?.map(({ time }) => time))
    this.#stateIds = scenario.states.map(({ id }) => id)
    this.#states = new Uint8Array(size)
    this.#scripted = scriptedNodes(spec)
    this.#maxLogEntries = maxLogEntries(size)
    this.#inspections = new InspectionLog(
      (watched ?? watchedNodes(scenario)).filter((node) => node < size),
      (node) => (node === overviewNode ? (world.overview?.() ?? null) : world.inspect(node)),
    )
    this.#inspections.snapshot(0)
    if (world.peers !== undefined && size <= maxNodesWithDynamicLinks) {
      this.#peers = { connected: new PeerLog(size), known: new PeerLog(size) }
    }
    this.#samples = new SampleLog(world, scenario.measures)
  }

  /**
   * Advances to the next timestamp that has events and records the changes. Returns false once the run has ended.
   * @param onSlice called after every `slice` events, to report progress when many events share a timestamp
   */
  step(slice = Infinity, onSlice?: () => void): boolean {
    const { run } = this
    const { nextTime } = run
    this.#isComplete = this.#isOver || nextTime === Infinity
    if (this.#isComplete) return false
    this.#touched.length = 0
    this.#touchedAll = this.#actionTimes.has(nextTime)
    this.#isOver = run.finish({ until: nextTime, slice, onSlice }) === 'over'
    // A run can turn out to be over before it dispatches the next event, and nothing may be recorded past its end.
    this.#time = this.#isOver ? Math.max(this.#time, run.session.simulation.lastEventTime) : nextTime
    this.#recordStates()
    this.#recordPeers()
    this.#inspections.onStep(this.#time)
    this.#samples.onStep(this.#time, this.#touchedAll)
    return true
  }

  beforeClockMoves(time: number): void {
    this.#samples.beforeClockMoves(time)
  }

  onEvent(
    number: number,
    time: number,
    kind: EventKind,
    node: number,
    peer: number,
    subject: unknown,
    _cause: number,
    sequence: number,
  ): void {
    if (kind === 'command' || kind === 'control') this.#touchedAll = true
    else this.#touched.push(node)
    this.#arrivedRow = kind === 'message' ? this.#recordArrival(sequence, time) : -1
    this.#recordLogEntry(number, time, kind, node, peer, subject)
  }

  onSend(
    time: number,
    from: number,
    to: number,
    message: Message,
    arrival: number,
    cause: number,
    sequence: number,
  ): void {
    if (sequence >= this.#rowBySequence.length) {
      const larger = new Int32Array(Math.max(2 * this.#rowBySequence.length, sequence + 1))
      larger.set(this.#rowBySequence)
      this.#rowBySequence = larger
    }
    this.#rowBySequence[sequence] = this.#recordPacket(time, from, to, message, arrival, cause, fates.delivered) + 1
  }

  onDrop(
    time: number,
    from: number,
    to: number,
    message: Message,
    _reason: string,
    cause: number,
    sequence: number,
  ): void {
    const row = this.#recordArrival(sequence, time)
    const fate = this.#scripted.has(to) ? fates.delivered : fates.lost
    if (row >= 0) {
      this.#packets.fate.set(row, fate)
    } else if (to >= 0) {
      this.#recordPacket(time, from, to, message, time + lostPacketFlightMs, cause, fate)
    }
  }

  onReport(_time: number, _node: number, event: string): void {
    const mark = this.run.scenario.presentation.marks.findIndex(({ report }) => report === event)
    if (mark < 0 || this.#arrivedRow < 0) return
    this.#packets.fate.set(this.#arrivedRow, fates.marked)
    this.#packets.mark.set(this.#arrivedRow, mark)
  }

  /**
   * Returns the recording so far.
   *
   * @param code the hash of the lab code that ran, if any
   * @param remark a note to show with the recording
   */
  finish(code?: string, remark?: string): RecordingData {
    this.#inspections.snapshot(this.#time)
    const { run } = this
    const history = run.world.history?.() ?? null
    const { formula } = run.world.curves(200)
    // Some metrics depend on the clock, which the terminal advances to the scenario's duration before it reads them.
    if (this.#isComplete) run.finish()
    this.#samples.sample(this.#time)
    const { simulation } = run.session
    // A canceled timer or a lost packet can cause a step after the last event, which the player never reaches.
    const latestSampleTime = this.#isComplete ? simulation.lastEventTime : Infinity
    const { topology } = simulation
    // With dynamic links, the topology only lists each node's initial contacts.
    const hasDynamicLinks = run.world.peers !== undefined
    const links = hasDynamicLinks ? new Int32Array(0) : linksOf(topology)
    const remarks: string[] = remark === undefined ? [] : [remark]
    const areLinksOmitted = hasDynamicLinks ? this.#peers === undefined : links.length === 0 && hasLinks(topology)
    if (areLinksOmitted) remarks.push('Links are hidden because there are too many to draw.')
    if (this.#omittedLogEntries > 0)
      remarks.push(`The log shows the first ${this.#maxLogEntries} events and omits ${this.#omittedLogEntries} more.`)
    return {
      size: simulation.size,
      end: simulation.lastEventTime,
      events: simulation.events,
      fingerprint: simulation.fingerprint,
      code,
      links,
      connected: this.#peers?.connected.take(),
      known: this.#peers?.known.take(),
      positions: run.drawing ? layOutDrawing(run.drawing) : layOut(topology, run.parameters['topology']),
      regions: regionsOf(run.world, simulation.size),
      messageTypes: this.#messageTypes,
      packets: withSortedArrivals(toArrays(this.#packets)),
      changes: toArrays(this.#changes),
      samples: this.#samples.take(latestSampleTime),
      log: { ...toArrays(this.#log), kind: this.#logKinds, text: this.#logTexts },
      inspections: this.#inspections.take(),
      history,
      formula,
      remarks,
    }
  }

  #recordStates(): void {
    const { length } = this.#states
    // Unless the world sets `hasOwnStates`, any event can change any node's state. In `hello`, for example, the arrival
    // of a reply changes the sender's state.
    const needsFullScan =
      this.#touchedAll || (this.run.world.hasOwnStates !== true && ++this.#stepsSinceScan >= this.#stepsPerScan)
    if (!needsFullScan) {
      for (const node of this.#touched) this.#recordState(node)
      return
    }
    for (let node = 0; node < length; node++) this.#recordState(node)
    this.#stepsSinceScan = 0
    this.#stateReads += length
    if (this.#stateReads < stateReadBudget) return
    this.#stateReads = 0
    this.#stepsPerScan *= 2
  }

  #recordState(node: number): void {
    const id = this.run.world.state(node)
    if (id === this.#stateIds[this.#states[node]!]) return
    const state = this.#stateIds.indexOf(id)
    if (state < 0 || this.#scripted.has(node)) return
    this.#states[node] = state
    this.#changes.time.push(this.#time)
    this.#changes.node.push(node)
    this.#changes.state.push(state)
  }

  /** Peer lists are local state, so only a node's own events can change its lists. */
  #recordPeers(): void {
    if (this.#peers === undefined) return
    for (const node of this.#touchedAll ? this.#states.keys() : this.#touched) {
      const { connected, known = [] } = this.run.world.peers!(node)
      this.#peers.connected.record(this.#time, node, connected)
      this.#peers.known.record(this.#time, node, known)
    }
  }

  #recordPacket(
    time: number,
    from: number,
    to: number,
    message: Message,
    arrival: number,
    cause: number,
    fate: number,
  ): number {
    const name = message.type.slice(0, maxTextLength)
    let type = this.#messageTypes.indexOf(name)
    if (type < 0) type = this.#messageTypes.length > 255 ? 255 : this.#messageTypes.push(name) - 1
    const packets = this.#packets
    packets.from.push(from)
    packets.to.push(to)
    packets.sent.push(time)
    packets.arrival.push(arrival)
    packets.cause.push(cause)
    packets.type.push(type)
    packets.fate.push(fate)
    packets.mark.push(0)
    return packets.from.length - 1
  }

  /**
   * Records that a packet arrived or was dropped. Returns the packet's row index, or -1 if the packet was never sent.
   */
  #recordArrival(sequence: number, time: number): number {
    const row = (this.#rowBySequence[sequence] ?? 0) - 1
    if (row >= 0) this.#packets.arrival.set(row, time)
    return row
  }

  #recordLogEntry(number: number, time: number, kind: EventKind, node: number, peer: number, subject: unknown): void {
    if (kind === 'start') return
    if (this.#logKinds.length >= this.#maxLogEntries) {
      this.#omittedLogEntries++
      return
    }
    this.#log.number.push(number)
    this.#log.time.push(time)
    this.#log.node.push(node)
    this.#log.peer.push(peer)
    this.#logKinds.push(kind)
    const isMessage = typeof subject === 'object' && subject !== null
    const text = isMessage ? inWords(subject as Message | Command) : ((subject as string | undefined) ?? kind)
    this.#logTexts.push(text.slice(0, maxTextLength))
  }
}

/** A scenario assigns regions to either all nodes or none, so checking node 0 is enough. */
function regionsOf(world: World, size: number): readonly string[] | undefined {
  const regionOf = (node: number): unknown => (world.inspect(node) as { readonly region?: unknown } | null)?.region
  if (typeof regionOf(0) !== 'string') return undefined
  return Array.from({ length: size }, (_, node) => String(regionOf(node)))
}

/** Lists each link once, regardless of direction. */
function linksOf(topology: Topology): Int32Array {
  const links: number[] = []
  for (let node = 0; node < topology.size; node++) {
    for (const peer of topology.neighbors(node)) {
      if (node < peer || !topology.neighbors(peer).includes(node)) links.push(node, peer)
      if (links.length > 2 * maxLinks) return new Int32Array(0)
    }
  }
  return Int32Array.from(links)
}

/** The topology has no links if the nodes discover each other at run time. */
function hasLinks(topology: Topology): boolean {
  for (let node = 0; node < topology.size; node++) if (topology.degree(node) > 0) return true
  return false
}

function withSortedArrivals<T extends { readonly arrival: Float64Array }>(
  packets: T,
): T & { readonly arrivals: Float64Array } {
  return { ...packets, arrivals: packets.arrival.slice().sort() }
}

type ColumnArrays<T> = { readonly [K in keyof T]: T[K] extends { take(): infer R } ? R : never }

function toArrays<T extends { readonly [name: string]: { take(): unknown } }>(columns: T): ColumnArrays<T> {
  return Object.fromEntries(Object.entries(columns).map(([name, column]) => [name, column.take()])) as ColumnArrays<T>
}
