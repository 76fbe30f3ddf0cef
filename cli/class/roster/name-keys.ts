/** Ways to compare the names of people, logins, folders and files, from strict to tolerant. */

export function fold(name: string): string {
  return name.normalize('NFKC').trim().toLowerCase()
}

/** How programs write letters that ASCII lacks, where it is not the letter without its accent. */
const inTwoLetters: { readonly [letter: string]: string } = {
  ...{ ä: 'ae', ö: 'oe', ü: 'ue', å: 'aa', ø: 'oe' },
}
const inAscii: { readonly [letter: string]: string } = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  ı: 'i',
}

/** Its words in small letters without accents: `Renée O'Brien` has renee, o and brien. */
export function wordsOf(name: string): string[] {
  const words = name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[ßæœøłđðı]/g, (letter) => inAscii[letter]!)
  return words.split(/[^\p{L}\p{N}]+/u).filter((word) => word !== '')
}

/** The same with `Mueller` for Müller; nothing where that changes nothing. */
export function germanWordsOf(name: string): string[] {
  const lower = name.normalize('NFC').toLowerCase()
  const spelled = lower.replace(/[äöüåø]/g, (letter) => inTwoLetters[letter]!)
  return spelled === lower ? [] : wordsOf(spelled)
}

/** Words as one: spreadsheets drop zeros at the start of a number, and platforms all but the letters of a name. */
export function joined(words: readonly string[]): string {
  return words.join('').replace(/^0+(?=\d+$)/, '')
}

export function letters(name: string): string {
  return joined(wordsOf(name))
}

/** All that may be left of a name in a file system: without accents, in two letters, or without the letters at all. */
export function spellings(name: string): string[] {
  const ascii = name.normalize('NFC').replace(/[^\0-\x7f]/g, '')
  const all = [letters(name), joined(germanWordsOf(name)), letters(ascii)]
  return [...new Set(all)].filter((spelling) => spelling !== '')
}

/** Lists begin with the last names, however many somebody has: `García López María José`. */
export function ordersOf(name: string): string[] {
  const words = name.split(' ')
  return words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(' '))
}

/** `Team 5`, `Group 5` and `5` are one group. */
export function groupKey(name: string): string {
  const words = wordsOf(name)
  const telling = words.filter((word) => !/^(?:the|team|group|gruppe|groupe|grupo|gruppo|groep|grupp)$/.test(word))
  return joined(telling.length === 0 ? words : telling)
}
