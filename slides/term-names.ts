/** Compares terms as a reader would, without regard to case, punctuation, or plurals. */

/** Also ignores where the words break, so that "keepalives" is the same name as "keep-alive". */
export function nameKey(name: string): string {
  return wordsOf(name).join('')
}

/** Matches only whole words, so "signature" doesn't mention "NAT". */
export function mentions(text: string, phrase: string): boolean {
  return ` ${wordsOf(text).join(' ')} `.includes(` ${wordsOf(phrase).join(' ')} `)
}

function wordsOf(text: string): string[] {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  return words.map(singular).filter((word) => word !== '')
}

/** The result needn't be a word, as long as the singular and the plural have the same one. */
function singular(word: string): string {
  return word.replace(/ies$/, 'y').replace(/(?<=ss|sh|ch|x)es$|(?<!s)s$/, '')
}
