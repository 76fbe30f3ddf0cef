import { describe, expect, test } from 'vitest'
import { courseModules } from '../../slides/modules.ts'
import { readModules } from '../support/decks.ts'

const decks = await readModules()

/** Ignores case, emphasis, and the difference between a space, a non-breaking space, and a hyphen. */
const normalize = (text) =>
  text
    .replace(/&nbsp;|[\s-]+/g, ' ')
    .replace(/[*`]/g, '')
    .replaceAll('’', "'")
    .toLowerCase()

/** What the audience can read on a slide. Speaker notes, component names, and attribute names don't count. */
function visibleText({ content, questions, prediction }) {
  const prose = content.replace(/<[A-Za-z/](?:"[^"]*"|[^>])*>/g, (tag) =>
    [...tag.matchAll(/(?:label|title|caption)(?:=|: )["']([^"']*)/g)].map(([, text]) => ` ${text} `).join(''),
  )
  const quiz = questions.flatMap(({ question, options, because }) => [
    question,
    because,
    ...options.map(({ text }) => text),
  ])
  return [prose, ...quiz, prediction?.question ?? ''].join(' ')
}

describe.each(courseModules)('$id', ({ id, title, glossary }) => {
  const { slides } = decks.find((deck) => deck.id === id)

  test('every term in the glossary appears on a slide, not just in the notes', () => {
    const text = normalize(slides.map(visibleText).join(' '))
    const missing = glossary
      .map(({ term }) => term)
      .filter((term) => !new RegExp(`(?<!\\w)${RegExp.escape(normalize(term))}(?:e?s)?(?!\\w)`).test(text))
    expect(missing, `Put the term on a slide, or remove it from the glossary in slides/${id}`).toEqual([])
  })

  test("the cover slide shows the module's topic next to its opening question", () => {
    expect(normalize(slides[0].content)).toContain(normalize(title))
  })
})
