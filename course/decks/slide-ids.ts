export type Frontmatter = { readonly [name: string]: unknown }

/** A slide of course.md, or of a deck that course.md includes. */
export interface SourceSlide {
  readonly title?: string | undefined
  readonly frontmatter: Frontmatter
  /** The slide's file, its text, and its notes. Only the CLI has it. */
  readonly markdown?: { readonly path: string; readonly text: string; readonly notes?: string } | undefined
}

export interface DeckSlide extends SourceSlide {
  /** The slide's position in course.md, counting the included decks. */
  readonly index: number
  /** Empty for the slides of course.md itself. */
  readonly module: string
  /** Unique within the module. */
  readonly id: string
  /** The ids of former slides that this one replaces. */
  readonly aliases: readonly string[]
  /** The one-based position within the module. */
  readonly number: number
  readonly part: string
}

/** Assigns each slide its module, part, and id. A slide without an `id` in its front matter is named after its title. */
export function identifySlides(slides: readonly SourceSlide[]): readonly DeckSlide[] {
  let module = ''
  let part = ''
  let number = 0
  const uniqueId = uniqueIds()
  return slides.map(({ title, frontmatter, markdown }, index) => {
    const { module: newModule, part: newPart, id: declaredId, template } = frontmatter
    if (typeof newModule === 'string' && newModule !== module) {
      module = newModule
      part = ''
      number = 0
    }
    if (template !== undefined) {
      module = ''
      part = ''
    }
    if (typeof newPart === 'string') part = newPart
    const name = slugOf(typeof declaredId === 'string' ? declaredId : (title ?? '')) || 'slide'
    const id = uniqueId(`${module}/${name}`).slice(module.length + 1)
    const aliases = idList(frontmatter['aliases']).map(slugOf)
    return { title, frontmatter, markdown, index, module, id, aliases, number: ++number, part }
  })
}

/** Returns an id that's unique in the course, such as `03-gossip/fanout`. */
export const fullId = ({ module, id }: Pick<DeckSlide, 'module' | 'id'>): string => `${module || 'course'}/${id}`

/** Finds a slide by its id or an alias. A reference that doesn't start with a module is relative to `module`. */
export function findSlide(course: readonly DeckSlide[], reference: string, module: string): DeckSlide | undefined {
  const wanted = reference.includes('/') ? reference : fullId({ module, id: reference })
  return course.find((slide) => fullId(slide) === wanted) ?? course.find((slide) => fullAliases(slide).includes(wanted))
}

export const fullAliases = ({ module, aliases }: DeckSlide): string[] => aliases.map((id) => fullId({ module, id }))

/** Reads a front matter value that holds one id or a list of them. */
export const idList = (value: unknown): string[] => [value ?? []].flat().map(String)

/** Lowercases text and joins its words with hyphens. Letters and digits of any script are kept. */
export function slugOf(text: string): string {
  const words = text.normalize().toLowerCase()
  return words.match(/[\p{L}\p{M}\p{N}]+/gu)?.join('-') ?? ''
}

/**
 * Returns a function that appends `-2`, `-3`, and so on to an id that it has seen before.
 *
 * @param reserved the ids that it must not make up
 */
export function uniqueIds(reserved: readonly string[] = []): (id: string) => string {
  const taken = new Set<string>()
  return (id) => {
    let unique = id
    for (let count = 2; taken.has(unique) || (unique !== id && reserved.includes(unique)); count++)
      unique = `${id}-${count}`
    taken.add(unique)
    return unique
  }
}
