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
import { inWords } from '@peerlab/engine/measures'
import { float64, int32, uint8 } from './columns.ts'
import { InspectionLog, watchedNodes, whole } from './inspections.ts'
import { layOut } from './layout.ts'
import { PeerLog } from './peer-lists.ts'
import { fates, type RecordingData } from './recording.ts'

/** More log lines are not kept: nobody reads them, and they are the dearest part. Events of a large network least of all. */
const maxLog = (size: number): number => (size > 1000 ? 10_000 : 100_000)

/** Of a text in the log, or of a message's type, so many characters are kept: who wrote the file decides how long it is. */
const maxText = 500

/** More links than this are a grey square: they are left out. */
const maxLinks = 20_000

/** Links that arise are kept in networks of up to so many nodes: in larger ones nobody can see them. */
const maxLinked = 1000

/** A run that asks more often how a node fares looks at all nodes only now and then; its picture may be late by some events. */
const maxLooks = 4_000_000

/** A chart has this many samples at least, where there are so many events. Measures of a million nodes take long: fewer will do. */
const samplesWanted = (size: number): number => Math.min(600, Math.max(60, 20_000_000 / size))

/** A packet that is lost on the way is seen to leave, and to end after this long, in ms. */
const lostFlight = 25

/**
 * Makes a run in the worker and keeps what a player draws. What the nodes, measures and views show is read between two
 * moments of the run, when nothing is half done: so it matters neither whose event has changed it nor who else observes.
 */
export class Recorder implements Observer {
  readonly run: Run
  readonly #stateIds: readonly string[]
  readonly #messageTypes: string[] = []
  readonly #states: Uint8Array
  #isOver = false
  #time = 0
  /** Whose events this moment had, some of them more than once; where people or the scenario did something, it may be everybody's. */
  readonly #touched: number[] = []
  #touchedAll = false
  /** When people do something. */
  readonly #actions: ReadonlySet<number>
  #measures: ReturnType<World['measures']> = {}
  #looks = 0
  #lookEvery = 1
  #sinceLook = 0
  #sampleEvery = 1
  #sinceSample = 0
  #arrived = -1
  /** By a packet's sequence number: its place in the columns, plus one. */
  #places = new Int32Array(1024)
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
  readonly #sampleTimes = float64()
  readonly #sampleValues = new Map<string, ReturnType<typeof float64>>()
  readonly #log = { number: float64(), time: float64(), node: int32(), peer: int32() }
  readonly #logKinds: EventKind[] = []
  readonly #logTexts: string[] = []
  readonly #maxLog: number
  #logLeftOut = 0
  readonly #inspections: InspectionLog
  readonly #peers: { readonly connected: PeerLog; readonly known: PeerLog } | undefined

