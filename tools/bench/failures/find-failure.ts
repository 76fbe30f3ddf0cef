import {
  judgeTask,
  LocalSubject,
  mapEffectStacks,
  publicDraw,
  TaskRecorder,
  type CallReply,
  type Finding,
  type Reply,
  type SourceFiles,
  type Subject,
} from '@peerlab/engine/judging'
import { build } from 'esbuild'
import { contractOf } from '../../../cli/grading/lab/contract-of.ts'
import { formatFrames } from '../../../compiler/runtime/source-positions.ts'
import { compile } from '../../../ui/labs/code/compile.ts'
import { loadScript, type LoadedScript } from '../../../ui/player/load-script.ts'

/** Checks one task in this process. There's no sandbox or time limit, so only pass our own code. */
export async function findFailure(lab: string, taskId: string, sources: SourceFiles): Promise<Finding | undefined> {
  const { scripts, faults } = await compile(sources, build, import.meta.dirname)
  if (scripts === undefined) throw new SyntaxError(faults[0]!.message)
  const script = loadScript(scripts.code, scripts.map)
  const task = (await contractOf(lab)).tasks(publicDraw).find(({ id }) => id === taskId)!
  const recorder = new TaskRecorder(async () => createSubject(script), console.log)
  const verdict = await judgeTask(task, recorder.subject)
  if (verdict.status === 'passed') return undefined
  const { diagram } = await recorder.annotate(verdict.finding, sources)
  return { ...verdict.finding, diagram: diagram! }
}

function createSubject({ run, locator }: LoadedScript): Subject {
  const subject = new LocalSubject(run())
  const mapStack = (stack = ''): string => formatFrames(locator.findFrames(stack))
  const mapError = <R extends Reply | CallReply>(reply: R): R =>
    reply.ok ? reply : { ...reply, error: { ...reply.error, stack: mapStack(reply.error.stack) } }
  return {
    remove: (node) => subject.remove(node),
    inspect: (node) => subject.inspect(node),
    measure: (node) => subject.measure(node),
    create: (setup) => mapError(subject.create(setup)),
    call: (name, args) => mapError(subject.call(name, args)),
    deliver(node, event) {
      const reply = mapError(subject.deliver(node, event))
      return event.withStacks ? mapEffectStacks(reply, mapStack) : reply
    },
  }
}
