/**
 * The core API for writing protocols, scenarios, and experiments. The other entry points are
 * `@peerlab/engine/testing`, `/protocols`, `/measures`, `/scenarios`, and `/judging`.
 */

// Run a simulation, observe it, and rewind it.
export { Simulation } from './core/simulation.ts'
export type { PacketCounts, RunBounds, SimulationOptions, StopReason } from './core/simulation-options.ts'
export { ProtocolError } from './core/protocol-error.ts'
export type { Observer } from './core/observer.ts'
export { Trace, type TracedDrop, type TracedEvent, type TracedReport, type TraceOptions } from './core/trace.ts'
export { eventKinds, type EventKind } from './core/event-queue.ts'
export { Session, type Playable, type Recorded, type SessionOptions } from './core/session.ts'

// Write a protocol: it implements `Protocol`, and reaches the outside world only through its `Host`.
export {
  maxPort,
  type AttackerHost,
  type ConnectionHost,
  type Host,
  type Port,
  type Protocol,
  type ProtocolFactory,
  type SendOptions,
  type Storage,
} from './core/host.ts'
export {
  checkAddress,
  denseAddresses,
  maxAddress,
  unguessableAddresses,
  type Address,
  type AddressList,
  type AddressBook,
} from './core/address.ts'
export {
  copyData,
  firstDifference,
  NotPlainData,
  type InvalidData,
  type Command,
  type Data,
  type Message,
} from './core/data.ts'
export { maxMillis, type Millis } from './core/time.ts'
export { deriveStream, deriveWords, Stream, type Random } from './core/random.ts'
export { MemoryStorage } from './core/storage.ts'

// Building blocks for protocols.
export * from './layers/message-schema.ts'
export { isRequest, Requests, type ReplyMessage, type RequestMessage, type RequestsOptions } from './layers/requests.ts'
export * from './layers/request-queue.ts'
export {
  Connections,
  type CloseReason,
  type Connection,
  type ConnectionsOptions,
  type Direction,
} from './layers/connections.ts'
export { RepeatingTimer, type RepeatingTimerOptions, type Timing } from './layers/repeating-timer.ts'
export { Multiplexer, type MountOptions, type MultiplexerOptions } from './layers/multiplexer.ts'
export { samplePeers } from './layers/sample-peers.ts'
export { IdSet } from './layers/id-set.ts'
export * from './layers/view-changes.ts'
export { hostWithSend } from './layers/host-with-send.ts'
export type { AskedTable, Countermeasure, TableOptions, TableQuestion } from './layers/address-manager-api.ts'

// Model the network: topology, latency, bandwidth, NATs, and machines.
export {
  complete,
  grid,
  randomGraph,
  randomOut,
  randomRegular,
  ring,
  scaleFree,
  smallWorld,
  star,
} from './core/topologies.ts'
export { topologyFromEdges, type Topology } from './core/topology.ts'
export {
  constantLatency,
  exponentialLatency,
  logNormalLatency,
  uniformLatency,
  withLinkLatencies,
  type LatencyModel,
  type LinkLatency,
} from './core/latency.ts'
export {
  assignRegions,
  bitcoinRegions2019,
  meanRegionalLatency,
  regionalLatency,
  type RegionalLatencyOptions,
  type RegionTable,
} from './core/regions.ts'
export type { Bandwidth, ByteCounts } from './core/access-links.ts'
export type { ConnectionOptions } from './core/connections/congestion-window.ts'
export { datagramHeader, encodedSize } from './core/encoded-size.ts'
export type { Inbox } from './core/inboxes.ts'
export { Internet, type NatSite, type Site } from './core/internet.ts'
export { NatBox, type Endpoint, type NatBehavior, type NatMapping, type NatOptions } from './core/nat.ts'
export type { Departure, Route, Underlay } from './core/underlay.ts'
export type { Wire, WirePacket } from './core/wire.ts'
export { Machine } from './layers/machine.ts'
export type { MachineDrop, MachineHooks, MachineJob, MachineOptions, SentNotice } from './layers/machine-options.ts'
export { Air } from './layers/radio-collisions.ts'

// Inject faults. A `Rule` gives each packet a verdict: `pass`, `drop`, `delay`, `duplicate`, or `replace`.
export {
  corruption,
  cutLink,
  delay,
  drop,
  duplicate,
  duplication,
  extraDelay,
  loss,
  maxCopies,
  oneWayPartition,
  partition,
  pass,
  replace,
  type Packet,
  type Rule,
  type Verdict,
} from './core/rules.ts'
export {
  exponentialSpans,
  paretoSpans,
  replayChurn,
  startChurn,
  weibullSpans,
  type ChurnChange,
  type ChurnOptions,
  type Spans,
} from './core/churn.ts'

