interface WorkerScope {
  readonly importScripts?: (url: string) => void
}

// The sandbox deletes these globals before it runs any student code, which never gets a reference to them.
const importScript = (globalThis as WorkerScope).importScripts?.bind(globalThis)
const createUrl = URL.createObjectURL.bind(URL)
const revokeUrl = URL.revokeObjectURL.bind(URL)
const ScriptBlob = Blob

/** The global through which an imported script returns its value. */
const resultName = 'peerlabScript'

export interface Evaluated {
  readonly value: unknown
  /** What stack traces call the script. */
  readonly name: string
}

/**
 * Evaluates an expression without moving its lines. A worker imports it from a blob, because the sandbox forbids `eval`,
 * as the grader does, and because WebKit gives evaluated code no positions in a stack trace.
 */
export function evaluateScript(expression: string): Evaluated {
  if (importScript === undefined) return { value: (0, eval)(`(${expression})\n//# sourceURL=lab.js`), name: 'lab.js' }
  const url = createUrl(new ScriptBlob([`${resultName}=${expression}`], { type: 'text/javascript' }))
  importScript(url)
  revokeUrl(url)
  const value: unknown = Reflect.get(globalThis, resultName)
  Reflect.deleteProperty(globalThis, resultName)
  return { value, name: url }
}
