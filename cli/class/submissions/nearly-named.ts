import type { Manifest } from '../../grading/lab/manifest.ts'
import { joined, wordsOf } from '../roster/name-keys.ts'

/** Mail programs, browsers and phones put one ending behind another, or take both away. */
const endings = /(?:\.[cm]?[jt]sx?)?(?:\.[a-z]{1,10})?$/i
/** What browsers, platforms and file managers put around the name of a file that is there already. */
const copies = '(?:copy|kopie|kopia|copie|copia|cópia)'
const again = new RegExp(`(?:\\s*\\((\\d+)\\)|[-_ ](\\d{1,2})|\\s*-?\\s*${copies}(?:\\s*\\(?\\d+\\)?)?)+$`, 'iu')
const copyOf = new RegExp(`^${copies}(?: \\(?\\d+\\)?)? (?:of|von|van|de|di|av) `, 'iu')

/** A file's name without its ending, and without what makes it nearly the right one. */
function stemOf(name: string): string {
  return plain(name.replace(endings, '').replace(again, '').replace(copyOf, ''))
}

function plain(stem: string): string {
  return stem
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[-_\s]/g, '')
}

/**
 * Whether a file is meant to be the one that the lab asks for, by its name: `gossip (1).ts`, `Copy of gossip.ts`,
 * `Gossip.ts`, `gossip.ts.txt`, `gossip.js`.
 */
export function isNearly(name: string, file: string): boolean {
  return name === file || (mayBe(name, file) && stemOf(name) === plain(file.replace(endings, '')))
}

/** Nearly all names end here, and a class may have hundreds of thousands. */
function mayBe(name: string, file: string): boolean {
  return name.toLowerCase().includes(/^[a-z]+/.exec(file)![0])
}

/** Whether the lab's name is in that of the file, among other words: `gossip_final.ts`, `annash-gossip.ts`. */
export function isNamedAfter(name: string, file: string): boolean {
  if (!mayBe(name, file)) return false
  const words = wordsOf(name.replace(endings, '').replace(/(\p{Ll}|\d)(?=\p{Lu})/gu, '$1 '))
  const stem = plain(file.replace(endings, ''))
  return words.some((_, start) => words.some((__, end) => joined(words.slice(start, end + 1)) === stem))
}

/** Of files with any other ending only what is in them says whether they are code: `gossip.txt` may be notes. */
export function hasCodeEnding(name: string): boolean {
  return /\.[cm]?[jt]s(?:\.txt)?$/i.test(name)
}

/** `gossip.js`, where there is `gossip.ts`. */
export function isCompiled(name: string, others: readonly string[]): boolean {
  const source = name.replace(/js$/i, 'ts')
  return source !== name && others.includes(source)
}

/** 2 for `gossip (2).ts`, and 0 for `gossip.ts`: programs count up. Undefined for `Copy of gossip.ts`, which may be older. */
export function copyNumber(name: string): number | undefined {
  const stem = name.replace(endings, '')
  const [all, inBrackets, behind] = again.exec(stem) ?? []
  if (copyOf.test(stem) || (all !== undefined && /\p{L}/u.test(all))) return undefined
  return Number(inBrackets ?? behind ?? 0)
}

/** `helper-1.ts` as its owner has called it: `helper.ts`. */
export function namedBefore(path: string): string {
  const [ending] = endings.exec(path)!
  return path.slice(0, path.length - ending.length).replace(again, '') + ending
}

/** The lab's file that a name is, or nearly is. */
export function labFileIn(name: string, manifests: readonly Manifest[]): string | undefined {
  return manifests.map(({ files }) => files[0]!).find((file) => isNearly(name, file))
}

export function isLabFolder(name: string, manifests: readonly Manifest[]): boolean {
  return name === 'labs' || manifests.some(({ id }) => id === name)
}
