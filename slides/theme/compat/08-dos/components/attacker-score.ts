/** The demo's on-off attacker sends two messages per second, alternating four invalid ones with eight valid ones. */
const penalty = -20
const reward = 1
const invalidCount = 4
const validCount = 8

/**
 * Returns [seconds since the attack started, score] after each message. The score is multiplied by `decay` every
 * second.
 */
export function attackerScore(decay: number, seconds: number): readonly (readonly [time: number, score: number])[] {
  let score = 0
  return Array.from({ length: 2 * seconds }, (_, message) => {
    if (message > 0 && message % 2 === 0) score *= decay
    score += message % (invalidCount + validCount) < invalidCount ? penalty : reward
    return [message / 2, score] as const
  })
}

/** Like {@link attackerScore}, but starts at 0 and stops at `threshold`, since a graylisted peer's messages don't count. */
export function scoreUntil(threshold: number, decay: number, seconds: number): ReturnType<typeof attackerScore> {
  const scores = attackerScore(decay, seconds)
  const end = scores.findIndex(([, score]) => score <= threshold)
  return [[0, 0], ...(end < 0 ? scores : scores.slice(0, end + 1))]
}
