/**
 * Finds the code that a student got from a starter or a hint. Ignoring those texts' k-grams isn't enough, because
 * pasting creates new ones at every seam, and students who paste in the same places share them.
 */
import { tokensOf } from '../../grading/lab/tokens.ts'
import type { Program } from './similarity.ts'
import { gramTokens, kGrams } from './winnowing.ts'

/** Shorter snippets also turn up in code that students write themselves. */
export const minSnippetTokens = 8
/** A k-gram that overlaps a hint counts only if this many of its tokens are the student's own. */
const minOwnTokens = 15
/** Independent code matches the hints here and there, so we don't report a smaller share. */
export const minReportedHintShare = 0.5

/** Code as a list of token kinds, without its names and values. */
export type Shape = readonly string[]

export const codeShape = (code: string): Shape => tokensOf(code).map(({ kind }) => kind)

/** Recognizes any k-gram of the code that it's given, and shorter snippets as a whole. */
export class KnownCode {
  readonly #runs = new Set<string>()
  /** The lengths of the runs that start with the same few tokens. */
  readonly #lengths = new Map<string, Set<number>>()

  constructor(shapes: readonly Shape[]) {
    for (const shape of shapes) this.add(shape)
  }

  add(shape: Shape): void {
    if (shape.length < minSnippetTokens) return
    const length = Math.min(shape.length, gramTokens)
    for (let start = 0; start + length <= shape.length; start++) {
      const prefix = runAt(shape, start, minSnippetTokens)
      this.#lengths.getOrInsert(prefix, new Set()).add(length)
      this.#runs.add(runAt(shape, start, length))
    }
  }

  /** Returns, for each token, whether it's part of a known run. */
  cover(shape: Shape): boolean[] {
    const covered = shape.map(() => false)
    for (const start of shape.keys()) {
      for (const length of this.#lengths.get(runAt(shape, start, minSnippetTokens)) ?? []) {
        if (this.#runs.has(runAt(shape, start, length))) covered.fill(true, start, start + length)
      }
    }
    return covered
  }
}

const runAt = (shape: Shape, start: number, length: number): string => shape.slice(start, start + length).join(' ')

export interface ProvidedCode {
  readonly starters: KnownCode
  readonly hints: KnownCode
}

export interface Provenance {
  /** The hashes of the k-grams that aren't the student's own work. */
  readonly ignored: ReadonlySet<number>
  /** The fraction of the tokens beyond the starter that match a hint, from 0 to 1. */
  readonly hintShare: number
}

type Origin = 'starter' | 'hint' | 'student'

export function findProvenance(files: Program['files'], provided: ProvidedCode): Provenance {
  const ignored = new Set<number>()
  const counts = { starter: 0, hint: 0, student: 0 }
  for (const { text } of files) {
    const origins = tokenOrigins(codeShape(text), provided)
    for (const origin of origins) counts[origin]++
    for (const [start, { hash }] of kGrams(text).entries()) {
      const gram = origins.slice(start, start + gramTokens)
      const own = gram.filter((origin) => origin === 'student').length
      if (own < (gram.includes('hint') ? minOwnTokens : 1)) ignored.add(hash)
    }
  }
  return { ignored, hintShare: counts.hint / Math.max(1, counts.hint + counts.student) }
}

function tokenOrigins(shape: Shape, { starters, hints }: ProvidedCode): Origin[] {
  const inHint = hints.cover(shape)
  return starters.cover(shape).map((inStarter, index) => {
    if (inStarter) return 'starter'
    return inHint[index] ? 'hint' : 'student'
  })
}
