import type { DeckSlide } from '../../../course/decks/slide-ids.ts'
import { manifestFiles } from '../../grading/lab/lab-folders.ts'
import { readManifestsFor, readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { matchLabs, matchModules } from '../../grading/lab/match-names.ts'
import { closestNumbered } from '../../shared/suggest.ts'
import { quote, type YamlValue } from '../../shared/yaml-file.ts'
import { readDecks } from '../start/decks.ts'

export function moduleIds(course: readonly DeckSlide[]): readonly string[] {
  return [...new Set(course.map(({ module }) => module))].filter((id) => id !== '')
}

export function findModule(value: YamlValue, course: readonly DeckSlide[]): string {
  const ids = moduleIds(course)
  return findId('module', value, ids, (text) => {
    const decks = readDecks()
    const modules = ids.map((id) => decks.find((deck) => deck.id === id) ?? { id })
    return matchModules(modules, text, readPackagedManifests)
  })
}

export function findLab(value: YamlValue): Manifest {
  const id = findId('lab', value, [...manifestFiles().keys()], (text) => matchLabs(readPackagedManifests(), text))
  return readManifestsFor([id])[0]!
}

function findId(
  kind: string,
  value: YamlValue,
  ids: readonly string[],
  match: (text: string) => readonly { readonly id: string }[],
): string {
  const text = value.text()
  if (ids.includes(text)) return text
  const matches = match(text).map(({ id }) => id)
  if (matches.length === 1) return matches[0]!
  if (matches.length > 1)
    throw value.error(`${quote(text)} matches more than one ${kind}.`, `Choose one of these: ${matches.join(', ')}`)
  const suggestion = closestNumbered(text, ids)
  throw value.error(
    `Unknown ${kind} ${quote(value.text())}.${suggestion === undefined ? '' : ` Did you mean "${suggestion}"?`}`,
    `Available ${kind}s: ${ids.join(', ')}.`,
  )
}