  /**
   * @param substitute runs in the place of the scenario's own protocol
   * @param watched the nodes whose `inspect` is kept over time, and {@link whole} for the `overview`; those that the run
   *   does not have are left out. Default: the scenario's `watched`.
   */
  constructor(spec: RunSpec, substitute?: SubstituteProtocol, watched?: readonly number[]) {
    this.run = new Run(spec, { substitute, observe: () => [this] })
    const { scenario, world } = this.run
    const { size } = world.simulation
    this.#actions = new Set(spec.actions?.map(({ time }) => time))
    this.#stateIds = scenario.states.map(({ id }) => id)
    this.#states = new Uint8Array(size)
    this.#maxLog = maxLog(size)
    this.#inspections = new InspectionLog(
      (watched ?? watchedNodes(scenario)).filter((node) => node < size),
      (node) => (node === whole ? (world.overview?.() ?? null) : world.inspect(node)),
    )
    this.#inspections.look(0)
    if (world.peers !== undefined && size <= maxLinked) {
      this.#peers = { connected: new PeerLog(size), known: new PeerLog(size) }
    }
    for (const { name } of scenario.measures) this.#sampleValues.set(name, float64())
  }

  /**
   * Goes on to the next moment in which something happens, and keeps what has become of the run; false at its end.
   *
   * @param onSlice called within a moment of many events, after each `slice` of them
   */
  step(slice = Infinity, onSlice?: () => void): boolean {
    const { run } = this
    const { nextTime } = run
    if (this.#isOver || nextTime === Infinity) return false
    this.#touched.length = 0
    this.#touchedAll = this.#actions.has(nextTime)
    this.#isOver = run.finish({ until: nextTime, slice, onSlice }) === 'over'
    this.#time = nextTime
    this.#lookAtStates()
    this.#lookAtPeers()
    this.#inspections.onMoment(nextTime)
    // A chart draws lines from sample to sample: up to what is done now, the measures stay what they were.
    if (this.#touchedAll && this.#sampleTimes.length > 0) this.#keepMeasures()
    else if (++this.#sinceSample < this.#sampleEvery) return true
    this.#sample()
    // As the run grows, samples get sparser; the curve keeps its shape.
    if (this.#sampleTimes.length >= samplesWanted(this.#states.length) * (1 + Math.log2(this.#sampleEvery)))
      this.#sampleEvery *= 2
    return true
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
    this.#arrived = kind === 'message' ? this.#land(sequence, time) : -1
    this.#keepLog(number, time, kind, node, peer, subject)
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
    if (sequence >= this.#places.length) {
      const larger = new Int32Array(Math.max(2 * this.#places.length, sequence + 1))
      larger.set(this.#places)
      this.#places = larger
    }
    this.#places[sequence] = this.#keepPacket(time, from, to, message, arrival, cause, fates.delivered) + 1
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
    const place = this.#land(sequence, time)
    if (place >= 0) {
      this.#packets.fate.set(place, fates.lost)
    } else if (to >= 0) {
      this.#keepPacket(time, from, to, message, time + lostFlight, cause, fates.lost)
    }
  }

  onReport(_time: number, _node: number, event: string): void {
    const mark = this.run.scenario.presentation.marks.findIndex(({ report }) => report === event)
    if (mark < 0 || this.#arrived < 0) return
    this.#packets.fate.set(this.#arrived, fates.marked)
    this.#packets.mark.set(this.#arrived, mark)
  }

  /**
   * The recording so far.
   *
   * @param code names the lab file that ran, if one did
   * @param remark what people must know of this recording
   */
  finish(code?: string, remark?: string): RecordingData {
    this.#sample()
    this.#inspections.look(this.#time)
    const { run } = this
    const { simulation } = run.session
    const { topology } = simulation
    // Where links arise, the topology says only who is known from the start.
    const areArising = run.world.peers !== undefined
    const links = areArising ? new Int32Array(0) : linksOf(topology)
    const remarks: string[] = remark === undefined ? [] : [remark]
    const areMissing = areArising ? this.#peers === undefined : links.length === 0 && hasLinks(topology)
    if (areMissing) remarks.push('links are not drawn: there are too many to see')
    if (this.#logLeftOut > 0)
      remarks.push(`the log holds the first ${this.#maxLog} events; ${this.#logLeftOut} more happened`)
    return {
      size: simulation.size,
      end: simulation.lastEventTime,
      events: simulation.events,
      fingerprint: simulation.fingerprint,
      code,
      links,
      connected: this.#peers?.connected.take(),
      known: this.#peers?.known.take(),
      positions: layOut(topology, run.parameters['topology']),
      regions: regionsOf(run.world, simulation.size),
      messageTypes: this.#messageTypes,
      packets: withArrivals(taken(this.#packets)),
      changes: taken(this.#changes),
      samples: {
        time: this.#sampleTimes.take(),
        values: Object.fromEntries([...this.#sampleValues].map(([name, column]) => [name, column.take()])),
      },
      log: { ...taken(this.#log), kind: this.#logKinds, text: this.#logTexts },
      inspections: this.#inspections.take(),
      history: run.world.history?.() ?? null,
      formula: run.world.curves(200).formula,
      remarks,
    }
  }

  #lookAtStates(): void {
    const { length } = this.#states
    // Any event can change the state of any node, unless the world says otherwise: a greeter's, that of who has answered.
    const isThorough =
      this.#touchedAll || (this.run.world.hasOwnStates !== true && ++this.#sinceLook >= this.#lookEvery)
    if (!isThorough) {
      for (const node of this.#touched) this.#noteState(node)
      return
    }
    for (let node = 0; node < length; node++) this.#noteState(node)
    this.#sinceLook = 0
    this.#looks += length
    if (this.#looks < maxLooks) return
    this.#looks = 0
    this.#lookEvery *= 2
  }

  #noteState(node: number): void {
    const id = this.run.world.state(node)
    if (id === this.#stateIds[this.#states[node]!]) return
    const state = this.#stateIds.indexOf(id)
    if (state < 0) return
    this.#states[node] = state
    this.#changes.time.push(this.#time)
    this.#changes.node.push(node)
    this.#changes.state.push(state)
  }

  /** Whom a node deals with stands in its own memory: no other node's event can change it. */
  #lookAtPeers(): void {
    if (this.#peers === undefined) return
    for (const node of this.#touchedAll ? this.#states.keys() : this.#touched) {
      const { connected, known = [] } = this.run.world.peers!(node)
      this.#peers.connected.note(this.#time, node, connected)
      this.#peers.known.note(this.#time, node, known)
    }
  }

  #sample(): void {
    this.#sinceSample = 0
    this.#measures = this.run.world.measures()
    this.#keepMeasures()
  }

  #keepMeasures(): void {
    this.#sampleTimes.push(this.#time)
    for (const [name, column] of this.#sampleValues) column.push(this.#measures[name] ?? NaN)
  }

  #keepPacket(
    time: number,
    from: number,
    to: number,
    message: Message,
    arrival: number,
    cause: number,
    fate: number,
  ): number {
    const name = message.type.slice(0, maxText)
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

  /** Ends the flight of the packet with this sequence number; its place in the columns, or -1 if it never left. */
  #land(sequence: number, time: number): number {
    const place = (this.#places[sequence] ?? 0) - 1
    if (place >= 0) this.#packets.arrival.set(place, time)
    return place
  }

  #keepLog(number: number, time: number, kind: EventKind, node: number, peer: number, subject: unknown): void {
    if (kind === 'start') return
    if (this.#logKinds.length >= this.#maxLog) {
      this.#logLeftOut++
      return
    }
    this.#log.number.push(number)
    this.#log.time.push(time)
    this.#log.node.push(node)
    this.#log.peer.push(peer)
    this.#logKinds.push(kind)
    const isMessage = typeof subject === 'object' && subject !== null
    const text = isMessage ? inWords(subject as Message | Command) : ((subject as string | undefined) ?? kind)
    this.#logTexts.push(text.slice(0, maxText))
  }
}

/** A scenario has regions for all nodes or for none: the first one tells. */
function regionsOf(world: World, size: number): readonly string[] | undefined {
  const regionOf = (node: number): unknown => (world.inspect(node) as { readonly region?: unknown } | null)?.region
  if (typeof regionOf(0) !== 'string') return undefined
  return Array.from({ length: size }, (_, node) => String(regionOf(node)))
}

/** Each link once, whichever way it goes. */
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

/** Where nodes find each other by themselves, the topology has none. */
function hasLinks(topology: Topology): boolean {
  for (let node = 0; node < topology.size; node++) if (topology.degree(node) > 0) return true
  return false
}

function withArrivals<T extends { readonly arrival: Float64Array }>(
  packets: T,
): T & { readonly arrivals: Float64Array } {
  return { ...packets, arrivals: packets.arrival.slice().sort() }
}

type Taken<T> = { readonly [K in keyof T]: T[K] extends { take(): infer R } ? R : never }

function taken<T extends { readonly [name: string]: { take(): unknown } }>(columns: T): Taken<T> {
  return Object.fromEntries(Object.entries(columns).map(([name, column]) => [name, column.take()])) as Taken<T>
}
