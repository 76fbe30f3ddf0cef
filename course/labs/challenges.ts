/** A challenge's task IDs, from the easiest to the hardest. */
export const medals = ['bronze', 'silver', 'gold'] as const

export type Medal = (typeof medals)[number]

/** Returns the best medal whose task passes along with all easier ones, or `none`. */
export function medalOf(passedTasks: readonly unknown[]): Medal | 'none' {
  const firstMissed = medals.findIndex((medal) => !passedTasks.includes(medal))
  return firstMissed === -1 ? 'gold' : (medals[firstMissed - 1] ?? 'none')
}

/** Returns 3 for gold, down to 0 for no medal. */
export function rankMedal(medal: Medal | 'none' | undefined): number {
  return medals.findIndex((each) => each === medal) + 1
}

/** Returns a phrase such as `silver medal` or `no medal`. */
export function describeMedal(medal: Medal | 'none'): string {
  return `${medal === 'none' ? 'no' : medal} medal`
}

/** Returns the ID that a lab's challenge must use. `peerlab module check` enforces this convention. */
export function challengeIdOf(lab: string): string {
  return `${lab}-challenge`
}

/**
 * Identifies a challenge by its ID, for code that doesn't load manifests. Other code should check the manifest's
 * `challengeOf`.
 */
export function isChallengeId(id: string): boolean {
  return id.endsWith(challengeIdOf(''))
}

/** Returns the lab that a challenge belongs to, or else the lab itself. */
export function mainLabOf(id: string): string {
  return isChallengeId(id) ? id.slice(0, -challengeIdOf('').length) : id
}

/** The ungraded warm-up lab that precedes the first module. */
export const warmUpLab = '00-hello'
