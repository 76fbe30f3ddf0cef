/**
 * Each design is a link to a run that meets one brief. The controls in the
 * browser write these links, and you can also edit them by hand.
 *
 * README.md describes the six briefs and their limits.
 */

const designs: { readonly [brief: string]: string } = {
  valley: '',
  lobby: '',
  prices: '',
  cameras: '',
  archive: '',
  votes: '',
}

/** Returns the link that you chose for a brief. */
export function design(brief: string): string {
  return designs[brief] ?? ''
}
