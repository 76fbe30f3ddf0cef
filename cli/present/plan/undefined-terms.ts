/** Finds the glossary terms that a plan uses without the slide that introduces them. */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { ShownSlide } from '../../../course/decks/assemble-slides.ts'
import { slugOf, type DeckSlide } from '../../../course/decks/slide-ids.ts'
import { readText } from '../../../shared/read-text.ts'
import { readConstant } from './literals.ts'

export interface UndefinedTerm {
  readonly term: string
  /** The first slide of the plan that uses the term. */
  readonly usedOn: DeckSlide
  readonly introducedOn: DeckSlide
}

/**
 * A deck introduces a term of its glossary on the first core slide after its opening that mentions it. A plan can also
 * introduce the term itself, by putting it in bold on a slide or in its notes.
 */
export function findUndefinedTerms(
  course: readonly DeckSlide[],
  slides: readonly ShownSlide[],
): readonly UndefinedTerm[] {
  const modules = new Set(slides.map(({ source }) => source.module).filter((module) => module !== ''))
  const boldTexts = slides.map(boldText)
  return [...modules].flatMap((module) => {
    const deck = course.filter((slide) => slide.module === module)
    const texts = new Map(deck.filter(({ part }) => part !== 'Opening').map((slide) => [slide, visibleText(slide)]))
    return readTerms(deck[0]!).flatMap((term) => {
      const mention = new RegExp(`(?:^|-)${slugOf(term)}s?(?:-|$)`)
      const uses = deck.filter((slide) => mention.test(texts.get(slide) ?? ''))
      const introducedOn = uses.find(({ frontmatter }) => frontmatter['tags'] !== 'optional')
      const position = slides.findIndex(({ source }) => uses.some(({ index }) => index === source.index))
      const usedOn = slides[position]?.source
      if (usedOn === undefined || introducedOn === undefined || usedOn.index <= introducedOn.index) return []
      const isDefined = boldTexts.slice(0, position + 1).some((text) => mention.test(text))
      return isDefined ? [] : { term, usedOn, introducedOn }
    })
  })
}

function readTerms({ markdown }: DeckSlide): readonly string[] {
  const path = join(dirname(markdown!.path), 'glossary.ts')
  if (!existsSync(path)) return []
  try {
    const glossary = readConstant(readText(path), 'glossary') as readonly { readonly term?: unknown }[]
    return glossary.map(({ term }) => term).filter((term) => typeof term === 'string')
  } catch {
    return [] // The build reports syntax errors, and we can't read a computed glossary without running it.
  }
}

/** Returns a slide's prose and its demo's captions, as a slug. */
function visibleText({ markdown }: DeckSlide): string {
  const text = markdown!.text.replace(/<(script|style)\b[^]*?<\/\1>/g, ' ')
  const captions = text.match(/(?<=caption: ').*(?=')/g) ?? []
  return slugOf([text.replace(/<(?:"[^"]*"|[^">])*>/g, ' '), ...captions].join(' '))
}

/** Returns the bold text of a slide and of the plan's notes for it, as a slug. */
function boldText({ source, own, notesHtml }: ShownSlide): string {
  const text = [source.markdown?.text, notesHtml, own?.html, own?.htmlBelow, own?.notesHtml].join('\n')
  return slugOf(text.match(/\*\*.+?\*\*|<strong>[^]+?<\/strong>/g)?.join(' ') ?? '')
}
