import { readFileSync } from 'node:fs'
import { parse } from '@slidev/parser'

export interface PicturedSlide {
  /** Of the picture, without color scheme and extension. */
  readonly name: string
  /** The slide's number in its deck, from 1. */
  readonly slide: number
}

/** The slides of a deck that have `picture: <name>` in their frontmatter: titles and numbers change too often. */
export async function picturedSlides(deck: string): Promise<readonly PicturedSlide[]> {
  const { slides } = await parse(readFileSync(deck, 'utf8'), deck)
  return slides.flatMap(({ frontmatter }, index) =>
    typeof frontmatter['picture'] === 'string' ? [{ name: frontmatter['picture'], slide: index + 1 }] : [],
  )
}
