/** Refuses to read or write the clone's own progress and lab files, for tests that bypass their temporary workspace. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join, relative, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const root = join(import.meta.dirname, '..', '..')
/** The build cache depends only on Peerlab's sources, so tests share it. */
const savedState = /^\.peerlab\/(?!cache\b)/
/** A student's file, or a directory that contains one. */
const studentCode = /^labs(?:\/\d[^/]*(?:\/[^/]*\.ts)?)?$/

const refusals: Error[] = []

/** Throws if an access was refused since the last call, because the code under test may have hidden the error. */
export function assertNoUserStateAccess(): void {
  const [first] = refusals.splice(0)
  if (first !== undefined) throw first
}

const reads = ['readFileSync', 'cpSync', 'copyFileSync']
const writes = ['writeFileSync', 'appendFileSync', 'renameSync', 'rmSync']
for (const name of [...reads, ...writes]) {
  const original = fs[name]
  fs[name] = function guarded(target: unknown, ...rest: unknown[]) {
    const path = pathInClone(target)
    // Peerlab itself may read a lab file, to see whether it's still the starter.
    if (savedState.test(path) || (studentCode.test(path) && (writes.includes(name) || isCalledByTest(guarded)))) {
      const refusal = new Error(
        `The test called ${name}() on ${path}, which belongs to the user.\n` +
          'Use the copy under workspaceRoot or labsFolder instead.',
      )
      refusals.push(refusal)
      throw refusal
    }
    return original(target, ...rest)
  }
}
syncBuiltinESMExports()

/** Returns an empty string for a path that can't be the user's, which saves resolving most of them. */
function pathInClone(target: unknown): string {
  const path = target instanceof URL ? fileURLToPath(target) : String(target)
  return /labs|\.peerlab/.test(path) ? relative(root, resolve(path)).replaceAll('\\', '/') : ''
}

function isCalledByTest(callee: (...args: never[]) => unknown): boolean {
  const trace = { stack: '' }
  Error.captureStackTrace(trace, callee)
  // copyDirectory() and a test's mock of readFileSync() only pass on their caller's request.
  const [, caller = ''] = trace.stack.split('\n').filter((frame) => !/readFileSync|copyDirectory/.test(frame))
  // Node's frames have URLs, and Vite's have paths, with either separator on Windows.
  const tests = join(root, 'tests')
  return [pathToFileURL(tests).href, tests, tests.replaceAll('\\', '/')].some((dir) => caller.includes(dir))
}
