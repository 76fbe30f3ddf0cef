import { deriveStream, exponential } from '@peerlab/engine'

/** All times in this file are in seconds. */
export const duration = 60
export const fileCount = 8
const meanSession = 20

export interface Replica {
  readonly lane: number
  readonly from: number
  readonly to: number
}

export interface FileLife {
  readonly replicas: readonly Replica[]
  readonly lostAt: number | undefined
}

/** Follows a file whose missing replicas are replaced at each of the `repairs`, as long as one is left to copy. */
export function lifeOf(file: number, copies: number, repairs: readonly number[]): FileLife {
  const place = (lane: number, from: number): Replica => ({ lane, from, to: nextDeparture(file, lane, from) })
  const current = Array.from({ length: copies }, (_, lane) => place(lane, 0))
  const replicas = [...current]
  for (const time of repairs) {
    const missing = current.filter(({ to }) => to < time)
    if (missing.length === copies) break
    for (const { lane } of missing) {
      current[lane] = place(lane, time)
      replicas.push(current[lane])
    }
  }
  const end = Math.max(...current.map(({ to }) => to))
  return { replicas, lostAt: end < duration ? end : undefined }
}

export function repairTimes(interval: number): number[] {
  return Array.from({ length: Math.ceil(duration / interval) - 1 }, (_, i) => (i + 1) * interval)
}

/** Sessions are memoryless, so each lane can have fixed departure times, which stay put when the repairs move. */
function nextDeparture(file: number, lane: number, after: number): number {
  const random = deriveStream(7, `file ${file} lane ${lane}`)
  let time = 0
  while (time <= after) time += exponential(random, meanSession)
  return Math.min(time, duration)
}