// Write a scenario: a simulation with parameters, actions, and metrics, which slides and the CLI can run.
export {
  defineScenario,
  type Action,
  type ActionInput,
  type Curve,
  type Measure,
  type MessageKind,
  type PeersOfNode,
  type Presentation,
  type Scenario,
  type ScenarioContext,
  type ScenarioDefinition,
  type State,
  type Tone,
  type WhatIf,
  type World,
} from './framework/define-scenario.ts'
export type { Context, LabProtocol, NetworkOptions, SimulateOptions } from './framework/simulate.ts'
export {
  allowed,
  checkParameters,
  formatParameter,
  parseParameter,
  UnknownParameter,
  type ChoiceParameter,
  type DataParameter,
  type NumberParameter,
  type Parameter,
  type Parameters,
  type SwitchParameter,
  type ValuesOf,
} from './framework/parameters.ts'
export { worldOf, type WorldParts } from './framework/world-of.ts'
export { nodeActions, nodeParameter, performNodeAction } from './framework/node-actions.ts'
export { linkActions } from './framework/link-actions.ts'
export { checkScenario, ScenarioProblem } from './framework/check-scenario.ts'
export type { NodeLookup, SubstituteProtocol, SubstituteSetup } from './core/substitute.ts'

// Run a scenario, and share the run as a link.
export { Run, type RunOfScenario, type RunOptions, type RunSpec } from './scenarios/run.ts'
export { ScenarioRun } from './framework/scenario-run.ts'
export { customTopology, customTopologyParameters, supportsCustomTopology } from './framework/custom-topology.ts'
export { drawingLimits, type Drawing, type DrawnNode } from './framework/drawing.ts'
export type { FaultHit, FaultLog } from './framework/planned-faults.ts'
export { addScenario, findScenario, scenarios, UnknownScenario } from './scenarios/registry.ts'
export { fromLink, isLink, readLink, toLink, type LinkNotes, type RunLink } from './scenarios/link.ts'
export { replayOf } from './scenarios/replay/index.ts'
export type { TracedRun } from './scenarios/replay/transfers.ts'

// Write an incident: a scenario that students diagnose from its telemetry.
export {
  addRedHerrings,
  answersOf,
  between,
  defineIncident,
  formatMitigation,
  isIncident,
  isMitigation,
  parseMitigation,
  machinePanels,
  nodeNamesOf,
  peerNames,
  telemetryOf,
  type AlertRule,
  type DiagnosisQuestion,
  type Hypothesis,
  type Incident,
  type IncidentAccount,
  type IncidentContext,
  type IncidentDefinition,
  type IncidentNetwork,
  type IncidentNode,
  type Mitigation,
  type MetricLabels,
  type Monitor,
  type PanelDefinition,
  type Postmortem,
  type Decoys,
  type RedHerringOptions,
  type ScriptedMessage,
} from './scenarios/incidents/index.ts'

// Cryptography and coding.
export { sha256 } from './crypto/hash.ts'
export { drawKeyPair, sign, verify, type KeyPair } from './crypto/signatures.ts'
export { signatureSchemes, type SignatureScheme, type SignatureSchemeName } from './crypto/signature-schemes.ts'
export {
  keyExchanges,
  type KeyExchangeResponse,
  type KeyExchangeInitiation,
  type KeyExchange,
  type KeyExchangeName,
} from './crypto/key-exchanges.ts'
export { ErasureCode, type ErasureCodeOptions, type IndexedPieces } from './crypto/erasure-code.ts'
export { base58ToBytes, bytesToBase58 } from './crypto/base58.ts'

// Math that gives the same bits in every JavaScript engine, which `Math.exp` and its relatives don't.
export { exp, gamma, ln, pow } from './core/deterministic-math.ts'
export { exponential, normal, pareto, poisson, weibull, weibullScale } from './core/distributions.ts'
export { normalQuantile } from './core/normal.ts'
export { CounterHash, threefryBlock } from './core/counter-hash.ts'

// Utilities. `describe` formats a value for an error message.
export { checkInteger, checkNumber, describe } from './core/validation.ts'
export { groupBy } from './core/group-by.ts'
export { engineVersion } from './core/version.ts'
