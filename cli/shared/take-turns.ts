export interface Turns {
  /** So many works are done at the same time. */
  readonly most: number
  /** How long a work may take, in ms. */
  readonly longest: number
  /** The same while others wait, in ms. */
  readonly least: number
}

/** @param begin called when its time begins */
export type Work<T> = (signal: AbortSignal, begin: () => void) => Promise<T>

/** How often it is looked whether somebody waits, in ms. */
const interval = 100

/** Gives works their turn. Those that take long are told to end, and sooner if others wait: so nobody waits for long. */
export function takeTurns({ most, longest, least }: Turns): <T>(work: Work<T>) => Promise<T> {
  const waiting: (() => void)[] = []
  let atWork = 0
  return async (work) => {
    if (atWork < most) atWork++
    else await new Promise<void>((resolve) => waiting.push(resolve))
    const control = new AbortController()
    let time = -Infinity
    const watch = setInterval(() => {
      time += interval
      if (time >= (waiting.length > 0 ? least : longest)) control.abort()
    }, interval)
    try {
      return await work(control.signal, () => (time = 0))
    } finally {
      clearInterval(watch)
      const next = waiting.shift()
      if (next === undefined) atWork--
      else next()
    }
  }
}
