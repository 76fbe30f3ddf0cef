import { addScenario, ProtocolError, Run, Trace, type RunSpec } from '@peerlab/engine'
import { SubjectError } from '@peerlab/engine/judging'
import { explainPacket, explainRumor } from '@peerlab/engine/measures'
import { scenarioIn } from '../../../course/scenarios/scenario-in.ts'
import type { LoadedLab } from '../../../recording/loaded-lab.ts'
import type { Answer, LabCalls, PacketQuestion, Question, Request } from './messages.ts'
import { record, slice } from '../../../recording/record.ts'
import { buffersOf } from '../../../recording/recording.ts'
import type { Channel } from '../sandbox/inside.ts'

let tell: Channel<Request, Answer>['tell']

/** A run that questions are asked about. It is made for them, since a run that is only shown need not keep its causes. */
let asked: { readonly key: string; readonly run: Run; readonly trace: () => Trace } | undefined

/** Resolves when the scenarios that are not the kit's are known; runs wait for them. */
let scenarios: Promise<void> = Promise.resolve()
const ownScenarios = new Set<string>()
/** A run of theirs that never ends would fill the memory. */
const maxOwnEvents = 1_000_000

/** How this worker gets at a student's file. */
let loadLab: (lab: string) => Promise<LoadedLab>

/** Makes of this worker one that runs scenarios for a page, and answers its questions about them. */
export function serveRuns(channel: Channel<Request, Answer>, load: typeof loadLab): void {
  loadLab = load
  tell = channel.tell
  channel.listen((request) => void answer(request))
  tell({ kind: 'ready', id: 0 })
}

async function answer(request: Request): Promise<void> {
  if (request.kind === 'scenario') {
    // The page loads it as well, and says what is wrong with it.
    scenarios = scenarios.then(() => load(request.module)).catch(() => {})
    return
  }
  try {
    await scenarios
    if (request.kind === 'run') await play(request.id, request.spec)
    else if (request.kind === 'inspect') await inspect(request.id, request)
    else if (request.kind === 'why') await explain(request.id, request)
    else if (request.kind === 'call') await call(request.id, request)
    else await explainSent(request.id, request)
  } catch (error) {
    tell({ kind: 'refused', id: request.id, message: inPlainWords(error) })
  }
}

async function load(module: string): Promise<void> {
  const exports = (await import(/* @vite-ignore */ module)) as Record<string, unknown>
  const scenario = scenarioIn(exports)
  addScenario(scenario)
  ownScenarios.add(scenario.id)
  // Reading a trace takes a while, so it begins before the page asks for the run.
  if ('noted' in exports) new Run({ scenario: scenario.id, seed: 1 })
}

async function play(id: number, spec: RunSpec): Promise<void> {
  const lab = spec.lab === undefined ? undefined : await loadLab(spec.lab)
  // To load a file may take as long as the server needs: the code's own time begins now.
  tell({ kind: 'progress', id, events: 0, time: 0 })
  const maxEvents = ownScenarios.has(spec.scenario) ? maxOwnEvents : Infinity
  const recording = record(spec, { lab, maxEvents, onSlice: (run) => tellProgress(id, run) })
  tell({ kind: 'recording', id, recording }, buffersOf(recording))
}

async function inspect(id: number, { spec, node, time }: Question): Promise<void> {
  const { run } = await runTo(id, spec, time)
  tell({ kind: 'inspected', id, data: run.world.inspect(node) })
}

async function explain(id: number, { spec, node, rumor, time }: Question & { rumor: string }): Promise<void> {
  const { run, trace } = await runTo(id, spec, time)
  const explanation = explainRumor(trace(), run.session.simulation.topology, node, rumor)
  tell({ kind: 'explained', id, explanation })
}

async function explainSent(id: number, { spec, packet, time }: PacketQuestion): Promise<void> {
  const { trace } = await runTo(id, spec, time)
  tell({ kind: 'explained', id, explanation: explainPacket(trace(), packet) })
}

async function call(id: number, calls: LabCalls): Promise<void> {
  const { subject } = await loadLab(calls.lab)
  const replies = calls.arguments.map((argument) => subject.call(calls.function, [argument]))
  tell({ kind: 'called', id, replies })
}

async function runTo(id: number, spec: RunSpec, time: number): Promise<NonNullable<typeof asked>> {
  const key = JSON.stringify(spec)
  if (asked?.key !== key) {
    const lab = spec.lab === undefined ? undefined : await loadLab(spec.lab)
    let trace = new Trace()
    const observe = () => [(trace = new Trace())]
    asked = { key, run: new Run(spec, { substitute: lab?.substitute, observe }), trace: () => trace }
  }
  if (time < asked.run.session.simulation.now) asked.run.session.seek(0)
  const { run } = asked
  run.finish({ until: time, slice, onSlice: () => tellProgress(id, run) })
  return asked
}

function tellProgress(id: number, { session: { simulation } }: Run): void {
  tell({ kind: 'progress', id, events: simulation.events, time: simulation.now })
}

function inPlainWords(error: unknown): string {
  if (error instanceof ProtocolError && error.cause instanceof SubjectError) {
    const { failure, message } = error.cause
    // What is wrong is the file then, and no node. Otherwise the name of the boundary says nothing to its author.
    return failure.name === 'MissingExport'
      ? failure.message
      : error.message.replace(`SubjectError: ${message}`, message)
  }
  return error instanceof Error ? error.message : String(error)
}
