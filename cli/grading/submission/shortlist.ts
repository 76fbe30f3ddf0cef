import { formatNames } from '../../shared/format-names.ts'
import type { Manifest } from '../lab/manifest.ts'
import { choiceFile, languageNames, mainFileOf } from '../languages/language.ts'
import type { Candidate } from './candidates.ts'
import type { CodeFile } from '../../../course/labs/submission/code-file.ts'
import { inPreferredOrder } from '../../../course/labs/submission/main-files.ts'

export interface Shortlist {
  /** Distinct programs, in the order that breaks a tie on the public tests. */
  readonly candidates: readonly Candidate[]
  /** Why the other candidates are out, without final periods. */
  readonly remarks: readonly string[]
}

/**
 * Drops duplicates, and the candidates that the student has ruled out with a newer attempt or with `language.txt`.
 *
 * @param prefersInPlace whether a candidate that's in place rules out those that aren't
 */
export function shortlist(
  all: readonly Candidate[],
  files: readonly CodeFile[],
  manifest: Manifest,
  prefersInPlace = false,
): Shortlist {
  const remarks = new Set<string>()
  const withoutRuledOut = (
    candidates: readonly Candidate[],
    reasonFor: (candidate: Candidate, other: Candidate) => string | undefined,
  ): Candidate[] =>
    candidates.filter((candidate) => {
      const [reason] = candidates.flatMap((other) => reasonFor(candidate, other) ?? [])
      if (reason !== undefined) remarks.add(`skipped ${candidate.main.path}, because ${reason}`)
      return reason === undefined
    })

  const inPlace = prefersInPlace ? all.filter(({ isInPlace }) => isInPlace) : []
  const own = inPlace.length > 0 ? inPlace : all
  const ownFiles = new Set(own.flatMap(({ used }) => used))
  const copies = new Set(all.flatMap(({ used }) => used.filter((file) => !ownFiles.has(file)).map(({ path }) => path)))
  if (copies.size > 0) remarks.add(`graded the lab's own files, and skipped ${formatNames([...copies])}`)

  const newest = withoutRuledOut(own, ({ main }, other) =>
    isEarlierAttempt(main, other.main) ? "there's a newer attempt" : undefined,
  )
  const choices = files.filter(({ name, entry }) => name === choiceFile && entry.kind === 'file')
  const choiceFor = ({ main }: Candidate): CodeFile | undefined =>
    choices.findLast(({ folder }) => main.folder.startsWith(folder))
  const selected = withoutRuledOut(newest, (candidate, other) => {
    const choice = choiceFor(candidate)
    if (choice === undefined || choice !== choiceFor(other) || candidate.language === other.language) return undefined
    const selectsOther = choice.textOrEmpty.trim().toLowerCase() === other.language
    return selectsOther ? `${choiceFile} selects ${languageNames[other.language]}` : undefined
  })
  const ordered = inPreferredOrder(selected, manifest.id, ({ language }) => mainFileOf(manifest, language))
  const candidates = ordered.filter((each) => ordered.find((other) => isSameProgram(each, other)) === each)
  return { candidates, remarks: [...remarks] }
}

function isSameProgram(a: Candidate, b: Candidate): boolean {
  const textsOf = ({ used }: Candidate): string[] => used.map(({ textOrEmpty }) => textOrEmpty).sort()
  const left = textsOf(a)
  const right = textsOf(b)
  return a.language === b.language && left.length === right.length && left.every((text, i) => text === right[i])
}

/** Platforms keep each attempt in a directory such as `Version 2` or `2026-11-30-00-10-00`. */
const attemptFolder = /^((?:.*?\/)??)((?:versi\p{L}+|attempt)[ _-]?\d+|\d{4}-\d\d-\d\d[\d :._TZ-]*)\//iu

/** File dates don't count here, because a draft or a reformatted starter can be newer than the finished work. */
function isEarlierAttempt(a: CodeFile, b: CodeFile): boolean {
  const left = attemptFolder.exec(a.folder)
  const right = attemptFolder.exec(b.folder)
  if (left === null || right === null) return false
  const seriesOf = ([, parent, attempt]: RegExpExecArray): string => parent! + attempt!.replace(/\d+/g, '0')
  return seriesOf(left) === seriesOf(right) && compareNaturally(left[2]!, right[2]!) < 0
}

function compareNaturally(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true })
}
