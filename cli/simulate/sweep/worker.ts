/** Makes runs, one after the other, in a thread of its own: told their numbers, it answers with the lines for the file. */
import { addScenario, ProtocolError, Run } from '@peerlab/engine'
import { parentPort, workerData } from 'node:worker_threads'
import { scenarioIn } from '../../../course/scenarios/scenario-in.ts'
import { formatNumber } from '../../shared/format.ts'
import { resultOf } from '../run/outcome.ts'
import { Plan, type SweepSpec } from './plan.ts'
import { failedLine, finishedLine } from './record.ts'

/** What a worker says of a run. */
export type WorkerAnswer =
  | { readonly run: number; readonly line: string; readonly error: string | undefined }
  /** This machine could not: another one, or a later try, may. */
  | { readonly run: number; readonly lost: string }

/** What a worker is given. */
export interface WorkerData {
  readonly spec: SweepSpec
  /** Grows with each event of a run of somebody's own scenario: a loop there may not end. */
  readonly beats: Int32Array
}

const { spec, beats } = workerData as WorkerData
const observers = spec.own === undefined ? [] : [{ onEvent: () => void beats[0]!++ }]
if (spec.own !== undefined) addScenario(scenarioIn((await import(spec.own.module)) as Record<string, unknown>))
const plan = new Plan(spec)

parentPort!.on('message', (run: number) => parentPort!.postMessage(answer(run)))

function answer(number: number): WorkerAnswer {
  const spec = plan.run(number)
  try {
    const run = new Run(spec, { observe: () => observers })
    const { maxEvents } = plan.spec
    if (run.finish({ maxEvents }) !== 'events') {
      return { run: number, line: finishedLine(resultOf(run), plan.version), error: undefined }
    }
    return failed(number, `it has not ended after ${formatNumber(maxEvents)} events`)
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    if (isLackOfMemory(error)) return { run: number, lost: message }
    return failed(number, message)
  }
}

function failed(number: number, error: string): WorkerAnswer {
  const { scenario, seed, parameters } = plan.run(number)
  const all = { ...plan.defaults, ...parameters }
  return { run: number, line: failedLine({ scenario, seed, parameters: all }, error, plan.version), error }
}

/** Such an error says something of the machine and nothing of the run. */
function isLackOfMemory(error: unknown): boolean {
  const cause = error instanceof ProtocolError ? error.cause : error
  return cause instanceof RangeError && cause.message.includes('allocation failed')
}
