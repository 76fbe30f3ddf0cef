/** The syllabus rules of a class file. They're stored as JSON, so the field names must not change. */
export interface TermRules {
  /** Each student's budget of late days for the term. */
  readonly freeDays: number
  /** No assignment is in two of the sets. */
  readonly dropLowest: readonly DropRule[]
  /** Highest first, and the last one starts at 0. Empty if the class has no letter grades. */
  readonly letters: readonly LetterGrade[]
}

export interface DropRule {
  readonly count: number
  /** The names of the assignments in the set. */
  readonly of: readonly string[]
}

export interface LetterGrade {
  /** Always text, even if it looks like a number, as `1.0` does. */
  readonly letter: string
  /** The lowest grade that earns the letter, from 0 to 100 with at most two decimal places. */
  readonly from: number
}

export const maxFreeDays = 99

export const noRules: TermRules = { freeDays: 0, dropLowest: [], letters: [] }

/** @param grade rounded as it's shown, so that the letter never disagrees with it */
export function letterFor(grade: number | null, { letters }: Pick<TermRules, 'letters'>): string | null {
  if (grade === null || letters.length === 0) return null
  // A grade that was entered on the platform can be negative.
  return (letters.find(({ from }) => grade >= from) ?? letters.at(-1)!).letter
}

export function describeLetters(letters: readonly LetterGrade[]): string {
  return letters.map(({ letter, from }) => `${letter} from ${from}%`).join(', ')
}

/** Returns a line for each rule, for the instructor. */
export function describeRules({ freeDays, dropLowest, letters }: TermRules): string[] {
  const drops = dropLowest.map(({ count, of }) => {
    const limit = count < of.length ? '' : ', but one always counts'
    return `Drops: ${count} of ${of.join(', ')}${limit}`
  })
  return [
    ...drops,
    ...(freeDays === 0 ? [] : [`Late days: ${freeDays} for each student, spent where they raise the grade the most`]),
    ...(letters.length === 0 ? [] : [`Letters: ${describeLetters(letters)}`]),
  ]
}
