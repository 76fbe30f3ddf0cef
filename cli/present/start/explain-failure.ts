import { stripVTControlCharacters } from 'node:util'
import { CouldNotRun, incompleteInstallation } from '../../shared/failure.ts'
import { systemFailureIn } from '../../shared/system-failure.ts'

/**
 * Why a program of Slidev or Vite did not work, from what it has said.
 *
 * @param what a sentence for the case that the system is not to blame
 */
export function explainFailure(lines: readonly string[], what: string): CouldNotRun {
  const said = lines.map((line) => stripVTControlCharacters(line).trim()).filter((line) => line !== '')
  const system = systemFailureIn(said.join('\n'))
  if (system !== undefined) return new CouldNotRun(system.message, system.wayOut)
  const [, missing] = /\bERR_MODULE_NOT_FOUND\]: (.+)/.exec(said.join('\n')) ?? []
  if (missing !== undefined) return incompleteInstallation(missing)
  // Where in its code something happened helps nobody who presents.
  const reasons = said.filter((line) => !/^at |build failed/i.test(line))
  const found = reasons.find((line) => /error|cannot|could not|failed/i.test(line)) ?? reasons.at(-1)
  return new CouldNotRun(what, found === undefined ? undefined : `Slidev says: ${found}`)
}
