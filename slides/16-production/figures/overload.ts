/** A node that serves ten requests per second, and a client that gives up on each attempt after one second. */
import { complete, constantLatency, Simulation, type Host, type Protocol } from '@peerlab/engine'

export const capacity = 10
export const periodMs = 3000
export const periodCount = 7
const timeoutMs = 1000

export interface Policy {
  readonly retries: number
  readonly queueLimit: number
}

/** One period's retries and timely answers, per second. */
export interface Period {
  retries: number
  answered: number
}

/** @param rates the new requests per second in each period */
export function serve(rates: readonly number[], { retries, queueLimit }: Policy): Period[] {
  const periods = rates.map((): Period => ({ retries: 0, answered: 0 }))
  const count = (name: keyof Period, time: number): void => {
    const period = periods[Math.floor(time / periodMs)]
    if (period !== undefined) period[name] += 1000 / periodMs
  }

  function client(host: Host): Protocol {
    const sentAt = new Map<string, number>()
    return {
      onStart() {
        for (const [period, rate] of rates.entries())
          for (let i = 0; i < (rate * periodMs) / 1000; i++)
            host.setTimer(`${period}.${i}`, period * periodMs + (1000 * i) / rate, 0)
      },
      onTimer(id, attempt: number) {
        if (attempt > 0) count('retries', host.now)
        sentAt.set(id, host.now)
        host.send(host.neighbors[0]!, { type: id })
        if (attempt < retries) host.setTimer(`${id}+`, timeoutMs, attempt + 1)
      },
      onMessage(_from, { type: id }) {
        if (host.now - sentAt.get(id)! >= timeoutMs) return
        host.cancelTimer(`${id}+`)
        count('answered', host.now)
      },
    }
  }

  new Simulation({
    seed: 1,
    topology: complete(2),
    latency: constantLatency(20),
    inbox: (node) => ({ capacity: queueLimit, service: node === 0 ? 1000 / capacity : 0, policy: 'drop-newest' }),
    protocol: (host, node) => (node === 0 ? { onMessage: (from, message) => host.send(from, message) } : client(host)),
  }).run()
  return periods
}
