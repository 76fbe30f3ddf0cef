/** Matches the titles of a platform's columns to labs. */
import type { Manifest } from '../../grading/lab/manifest.ts'
import { normalizeHeader } from './column-names.ts'
import { columnTitle, topicOf } from './named-columns.ts'

/** Finds the labs that a header mentions, by topic, by the start of the lab's title, or by number ("Lab 6a"). */
export function mentionedLabs(header: string, known: readonly Manifest[]): string[] {
  const title = toPhrase(columnTitle(header))
  const byTopic = known.filter((lab) => topicsOf(lab).some((topic) => title.includes(topic)))
  if (byTopic.length > 0) return byTopic.map(({ id }) => id)
  const [, number, letter] = / lab (\d+) (?:([a-z]) )?/.exec(title) ?? []
  const ids = known.map(({ id }) => id)
  return number === undefined ? [] : ids.filter((id) => new RegExp(`^0*${number}${letter ?? '[a-z]?'}-`).test(id))
}

/**
 * Finds the labs that a header names, which takes a title with only their own words and their assignment's. For
 * `03-gossip` in `week-3`, that's true of "Week 3" and "Lab 3: Gossip", but not of "Gossip quiz".
 *
 * @param labs the assignment's labs
 */
export function namedLabs(header: string, labs: readonly Manifest[], assignment: string | undefined): string[] {
  const title = toPhrase(columnTitle(header))
  const names = assignment === undefined ? [] : [toPhrase(assignment)]
  if (names.some((name) => title.includes(name)) && consistsOf(title, names)) return labs.map(({ id }) => id)
  // A number only counts within its phrase, or "Week 3" would name `03-gossip` in `week-6`.
  const phrases = labs.flatMap((lab) => {
    const [prefix = '', number = ''] = /^(\d+)[a-z]?/.exec(lab.id) ?? []
    const others = [lab.id, `lab ${prefix}`, `lab ${number}`, ...lab.title.split(' ')]
    return [...topicsOf(lab), ...others.map(toPhrase)]
  })
  return consistsOf(title, [...names, ...phrases]) ? mentionedLabs(header, labs) : []
}

/** Whether a header has the lab's topic or the assignment's name, rather than only a number. */
export function hasWordsOf(header: string, lab: Manifest, assignment?: string): boolean {
  const phrases = [...topicsOf(lab), ...(assignment === undefined ? [] : [toPhrase(assignment)])]
  return phrases.some((phrase) => toPhrase(columnTitle(header)).includes(phrase))
}

/** Whether a header could number the lab differently, as "Lab 4: Multiaddr" does for `06a-multiaddr`. */
export function hasOtherNumber(header: string, lab: Manifest): boolean {
  const numbers = withoutPhrases(toPhrase(columnTitle(header)), topicsOf(lab)).match(/\d+/g) ?? []
  return numbers.some((number) => Number(number) !== Number.parseInt(lab.id))
}

const neutralWords =
  'homework hw assignment exercise problem set task project week module unit part code submission p2p'

/** Whether a header only adds words that fit any lab, as "Homework 4: Gossip" does, and "Gossip quiz" doesn't. */
export function isNeutralTitle(header: string, labs: readonly Manifest[]): boolean {
  const words = [...neutralWords.split(' '), ...labs.flatMap(({ title }) => title.split(' '))].map(toPhrase)
  const rest = withoutPhrases(toPhrase(columnTitle(header)), [...labs.flatMap(topicsOf), ...words])
  return !/\p{L}{2}/u.test(rest)
}

function topicsOf({ id, title }: Manifest): string[] {
  return [topicOf(id), title.split(':', 1)[0]!].map(toPhrase)
}

function consistsOf(title: string, phrases: readonly string[]): boolean {
  return withoutPhrases(title, phrases).trim() === ''
}

function withoutPhrases(title: string, phrases: readonly string[]): string {
  const longestFirst = [...phrases, ' lab ', ' peerlab ', ' and '].sort((a, b) => b.length - a.length)
  return longestFirst.reduce((rest, phrase) => rest.replaceAll(phrase, ' '), title)
}

/** Turns `Labor 06a` into ` lab 6 a `. The outer spaces make a search for a phrase match only whole words. */
function toPhrase(text: string): string {
  const words = normalizeHeader(text).match(/\d+|[^\d ]+/g) ?? []
  return ` ${words.join(' ')} `.replace(/ 0+(?=\d)/g, ' ').replace(/ lab(?:or|oratory|o|oratorio)(?= )/g, ' lab')
}
