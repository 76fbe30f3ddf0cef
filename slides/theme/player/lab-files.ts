import type { LabCode } from '../../../stage/lab-code.ts'
import { loadedLab, type LoadedLab } from '../../../recording/loaded-lab.ts'

/** Loads a lab's file anew at each call: nothing of an earlier run is left in it. */
export async function loadLab({ name, className, source, code = '', problem }: LabCode): Promise<LoadedLab> {
  if (source === undefined) throw new Error(`there is no ${name}: the lab's file must have this name`)
  if (problem !== undefined) throw new Error(`${name} does not compile\n${problem}`)
  try {
    const exports = (0, eval)(`(() => {'use strict';${code}\nreturn lab})()`) as Record<string, unknown>
    return loadedLab(exports, className, source)
  } catch (error) {
    throw new Error(`${name} throws when it is loaded: ${error instanceof Error ? error.message : String(error)}`)
  }
}
