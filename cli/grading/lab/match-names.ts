/** Decides which labs or modules a name means. Each function returns one match, or else all the candidates. */
import { existsSync } from 'node:fs'
import { extname, resolve } from 'node:path'
import { withoutOptional, type Manifest } from '../../../course/labs/manifest.ts'
import { describeModule } from '../../../course/modules/find-modules.ts'
import { formerLabNumbers, formerModuleNames } from '../../migrations/former-names.ts'
import { courseContents } from '../../shared/course-contents.ts'
import { withoutNumber } from '../../shared/suggest.ts'

export interface Module {
  readonly id: string
  /** The deck, which has the module's title. */
  readonly path?: string | undefined
}

interface Naming<Item> {
  readonly own: (item: Item) => readonly string[]
  /** Names of which a word or two is enough. */
  readonly topics: (item: Item) => readonly string[]
  /** Breaks a tie. */
  readonly prefer?: (items: readonly Item[]) => readonly Item[]
}

/** Accepts `6c`, `Wire`, `wir`, `libp2p`, and `labs/06c-wire/README.md`, but not a task such as `full-node/eclipse`. */
export function matchLabs(labs: readonly Manifest[], text: string): readonly Manifest[] {
  if (isTask(labs, text)) return []
  let modules: readonly Module[] | undefined
  const ids = labs.flatMap(({ id, module }) => [id, module])
  return match(labs, nameInPath(text, ids), {
    own: ({ id, title, files }) => [withoutNumber(id), title].concat(files, formerLabNumbers[id] ?? []),
    topics: ({ module, graded }) => {
      // A module's name stands for its graded labs, rather than for a warm-up.
      if (!module || (!graded && labs.some((lab) => lab.module === module && lab.graded))) return []
      modules ??= readModules()
      return moduleNames(modules.find(({ id }) => id === module) ?? { id: module })
    },
    prefer: preferMainLabs,
  })
}

/** Accepts the same kinds of names as {@link matchLabs}, and then the full name, number, or path of one of the labs. */
export function matchModules<Item extends Module>(
  modules: readonly Item[],
  text: string,
  readLabs: () => readonly Manifest[],
): readonly Item[] {
  const ids = modules.map(({ id }) => id)
  const found = match(modules, nameInPath(text, ids), { own: moduleNames, topics: moduleNames })
  if (found.length > 0) return found
  const labs = matchLabs(readLabs(), text).filter(({ id }) =>
    [id, withoutNumber(id), numberOf(id)].some((name) => isSame(name, nameInPath(text, [id]))),
  )
  return modules.filter(({ id }) => labs.some(({ module }) => module === id))
}

/** Adding a challenge or an optional lab must not make an abbreviation ambiguous, such as `goss` for 03-gossip. */
export function preferMainLabs(labs: readonly Manifest[]): readonly Manifest[] {
  const parents = labs.filter(({ challengeOf }) => !labs.some(({ id }) => id === challengeOf))
  const required = withoutOptional(parents)
  return required.length === 1 ? required : parents
}

export const readModules = (): Module[] => courseContents().modules.map(({ id, deck }) => ({ id, path: deck }))

export function titleOf({ id, path }: Module): string {
  return path === undefined ? id : describeModule({ id, deck: path, chapter: undefined }).title
}

export const isNumber = (name: string): boolean => /^\d+[a-z]?$/i.test(name)

function match<Item extends { readonly id: string }>(
  items: readonly Item[],
  name: string,
  { own, topics, prefer = (all) => all }: Naming<Item>,
): readonly Item[] {
  if (normalize(name) === '') return []
  const lower = name.toLowerCase()
  // A number is never part of another number, or `3` would mean 13-agreement in a class without 03-gossip.
  const partial = prefer(items.filter(({ id }) => (isNumber(name) ? withoutNumber(id) : id).includes(lower)))

  const hasExactId = ({ id }: Item): boolean => id.toLowerCase() === lower
  const hasExactNumber = ({ id }: Item): boolean => isNumber(name) && isSame(numberOf(id), name)
  const hasNumberWithAnyLetter = ({ id }: Item): boolean => isNumber(name) && Number.parseInt(id, 10) === Number(name)
  const isOnlyPartialMatch = (item: Item): boolean => partial.length === 1 && partial.includes(item)
  const hasOwnName = (item: Item): boolean => own(item).some((each) => isSame(each, name))
  const isPartialMatch = (item: Item): boolean => partial.includes(item)
  const hasWordsInTopic = (item: Item): boolean => topics(item).some((topic) => includesWords(topic, name))

  // The first rule that matches any item decides.
  const rules = [
    hasExactId,
    hasExactNumber,
    hasNumberWithAnyLetter,
    isOnlyPartialMatch,
    hasOwnName,
    isPartialMatch,
    hasWordsInTopic,
  ]
  const firstRule = rules.find((rule) => items.some(rule))
  return firstRule === undefined ? [] : prefer(items.filter(firstRule))
}

/** Whether the text has the form `<lab>/<task>`, even if the task is misspelled. */
function isTask(labs: readonly Manifest[], text: string): boolean {
  const [last = '', parent] = segmentsOf(text).reverse()
  if (parent === undefined || existsSync(text) || extname(last) !== '') return false
  const [lab, other] = matchLabs(labs, parent)
  if (lab === undefined || other !== undefined) return false
  return lab.tasks.some(({ id }) => id === last) || !(lab.id.includes(last) || labs.some(({ id }) => id === last))
}

function moduleNames(module: Module): string[] {
  const former = Object.keys(formerModuleNames).filter((name) => formerModuleNames[name] === module.id)
  return [module.id, withoutNumber(module.id), titleOf(module), ...former]
}

/** Returns the ID of the directory that a path leads into, or else its last segment. A file may have been deleted. */
function nameInPath(text: string, ids: readonly string[]): string {
  const exists = /[\\/.]/.test(text) && existsSync(text)
  const segments = segmentsOf(exists ? resolve(text) : text)
  const isFile = extname(text) !== ''
  const directories = exists || isFile ? segments.slice(segments.lastIndexOf('labs') + 1) : []
  return directories.findLast((each) => ids.includes(each)) ?? (isFile ? segments.join('/') : (segments.at(-1) ?? ''))
}

const segmentsOf = (path: string): string[] => path.split(/[\\/]/).filter(Boolean)

const numberOf = (id: string): string | undefined => /^\d+[a-z]?(?=-)/.exec(id)?.[0]

const isSame = (a: string | undefined, b: string): boolean => a !== undefined && normalize(a) === normalize(b)

const includesWords = (text: string, words: string): boolean => ` ${normalize(text)} `.includes(` ${normalize(words)} `)

/** Ignores case, punctuation, and leading zeros, so that `peer-discovery` works without quotes. */
function normalize(name: string): string {
  return name
    .toLowerCase()
    .replace(/[\s\p{P}]+/gu, ' ')
    .replace(/^0+(?=\d)/, '')
    .trim()
}
