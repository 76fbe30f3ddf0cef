import { distance } from 'fastest-levenshtein'

/** Returns a suggestion to append to a sentence, such as ` Did you mean "gossip"?`, or '' if no candidate is close. */
export function didYouMean(word: string, candidates: Iterable<string>): string {
  const found = closest(word, candidates)
  // Suggesting what the user has just typed would only confuse them.
  return found === undefined || found === word ? '' : ` Did you mean "${found}"?`
}

/** Returns the closest candidate that's within a small edit distance of the word or that starts with it. */
export function closest(word: string, candidates: Iterable<string>): string | undefined {
  const lower = word.toLowerCase()
  let best: { readonly candidate: string; readonly edits: number } | undefined
  for (const candidate of candidates) {
    const other = candidate.toLowerCase()
    const isPrefix = lower.length >= 3 && other.startsWith(lower)
    const edits = isPrefix ? 1 : distance(lower, other)
    // A transposition has an edit distance of 2, so we allow that much even for short words.
    const maxEdits = Math.max(2, Math.floor(other.length / 3))
    if (edits <= maxEdits && edits < Math.max(lower.length, other.length) && edits < (best?.edits ?? Infinity)) {
      best = { candidate, edits }
    }
  }
  return best?.candidate
}

/** Stricter than {@link closest}, because two edits turn `dht` into `nat`, and `hint` into `init`. */
export function isTypo(word: string, name: string): boolean {
  const lettersOf = (text: string): string => text.split('').sort().join('')
  const maxEdits = lettersOf(word) === lettersOf(name) ? 2 : Math.min(2, Math.floor(name.length / 4))
  return distance(word, name) <= maxEdits
}

/** Returns the ID that a word is a typo of, with or without its number, so that `gosip` finds 03-gossip. */
export function closestNumbered(word: string, ids: readonly string[]): string | undefined {
  const lower = word.toLowerCase()
  return ids.find((id) => isTypo(lower, id) || isTypo(withoutNumber(lower), withoutNumber(id)))
}

export const withoutNumber = (id: string): string => id.replace(/^\d\w*-/, '')
