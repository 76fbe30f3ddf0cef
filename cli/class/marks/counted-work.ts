import type { HandIn } from '../submissions/hand-in.ts'

/** What counts for a lab of all that a student has handed in. */
export interface CountedWork {
  readonly lab: string
  /** Undefined where there is nothing of the student's. */
  readonly handIn: HandIn | undefined
  /** There is something to judge, even if it breaks a limit. */
  readonly isWork: boolean
}

/**
 * The hand-in that counts for a lab: of the newest submission that has something for it, because many hand in one lab after
 * the other. An older one never takes the place of a newer one that only a person can make out.
 *
 * @param handIns of all labs, the newest first
 * @param anyway the instructor skips our questions, so readable work counts rather than a zero
 */
export function countedWork(lab: string, handIns: readonly HandIn[], anyway = false): CountedWork {
  const own = handIns.filter((handIn) => handIn.lab === lab)
  const found = own.filter(({ missing }) => missing === undefined || missing === 'unclear')
  const newest = found.find(({ missing }) => !anyway || missing === undefined) ?? found[0]
  if (newest === undefined) {
    return { lab, handIn: own.find(({ missing }) => missing === 'untouched') ?? own[0], isWork: false }
  }
  if (newest.missing === 'unclear') return { lab, handIn: newest, isWork: false }
  return { lab, handIn: found.find(({ trouble }) => trouble === undefined) ?? newest, isWork: true }
}
