/** The `repeat` action, which every scenario supports. It lets a short link describe thousands of actions. */
import type { Data } from '../core/data.ts'
import { deriveStream, drawBytes } from '../core/random.ts'
import type { Recorded } from '../core/session.ts'
import { maxMillis, type Millis } from '../core/time.ts'
import { checkInteger, checkNumber, describe } from '../core/validation.ts'
import type { ActionInput } from './define-scenario.ts'

/**
 * An action in a loop, with an optional delay from the start of the iteration. Strings in its arguments can refer to
 * the loop counter:
 *
 * - `'$n'` becomes the counter, and `'r$n'` becomes a string such as `'r7'`.
 * - Integer arithmetic applies from left to right, so `'$n/2%3+1'` gives 1, 1, 2, 2, 3, 3, 1, and so on.
 * - `'$n:20'` becomes 20 pseudorandom bytes that depend only on the number.
 */
export type RepeatStep = readonly [action: string, values: ActionInput['with'], delay?: Millis]

/** The arguments of a `repeat` action. */
export type Repeat = {
  readonly times: number
  /** The time between iterations. */
  readonly every: Millis
  /** The counter's first value. Default: 0. */
  readonly n?: number
  /** The counter's increment, which may be negative. Default: 1. */
  readonly by?: number
  readonly steps: readonly RepeatStep[]
}

/** Links are untrusted, so a short link must not be able to expand into enough actions to exhaust memory. */
const maxActions = 100_000

/** The limit on the total JSON length of the generated actions. */
const maxLength = 20_000_000

/** Replaces each `repeat` with the actions that it generates, in time order. Throws a RangeError for an invalid one. */
export function expandRepeats(actions: readonly Recorded<ActionInput>[]): readonly Recorded<ActionInput>[] {
  let count = 0
  let length = 0
  const expanded = actions.flatMap((entry) => {
    if (entry.input.action !== 'repeat') return [entry]
    const { times, every, n, by, steps } = checkRepeat(entry.input.with)
    count += times * steps.length
    length += times * JSON.stringify(steps).length
    if (count > maxActions || length > maxLength)
      throw new RangeError(`repeat: times is ${times}, which exceeds ${maxActions} actions or 20 MB per run; lower it`)
    return Array.from({ length: times }, (_, i) => stepsAt(entry.time + i * every, n + i * by, steps)).flat()
  })
  return expanded.sort((a, b) => a.time - b.time)
}

/** Returns the actions of one iteration. */
export function stepsAt(time: Millis, n: number, steps: readonly RepeatStep[]): Recorded<ActionInput>[] {
  return steps.map(([action, values, delay = 0]) => ({
    time: Math.round((time + delay) * 1000) / 1000,
    input: { action, with: substitute(values, n) as ActionInput['with'] },
  }))
}

function checkRepeat({ times, every, n = 0, by = 1, steps }: ActionInput['with']): Required<Repeat> {
  if (!Array.isArray(steps) || steps.length === 0 || !steps.every(isStep))
    throw new RangeError(`repeat: steps is ${describe(steps)}; it must be a list of [action, {arguments}, delay]`)
  const counterRange = { min: -(2 ** 40), max: 2 ** 40 }
  return {
    times: checkInteger('repeat: times', times as number, { min: 1, max: maxActions }),
    every: checkNumber('repeat: every', every as number, { min: 0, max: maxMillis }),
    n: checkInteger('repeat: n', n as number, counterRange),
    by: checkInteger('repeat: by', by as number, counterRange),
    steps: steps as readonly RepeatStep[],
  }
}

function isStep(step: unknown): boolean {
  if (!Array.isArray(step)) return false
  const [action, values, delay = 0] = step as readonly unknown[]
  const hasArguments = typeof values === 'object' && values !== null && !Array.isArray(values)
  return typeof action === 'string' && hasArguments && typeof delay === 'number' && delay >= 0
}

const counter = /\$n((?:[-+*/%]\d+)*)/g
const wholeCounter = /^\$n((?:[-+*/%]\d+)*)(?::(\d\d?))?$/

function substitute(value: Data, n: number): Data {
  if (typeof value === 'string') {
    const [, operations, bytes] = wholeCounter.exec(value) ?? []
    if (operations === undefined) return value.replace(counter, (_, each: string) => String(evaluate(each, n)))
    const number = evaluate(operations, n)
    return bytes === undefined ? number : drawBytes(deriveStream(0, 'repeat', String(number)), Number(bytes))
  }
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
  if (Array.isArray(value)) return (value as readonly Data[]).map((item) => substitute(item, n))
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, substitute(item as Data, n)]))
}

function evaluate(operations: string, n: number): number {
  let result = n
  for (const [, operator, digits] of operations.matchAll(/(\D)(\d+)/g)) {
    const operand = Number(digits)
    if (operator === '+') result += operand
    else if (operator === '-') result -= operand
    else if (operator === '*') result *= operand
    else result = operator === '/' ? Math.floor(result / operand) : result % operand
  }
  if (!Number.isSafeInteger(result)) throw new RangeError(`repeat: $n${operations} isn't an integer when $n is ${n}`)
  return result
}
