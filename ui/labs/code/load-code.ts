import { loopListenerName } from '../../../compiler/labs/loop-listener.ts'
import { importProblem, resolveImport } from '../../../compiler/labs/source-rules.ts'
import { registryName } from '../../../compiler/labs/trace-closures.ts'
import type { SourceLocator, Tracer } from '../../../recording/debugger/tracer.ts'
import { labOfSubject, loadedLab, type LoadedLab } from '../../../recording/loaded-lab.ts'
import { captureLog } from '../../../recording/debugger/replay.ts'
import { loadLab } from '../../player/lab-files.ts'
import { evaluateScript, withFileNames } from './evaluate-script.ts'
import { libraries } from './libraries.ts'
import type { LoopWatch } from './loop-watch.ts'
import type { LabCode, RunnableCode } from './messages.ts'

// The build minifies the library's class names, which the debugger shows.
for (const [name, value] of [...libraries.values()].flatMap((library) => Object.entries(library)))
  if (typeof value === 'function') Reflect.defineProperty(value, 'name', { value: name })

type Exports = Record<string, unknown>

/**
 * Evaluates a lab's files from scratch, so that no state survives from an earlier run. Errors propagate to the caller.
 */
export function loadCode({ scripts }: LabCode, tracer?: Tracer, loops?: LoopWatch): Exports {
  const mainFile = Object.keys(scripts)[0]!
  const loaded = new Map<string, Exports>()
  const load = (name: string): Exports => {
    const cached = loaded.get(name)
    if (cached !== undefined) return cached
    const exports: Exports = {}
    loaded.set(name, exports)
    // Keeping the wrapper on the script's first line makes stack traces match the student's file.
    const run = evaluateScript(
      name,
      `function (${registryName}, ${loopListenerName}, exports, require) {${scripts[name]}\n}`,
    ) as (
      registry: unknown,
      onLoop: (line: number, iterations: number) => void,
      exports: Exports,
      require: (specifier: string) => object,
    ) => void
    const onLoop = (line: number, iterations: number): void => loops?.onLoop({ file: name, line }, iterations)
    run(tracer?.closures, onLoop, exports, (specifier) => {
      const target = resolveImport({ importer: name, specifier, isDynamic: false, mainFile }, (path) => path in scripts)
      if (target === undefined)
        throw new Error(`${name} ${importProblem({ importer: name, specifier, isDynamic: false })}`)
      return libraries.get(target) ?? load(target)
    })
    return exports
  }
  return load(mainFile)
}

/** Loads the code for a run or, given a tracer, loads the debugger's copy. */
export function loadForPlayer(code: RunnableCode, tracer?: Tracer): LoadedLab | Promise<LoadedLab> {
  if (!('scripts' in code)) return loadLab(code, { onPrint: (text) => text.split('\n').forEach(captureLog) }, tracer)
  if (tracer === undefined) return loadedLab(loadCode(code), code.class, code.source)
  const copy = { ...code, scripts: code.debugScripts ?? code.scripts }
  return labOfSubject(tracer.attach(loadCode(copy, tracer), locatorFor(copy)), code.class, code.source)
}

/** Compiling preserves line numbers, so a line in a script is the same line in the student's file. */
function locatorFor(code: LabCode): SourceLocator {
  return {
    findFunction(text) {
      const found = Object.entries(code.scripts).find(([, script]) => script.includes(text))
      if (found === undefined) return undefined
      const [file, script] = found
      const line = script.slice(0, script.indexOf(text)).split('\n').length
      return { file, line, lastLine: line + text.split('\n').length - 1 }
    },
    findTopFrame(stack) {
      const [, file, line] = /at (.+?):(\d+)/.exec(extractStudentFrames(stack, code)) ?? []
      return file === undefined ? undefined : { file, line: Number(line) }
    },
  }
}

/** Keeps only the stack frames in the student's files, and converts them to the V8 format that the checks parse. */
export function extractStudentFrames(stack: string, { scripts }: LabCode): string {
  const frames = [...withFileNames(stack).matchAll(/(?:^|[\s(@/])([\w.-]+\.ts):(\d+):(\d+)/gm)]
  return frames
    .filter(([, file = '']) => file in scripts)
    .map(([, file, line, column]) => `    at ${file}:${line}:${column}`)
    .join('\n')
}
