import type { Manifest } from '../manifest.ts'

/** Email clients, browsers, and phones sometimes append a second extension or drop the extension. */
const extensions = /(?:\.[cm]?[jt]sx?|\.rs|\.go)?(?:\.[a-z]{1,10})?$/i
/** Browsers, platforms, and file managers add these markers when a file name is already taken. */
const copyWords = '(?:copy|kopie|kopia|copie|copia|cópia)'
const copySuffix = new RegExp(
  `(?:\\s*\\((\\d+)\\)|[-_ ](\\d{1,2})|\\s*-?\\s*${copyWords}(?:\\s*\\(?\\d+\\)?)?)+$`,
  'iu',
)
const copyPrefix = new RegExp(`^${copyWords}(?: \\(?\\d+\\)?)? (?:of|von|van|de|di|av) `, 'iu')

/** Strips a file name's extensions and copy markers, and normalizes the rest. */
function stemOf(name: string): string {
  return normalizeStem(name.replace(extensions, '').replace(copySuffix, '').replace(copyPrefix, ''))
}

function normalizeStem(stem: string): string {
  return stem
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[-_\s]/g, '')
}

/**
 * Whether a name is the expected file name or a variant of it, such as `gossip (1).ts`, `Copy of gossip.ts`,
 * `Gossip.ts`, `gossip.ts.txt`, or `gossip.js`.
 */
export function isNameVariant(name: string, file: string): boolean {
  return name === file || (mightMatch(name, file) && stemOf(name) === normalizeStem(file.replace(extensions, '')))
}

/** A cheap prefilter that rejects almost every name, since a class can have hundreds of thousands of files. */
function mightMatch(name: string, file: string): boolean {
  return name.toLowerCase().includes(/^[a-z]*/.exec(file)![0])
}

/**
 * Whether a name contains the expected file's stem among other words, as in `gossip_final.ts` or `annash-gossip.ts`.
 */
export function isNamedAfter(name: string, file: string): boolean {
  if (!mightMatch(name, file)) return false
  const words = name.replace(extensions, '').split(/[^\p{L}\d]+|(?<=\p{Ll}|\d)(?=\p{Lu})|(?<=\p{L})(?=\d)/u)
  const stem = normalizeStem(file.replace(extensions, ''))
  return words.some((_, start) => words.some((__, end) => normalizeStem(words.slice(start, end + 1).join('')) === stem))
}

/** For other extensions, we have to check the content, because `gossip.txt` might just be notes. */
export function hasCodeExtension(name: string): boolean {
  return /\.[cm]?[jt]s(?:\.txt)?$/i.test(name)
}

/** Whether a JavaScript file has a TypeScript source among `others`. */
export function isCompiled(name: string, others: readonly string[]): boolean {
  const source = name.replace(/js$/i, 'ts')
  return source !== name && others.includes(source)
}

/**
 * Returns 2 for `gossip (2).ts` and 0 for `gossip.ts`. Returns undefined for `Copy of gossip.ts`, which could be older
 * or newer.
 */
export function copyNumber(name: string): number | undefined {
  const stem = name.replace(extensions, '')
  const [all, inParentheses, afterSeparator] = copySuffix.exec(stem) ?? []
  if (copyPrefix.test(stem) || (all !== undefined && /\p{L}/u.test(all))) return undefined
  return Number(inParentheses ?? afterSeparator ?? 0)
}

/** Restores a file's original name, such as `helper.ts` for `helper-1.ts`. */
export function originalName(path: string): string {
  const [extension] = extensions.exec(path)!
  return path.slice(0, path.length - extension.length).replace(copySuffix, '') + extension
}

/** Canvas numbers a file before its first dot, and browsers before its last. */
const uploadNumbers = [/(?<=^[^.]+)(?: ?\(\d+\)|[-_ ]\d{1,2})(?=\.)/, /(?: ?\(\d+\)|[-_ ]\d{1,2})(?=\.\w+$)/]
const maxFormerNames = 8

/** Returns each name that an upload may have had, in folded case. `base-58-1.ts` could be `base-58.ts` or `base.ts`. */
export function formerNames(name: string): string[] {
  const names = new Set([foldCase(name).replace(/\.txt$/, '')])
  for (const each of names) {
    if (names.size < maxFormerNames) for (const number of uploadNumbers) names.add(each.replace(number, ''))
  }
  return [...names]
}

/** Two paths with the same result name the same file on a Mac. */
export function foldCase(path: string): string {
  return path.normalize().toLowerCase()
}

/** Returns the lab file that this name is a variant of, if any. */
export function matchLabFile(name: string, manifests: readonly Manifest[]): string | undefined {
  return manifests.map(({ files }) => files[0]!).find((file) => isNameVariant(name, file))
}

export function isLabFolder(name: string, manifests: readonly Manifest[]): boolean {
  return name === 'labs' || manifests.some(({ id }) => id === name)
}
