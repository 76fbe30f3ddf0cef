import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'

/** A list of the project that names files of a folder: browsers cannot look into folders. */
interface List {
  readonly file: string
  readonly folder: string
  /** What a file has to contain to be in the list, with its name there. */
  readonly entry: RegExp
  /** Adds an entry. `before` is the one of the folder that stands before it. */
  readonly add: (text: string, entry: Entry, before: Entry | undefined) => string
}

interface Entry {
  /** In the folder: `gossip.ts`, `eclipse/index.ts`. */
  readonly path: string
  readonly name: string
}

const importOf = ({ path, name }: Entry): string => `import { ${name} } from './${path}'\n`

const lists: readonly List[] = [
  {
    file: 'engine/protocols/index.ts',
    folder: 'engine/protocols',
    entry: /^export class (\w+).* implements Protocol\b/m,
    add: (text, { path }) => `${text}export * from './${path}'\n`,
  },
  {
    file: 'engine/scenarios/registry.ts',
    folder: 'engine/scenarios',
    entry: /^export const (\w+) = defineScenario\(\{/m,
    add: (text, entry) => `${importOf(entry)}${text.replace('\n]\n', `\n  ${entry.name},\n]\n`)}`,
  },
  {
    file: 'slides/modules.ts',
    folder: 'slides',
    entry: /^export const (\w+): CourseModule = /m,
    add: (text, entry, before) =>
      after(after(text, before && importOf(before), importOf(entry)), `  ${before?.name},\n`, `  ${entry.name},\n`),
  },
  {
    file: 'slides/course.md',
    folder: 'slides',
    entry: /^export const (\w+): CourseModule = /m,
    add: (text, { path }, before) => after(text, before && slideOf(before.path), `\n${slideOf(path)}`),
  },
]

const deckOf = (path: string): string => path.replace('index.ts', 'slides.md')
const slideOf = (path: string): string => `---\nsrc: ./${deckOf(path)}\n---\n`

/** Adds the protocols, scenarios and decks to the project's lists that are not there yet. Returns the lists that have changed. */
export function listModules(root: string): readonly string[] {
  return lists
    .filter((list) => {
      const path = join(root, list.file)
      if (!existsSync(path)) return false // the grader of a platform has no slides
      const text = readFileSync(path, 'utf8')
      const folder = join(root, list.folder)
      const isListed = (place: string): boolean => text.includes(`./${place.replace('index.ts', '')}`)
      const entriesOf = (places: readonly string[]): readonly Entry[] =>
        places.flatMap((place) => entryIn(folder, place, list.entry) ?? [])
      const places = placesIn(folder)
      // This is done at each start, so only what is not listed is read.
      const missing = entriesOf(places.filter((place) => !isListed(place)))
      if (missing.length === 0) return false
      const all = entriesOf(places)
      const add = (changed: string, entry: Entry): string =>
        list.add(changed, entry, all[all.findIndex(({ path: place }) => place === entry.path) - 1])
      // Another process may read it now, or write the same.
      writeAtomically(path, missing.reduce(add, text))
      return true
    })
    .map(({ file }) => file)
}

/** The files of a folder, and the `index.ts` of the folders in it. */
function placesIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .map((each) => (each.isDirectory() ? `${each.name}/index.ts` : each.name))
    .filter((name) => name.endsWith('.ts'))
    .sort()
}

function entryIn(folder: string, path: string, entry: RegExp): Entry | undefined {
  const file = join(folder, path)
  const name = existsSync(file) ? entry.exec(readFileSync(file, 'utf8'))?.[1] : undefined
  return name === undefined ? undefined : { path, name }
}

/** A text with a piece behind another one; at its beginning where there is no other. */
function after(text: string, piece: string | undefined, added: string): string {
  const at = piece === undefined ? 0 : text.indexOf(piece) + piece.length
  return text.slice(0, at) + added + text.slice(at)
}
