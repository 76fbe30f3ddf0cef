import { fullId, slugOf, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { overrideKeys, readSlideEntry, type OverrideFields, type SlideEntry } from './slide-overrides.ts'
import { quote, type YamlValue } from '../../shared/yaml-file.ts'

export interface Selection {
  readonly only?: YamlValue | undefined
  readonly skip?: YamlValue | undefined
  readonly hasOptionalSlides: boolean
  /** The labs on the agenda. Slides about other labs are left out. */
  readonly labs: readonly string[]
  /** The full ids of the slides that a `plan` step leaves out. */
  readonly skippedIds?: readonly string[]
  /** Returns what `course-slides` sets for the slide with a full id. */
  readonly changesTo?: (id: string) => OverrideFields | undefined
}

export interface SelectedSlides {
  readonly slides: readonly DeckSlide[]
  /** The slides that `only` names by id or alias. */
  readonly named: readonly DeckSlide[]
  readonly namedByAlias: readonly DeckSlide[]
  readonly skipsCover: boolean
  /** The notes and other values that the plan sets for slides, in `only` or in `course-slides`. */
  readonly entries: ReadonlyMap<DeckSlide, OverrideFields>
}

const repeatFix = 'Remove one. To repeat a slide, add another step for its module.'

/**
 * Applies a module step's `only` and `skip`, and returns the slides in the order of `only`. A slide that it names by id
 * is shown even if its deck tags it as optional.
 */
export function selectSlides(
  deck: readonly DeckSlide[],
  selection: Selection,
  warn: (value: YamlValue, message: string) => void,
): SelectedSlides {
  const { only, skip, hasOptionalSlides, labs, skippedIds = [], changesTo } = selection
  const items = only?.list() ?? []
  const written = readEntries(items, deck)
  const available = deck.filter((slide) => !skippedIds.includes(fullId(slide)))
  const entries = new Map<DeckSlide, OverrideFields>()
  for (const slide of available) {
    const changes = changesTo?.(fullId(slide))
    if (written.has(slide) || changes !== undefined) entries.set(slide, { ...written.get(slide), ...changes })
  }
  const wanted = items.flatMap((item) => namesIn(item.isMapping ? readEntry(item).slide : item, deck))
  for (const name of new Set(wanted.filter((each, i) => wanted.indexOf(each) < i)))
    warn(only!, `This step names ${quote(name)} twice, but shows it once.\n${repeatFix}`)
  const skipped = namesIn(skip, deck)
  const namedByAlias = deck.filter(({ aliases }) => aliases.some((id) => wanted.includes(id)))
  const named = deck.filter((slide) => wanted.includes(slide.id) || namedByAlias.includes(slide))
  // A slide can share its name with its part. An entry means only the slide.
  const wantedParts = items.filter((item) => !item.isMapping).flatMap((item) => namesIn(item, deck))
  const isNamed = ({ id, part }: DeckSlide, names: readonly string[]): boolean =>
    names.includes(id) || names.includes(slugOf(part))
  const slides = available.filter((slide) => {
    if (!hasOptionalSlides && entries.get(slide)?.optional?.boolean() === true) return false
    if (named.includes(slide)) return !skipped.includes(slide.id) || namedByAlias.includes(slide)
    if (isNamed(slide, skipped) || (wanted.length > 0 && !isNamed(slide, wantedParts))) return false
    const { tags, lab } = slide.frontmatter
    if (tags === 'optional' && !hasOptionalSlides) return false
    return lab === undefined || [lab].flat().some((id) => labs.includes(id as string))
  })
  // Skipping a former slide mustn't take away the slide that absorbed it, which the plan used to show.
  for (const { id, aliases } of slides)
    for (const alias of aliases.filter((each) => skipped.includes(each)))
      warn(
        skip!,
        `The slide "${alias}" is now part of "${id}", which is still shown.\nSkip "${id}" instead, or remove "${alias}".`,
      )
  const position = (slide: DeckSlide): number =>
    named.includes(slide) ? wanted.findIndex((name) => hasId(slide, name)) : wanted.indexOf(slugOf(slide.part))
  slides.sort((first, second) => position(first) - position(second))
  const skipsCover = skipped.includes(deck[0]!.id) || !available.includes(deck[0]!)
  return { slides, named, namedByAlias, entries, skipsCover }
}

const hasId = ({ id, aliases }: DeckSlide, name: string): boolean => id === name || aliases.includes(name)

const readEntry = (item: YamlValue): SlideEntry => readSlideEntry(item, overrideKeys)

function readEntries(items: readonly YamlValue[], deck: readonly DeckSlide[]): ReadonlyMap<DeckSlide, SlideEntry> {
  const entries = new Map<DeckSlide, SlideEntry>()
  for (const entry of items.filter((item) => item.isMapping).map(readEntry)) {
    const written = quote(entry.slide.text())
    const names = namesIn(entry.slide, deck)
    const slide = deck.find((each) => names.every((name) => hasId(each, name)))
    if (slide === undefined)
      throw entry.slide.error(
        `${written} isn't the id of a single slide.`,
        `To list the ids, run: npx peerlab plan slides ${deck[0]!.module}`,
      )
    if (entries.has(slide)) throw entry.slide.error(`The slide ${written} has two entries.`, repeatFix)
    entries.set(slide, entry)
  }
  return entries
}

export function partsOf(deck: readonly DeckSlide[]): readonly string[] {
  return [...new Set(deck.map(({ part }) => part))].filter((part) => part !== '')
}

function namesIn(list: YamlValue | undefined, deck: readonly DeckSlide[]): readonly string[] {
  const { module } = deck[0]!
  const parts = partsOf(deck)
  const known = [...deck.flatMap(({ id, aliases }) => [id, ...aliases]), ...parts]
  return (list?.list() ?? []).flatMap((item) => {
    const text = item.text()
    // People leave out the brackets, as in "skip: ttl, Blocks".
    return (known.map(slugOf).includes(slugOf(text)) ? [text] : text.split(',')).map((name) => {
      const slug = slugOf(name.replace(`${module}/`, ''))
      if (known.map(slugOf).includes(slug)) return slug
      const hint = /^\d+$/.test(slug)
        ? ' Use an id instead of a number, because numbers change.'
        : didYouMean(name.trim(), known)
      throw item.error(
        `The module ${module} has no slide or part named ${quote(name.trim())}.${hint}`,
        `${parts.length === 0 ? '' : `Its parts are: ${parts.join(', ')}.\n`}To list its slide ids, run: npx peerlab plan slides ${module}`,
      )
    })
  })
}
