/**
 * Bans sources of nondeterminism in simulation code: wall clocks, unseeded randomness, the host environment, and math
 * functions whose results differ between JavaScript engines. Each message suggests an alternative.
 */
import type { DummyRuleMap } from 'oxlint'
import type { Syntax } from './rule.ts'

/** Restrictions for a set of files, as oxlint rules and AST selectors. */
export interface Bans {
  readonly rules: DummyRuleMap
  readonly syntax: readonly Syntax[]
}

const wallClock = 'Wall-clock time is nondeterministic.'
const synchronous = 'Handlers must be synchronous.'
const lastBit = 'The last bit of the result differs between JavaScript engines'

/** @param layer Lab code can use only the `host` API, so its lint messages suggest different alternatives. */
export function determinism(layer: 'engine' | 'lab'): Bans {
  const inEngine = layer === 'engine'
  const now = inEngine ? 'host.now (in the core: simulation.now)' : 'host.now'
  const random = inEngine ? 'host.random (in the core: deriveStream or CounterHash)' : 'host.random'
  const hash = inEngine ? "sha256 from '@noble/hashes/sha2.js' (in the core)" : "sha256 from '@peerlab/engine/lab'"
  const math = inEngine
    ? 'Use exp and ln from engine/core/deterministic-math.ts, or add the function there.'
    : 'Use integer arithmetic. For floor(log2(n)), use 31 - Math.clz32(n).'
  const continuationAdvice = 'store the pending state in a field and continue in onMessage or onTimer.'
  const timers = `${wallClock} Use host.setTimer(name, delay) and onTimer(name), or a RepeatingTimer for periodic work.`
  const environment = 'Reading the environment makes results differ between machines. Pass the value as an option.'
  const network = 'Simulated nodes cannot use the real network. Use host.send(to, message) and onMessage.'
  const storage = 'Use host.storage for state that must survive a crash.'
  const memory = 'Garbage collection is nondeterministic. Evict entries yourself, with a size limit or a timer.'
  const locale = 'The result depends on the system locale.'

  const rules: DummyRuleMap = {
    'no-restricted-globals': [
      'error',
      {
        globals: toRestrictedGlobals({
          Date: `${wallClock} Use ${now}, the simulated time in milliseconds.`,
          Temporal: `${wallClock} Use ${now}, the simulated time in milliseconds.`,
          performance: `${wallClock} Use ${now}, the simulated time in milliseconds.`,
          setTimeout: timers,
          setInterval: timers,
          setImmediate: timers,
          queueMicrotask: timers,
          requestAnimationFrame: timers,
          crypto: `Web Crypto cannot be seeded. For random values, use ${random}. For hashes, use ${hash}.`,
          fetch: network,
          XMLHttpRequest: network,
          WebSocket: network,
          EventSource: network,
          process: environment,
          navigator: environment,
          globalThis: environment,
          global: environment,
          window: environment,
          self: environment,
          localStorage: storage,
          sessionStorage: storage,
          indexedDB: storage,
          require: 'Use import, so that dependencies can be resolved statically.',
          Buffer: 'Buffer is available only in Node. Use Uint8Array, TextEncoder, and TextDecoder.',
          Promise: `${synchronous} Instead of a promise, ${continuationAdvice}`,
          Intl: `${locale} Format numbers with String(n), toFixed, and padStart.`,
          WeakRef: memory,
          FinalizationRegistry: memory,
        }),
      },
    ],
    'no-restricted-properties': [
      'error',
      { object: 'Math', property: 'random', message: `Math.random cannot be seeded. Use ${random}.` },
      ...inexact.map((property) => ({
        object: 'Math',
        property,
        message: `${lastBit}, which can reorder events. ${math}`,
      })),
      ...['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'].map((property) => ({
        property,
        message: `${locale} Format numbers with String(n), toFixed, and padStart.`,
      })),
      ...['toLocaleLowerCase', 'toLocaleUpperCase'].map((property) => ({
        property,
        message: `${locale} Use toLowerCase or toUpperCase.`,
      })),
      { property: 'localeCompare', message: `${locale} Compare with a < b, which orders strings by code unit.` },
    ],
  }
  return { rules, syntax: bannedSyntax(continuationAdvice) }
}

const noSleep = `${wallClock} Tests must not sleep or read the clock. Advance simulated time instead.`
const noUnseededRandom =
  'Test failures must be reproducible. Use deriveStream(seed, …), or fast-check, which prints its seed.'

/** For tests that run in simulated time. Tests that drive real processes or browsers are exempt. */
export const noWallClock: Bans = {
  rules: {
    'no-restricted-globals': [
      'error',
      {
        checkGlobalObject: true,
        globals: ['performance', 'setTimeout', 'setInterval', 'setImmediate'].map((name) => ({
          name,
          message: noSleep,
        })),
      },
    ],
    'no-restricted-properties': [
      'error',
      { object: 'Date', property: 'now', message: noSleep },
      { object: 'Math', property: 'random', message: noUnseededRandom },
    ],
  },
  // A date with an explicit value, such as new Date(0), is deterministic.
  syntax: [{ selector: "NewExpression[callee.name='Date'][arguments.length=0]", message: noSleep }],
}

/** `Math` functions whose precision ECMA-262 leaves to the implementation. IEEE 754 specifies `sqrt` exactly. */
const inexact = [
  'acos',
  'acosh',
  'asin',
  'asinh',
  'atan',
  'atan2',
  'atanh',
  'cbrt',
  'cos',
  'cosh',
  'exp',
  'expm1',
  'hypot',
  'log',
  'log10',
  'log1p',
  'log2',
  'pow',
  'sin',
  'sinh',
  'tan',
  'tanh',
]

function bannedSyntax(continuationAdvice: string): Syntax[] {
  const wait = `${synchronous} Instead of async and await, ${continuationAdvice}`
  const power = `${lastBit}, unless both operands are integer literals, as in 2 ** 32. Otherwise, multiply in a loop.`
  const digits = String.raw`/^\d[\d_]*n?$/`
  return [
    { selector: ':function[async=true]', message: wait },
    { selector: 'AwaitExpression', message: wait },
    { selector: 'ForOfStatement[await=true]', message: wait },
    {
      selector: 'ImportExpression',
      message: 'Dynamic imports are asynchronous. Use an import statement at the top of the file.',
    },
    {
      selector: `BinaryExpression[operator='**']:not([left.raw=${digits}][right.raw=${digits}])`,
      message: power,
    },
    { selector: "AssignmentExpression[operator='**=']", message: power },
  ]
}

function toRestrictedGlobals(messages: { readonly [name: string]: string }): { name: string; message: string }[] {
  return Object.entries(messages).map(([name, message]) => ({ name, message }))
}
