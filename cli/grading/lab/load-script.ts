import { readFileSync } from 'node:fs'
import { compileFunction, constants, createContext, Script } from 'node:vm'
import { SubjectError, type SubjectFactory } from '@peerlab/engine/judging'
import { bundleLinkedScript, withStepCounters } from '../../../compiler/labs/bundle.ts'
import { importerName } from '../../../compiler/labs/library-stubs.ts'
import type { importExport } from '../../../compiler/runtime/libraries.ts'
import type { LabExports } from '../../../compiler/runtime/module-copies.ts'
import { printable } from '../printable.ts'
import { graderPrograms } from '../programs/programs.ts'
import { hostCodecs } from '../sandbox/host-codecs.ts'
import { RemoteSubject } from '../sandbox/remote-subject.ts'
import { parseRequest } from '../sandbox/request-line.ts'
import type { begin } from '../sandbox/shared-realm.ts'

const scripts = new Map<string, Script>()

let hasWarned = false

// The sandbox ignores a promise that lab code rejects, so only one of this realm's own may end the process.
process.on('unhandledRejection', (reason, promise) => {
  if (promise instanceof Promise) {
    if (process.listenerCount('unhandledRejection') === 1) throw reason
  } else if (!hasWarned) {
    hasWarned = true
    console.error(printable(`Warning: An async function in the lab threw ${String(reason)}`))
    console.error('The run continued, as it does in the grader. To find the line, make the function synchronous.')
  }
})

/**
 * Runs a lab's TypeScript in this process, with the grader's built-ins, step limit, and copy of the module per node. It
 * lacks the sandbox's confinement and its limits on time and memory, so use it only for the user's own code.
 *
 * @param onPrint Receives console output, which ends with a newline.
 * @throws `LabProblem` if the code doesn't compile, and `SubjectError` or `SubjectGone` if its top level fails
 */
export async function loadScript(
  dir: string,
  file: string,
  onPrint: (text: string) => void = () => undefined,
): Promise<SubjectFactory> {
  const [linked, programs] = await Promise.all([bundleLinkedScript(dir, file), graderPrograms()])
  const { code, map } = withStepCounters(linked, file)
  const realm = createContext(constants.DONT_CONTEXTIFY, {
    codeGeneration: { strings: false, wasm: false },
    microtaskMode: 'afterEvaluate',
  })
  const startRun = (scriptAt(programs.sharedRealm).runInContext(realm) as typeof begin)(hostCodecs)
  const importer = scriptAt(programs.libraries).runInContext(realm) as typeof importExport
  const options = { parsingContext: realm, filename: 'lab.js' }
  const evaluate = compileFunction(`${code}\nreturn lab`, [importerName], options) as (
    importer: unknown,
  ) => LabExports | undefined
  const load = (): LabExports => evaluate(importer) ?? {}

  const createSubject = (together = false): RemoteSubject => {
    const handle = startRun(load, together)
    const callSandbox = (line: string): string => {
      const { operation, text } = parseRequest(line)
      return handle(operation, text)
    }
    return new RemoteSubject({ callSandbox, sourceMap: map, onPrint })
  }
  const loaded = createSubject().load()
  if (!loaded.ok) throw new SubjectError(loaded.error)
  return async (options) => createSubject(options?.together)
}

function scriptAt(path: string): Script {
  return scripts.getOrInsertComputed(path, () => new Script(readFileSync(path, 'utf8'), { filename: path }))
}
