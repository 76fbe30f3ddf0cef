import { basename } from 'node:path'
import { compileFunction } from 'node:vm'
import {
  judgeTask,
  LocalSubject,
  publicDraw,
  TaskRecorder,
  type Finding,
  type SourceFiles,
} from '@peerlab/engine/judging'
import { contractOf } from '../../../cli/grading/lab/contract-of.ts'
import { compile } from '../../../ui/labs/code/compile.ts'
import { libraries } from '../../../ui/labs/code/libraries.ts'

type Exports = Record<string, unknown>

/** Checks one task as the practice site does. There's no sandbox or time limit, so only pass our own code. */
export async function findFailure(lab: string, taskId: string, sources: SourceFiles): Promise<Finding | undefined> {
  const { scripts, faults } = compile(sources)
  if (faults.length > 0) throw new SyntaxError(faults[0]!.message)
  const task = (await contractOf(lab)).tasks(publicDraw).find(({ id }) => id === taskId)!
  const recorder = new TaskRecorder(async () => new LocalSubject(evaluate(scripts)), console.log)
  const verdict = await judgeTask(task, recorder.subject)
  if (verdict.status === 'passed') return undefined
  const { diagram } = await recorder.annotate(verdict.finding, scripts)
  return { ...verdict.finding, diagram: diagram! }
}

function evaluate(scripts: SourceFiles): Exports {
  const loaded = new Map<string, Exports>()
  const require = (specifier: string): object =>
    libraries.get(specifier) ?? loaded.get(basename(specifier)) ?? load(basename(specifier))
  const load = (filename: string): Exports => {
    const exports = {}
    loaded.set(filename, exports)
    const run = compileFunction(scripts[filename]!, ['exports', 'require'], { filename })
    run.call(undefined, exports, require)
    return exports
  }
  return load(Object.keys(scripts)[0]!)
}
