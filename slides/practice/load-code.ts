import * as tools from '@peerlab/engine/lab'
import { importProblem, labLibrary, resolveImport } from '../../course/labs/source-rules.ts'
import type { LabCode } from './messages.ts'

type Exports = Record<string, unknown>

/** Loads a lab's files anew at each call: nothing of an earlier run is left in them. Throws what they throw. */
export function loadCode({ scripts }: LabCode): Exports {
  const loaded = new Map<string, Exports>()
  const load = (name: string): Exports => {
    const known = loaded.get(name)
    if (known !== undefined) return known
    const exports: Exports = {}
    loaded.set(name, exports)
    // On the script's own first line, and with its name: a stack then names the lines that the student wrote.
    const run = (0, eval)(`(function (exports, require) {${scripts[name]}\n})\n//# sourceURL=${name}`) as (
      exports: Exports,
      require: (specifier: string) => object,
    ) => void
    run(exports, (specifier) => {
      const target = resolveImport({ importer: name, specifier, isDynamic: false }, (path) => path in scripts)
      if (target === undefined) throw new Error(`${name} ${importProblem(specifier)}`)
      return target === labLibrary ? tools : load(target)
    })
    return exports
  }
  return load(Object.keys(scripts)[0]!)
}

/** The frames of a stack that are in a lab's own files, in the form of V8, which contracts read. */
export function ownFrames(stack: string, { scripts }: LabCode): string {
  const frames = [...stack.matchAll(/(?:^|[\s(@/])([\w.-]+\.ts):(\d+):(\d+)/gm)]
  return frames
    .filter(([, file = '']) => file in scripts)
    .map(([, file, line, column]) => `    at ${file}:${line}:${column}`)
    .join('\n')
}
