/** Compares terms as a reader would, without regard to case, punctuation, or plurals. */

const wordPattern = /[\p{L}\p{N}]+/gu

/** Also ignores where the words break, so that "keepalives" is the same name as "keep-alive". */
export function nameKey(name: string): string {
  return wordsOf(name).join('')
}

/** Matches only whole words, so "signature" doesn't mention "NAT". */
export function mentions(text: string, phrase: string): boolean {
  return ` ${wordsOf(text).join(' ')} `.includes(` ${wordsOf(phrase).join(' ')} `)
}

/** Returns the start and the end of the first phrase in one of the sentences of `text` whose {@link nameKey} is `key`. */
export function findName(text: string, key: string): { readonly start: number; readonly end: number } | undefined {
  const words = [...text.matchAll(wordPattern)]
  for (const [i, { index: start }] of words.entries()) {
    for (const word of words.slice(i)) {
      const end = word.index + word[0].length
      const phrase = text.slice(start, end)
      const found = nameKey(phrase)
      if (found === '' || !key.startsWith(found) || /[.!?]\s/.test(phrase)) break
      if (found === key) return { start, end }
    }
  }
  return undefined
}

function wordsOf(text: string): string[] {
  const words = text.toLowerCase().match(wordPattern) ?? []
  return words.map(singular).filter((word) => word !== '')
}

/** The result needn't be a word, as long as the singular and the plural have the same one. */
function singular(word: string): string {
  return word.replace(/ies$/, 'y').replace(/(?<=ss|sh|ch|x)es$|(?<!s)s$/, '')
}
