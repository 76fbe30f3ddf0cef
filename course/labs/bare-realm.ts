/** What a lab's code finds where it is judged: the language, and nothing of the machine. */

const instead: Readonly<Record<string, string>> = {
  Date: 'the time is host.now',
  Temporal: 'the time is host.now',
  performance: 'the time is host.now',
  setTimeout: 'use host.setTimer(name, delay) and onTimer(name)',
  setInterval: 'use host.setTimer(name, delay) again in onTimer(name)',
  setImmediate: 'use host.setTimer(name, 0) and onTimer(name)',
  queueMicrotask: 'a handler does all that it does before it returns',
  crypto: 'chance is host.random; sha256 is in @peerlab/engine/lab',
  fetch: 'messages go by host.send',
  Intl: 'what it says depends on the machine',
  WebAssembly: 'write it in TypeScript',
  SharedArrayBuffer: 'nodes share nothing but messages; a node alone takes an ArrayBuffer',
  Atomics:
    'a handler cannot wait, and shares no memory; to go on later use host.setTimer(name, delay) and onTimer(name)',
}

/**
 * When memory is collected depends on the machine, and so would marks. The language allows that it never is: what asks for it
 * works, and hears of nothing.
 */
const neverCollected = {
  WeakRef: class WeakRef {
    readonly #target: object

    constructor(target: object) {
      this.#target = target
    }

    deref(): object {
      return this.#target
    }
  },
  FinalizationRegistry: class FinalizationRegistry {
    readonly #tokens = new Set<unknown>()

    register(_target: object, _held: unknown, token?: unknown): void {
      if (token !== undefined) this.#tokens.add(token)
    }

    unregister(token: unknown): boolean {
      return this.#tokens.delete(token)
    }
  },
}

/**
 * Takes from this realm what a node has not, for good. Code that asks for it is told what there is instead.
 *
 * @param print gets each line that the code writes to the console
 */
export function leaveOnlyTheLanguage(print: (text: string) => void): void {
  for (const [name, way] of Object.entries(instead)) {
    Object.defineProperty(globalThis, name, {
      configurable: true,
      get: () => {
        throw new ReferenceError(`${name} is not there in a node: ${way}`)
      },
    })
  }
  for (const [name, value] of Object.entries(neverCollected)) {
    Object.defineProperty(globalThis, name, { configurable: true, writable: true, value })
  }
  Math.random = () => {
    throw new ReferenceError(
      'Math.random is not there in a node: chance is host.random, so that every run can be repeated',
    )
  }
  Object.defineProperty(globalThis, 'console', { configurable: true, writable: true, value: consoleOf(print) })
}

/** The console as far as it writes text. What measures time says that there is none. */
function consoleOf(print: (text: string) => void): object {
  const counts = new Map<string, number>()
  let indent = ''
  const write = (...values: readonly unknown[]): void => {
    print(`${indent}${values.map(inWords).join(' ').replaceAll('\n', `\n${indent}`)}`)
  }
  const group = (...title: readonly unknown[]): void => {
    if (title.length > 0) write(...title)
    indent += '  '
  }
  const noTime = (label: unknown = 'default'): void => write(`${inWords(label)}: a node has no clock but host.now`)
  const nothing = (): void => undefined
  return {
    ...Object.fromEntries(
      ['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir', 'dirxml'].map((name) => [name, write]),
    ),
    table: (rows: unknown) => {
      if (typeof rows !== 'object' || rows === null) return write(rows)
      for (const [name, row] of rows instanceof Map ? rows : Object.entries(rows)) write(`${inWords(name)}:`, row)
    },
    assert: (isTrue: unknown, ...values: readonly unknown[]) => {
      if (!isTrue) write('Assertion failed', ...values)
    },
    group,
    groupCollapsed: group,
    groupEnd: () => (indent = indent.slice(2)),
    count: (label: unknown = 'default') => {
      const name = inWords(label)
      counts.set(name, (counts.get(name) ?? 0) + 1)
      write(`${name}: ${counts.get(name)}`)
    },
    countReset: (label: unknown = 'default') => counts.delete(inWords(label)),
    time: nothing,
    timeLog: noTime,
    timeEnd: noTime,
    clear: nothing,
  }
}

function inWords(value: unknown): string {
  if (typeof value === 'string') return value
  if (value instanceof Error) return `${value.name}: ${value.message}`
  if (value instanceof Map) return `Map ${inWords([...value])}`
  if (value instanceof Set) return `Set ${inWords([...value])}`
  try {
    return JSON.stringify(value) ?? String(value)
  } catch {
    return String(value)
  }
}
