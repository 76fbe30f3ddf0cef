/**
 * Speaker notes refer to slides of the same deck by id, as in `slide #fanout` or `slides #ttl, #fanout, and #pull`.
 * A reference to another deck includes the module, as in `slide #03-gossip/fanout`.
 */

const reference = String.raw`#([\p{L}\p{N}]+(?:[-/][\p{L}\p{M}\p{N}]+)*)`
const referenceList = new RegExp(
  String.raw`\b[sS]lides? ${reference}(?:(?:, and|, or|,| and| or| to) ${reference})*`,
  'gu',
)

/**
 * Replaces each slide reference in Markdown or HTML.
 *
 * @param replace receives the slide's id, without the `#`
 */
export function replaceSlideReferences(text: string, replace: (id: string) => string): string {
  return text.replace(referenceList, (list) =>
    list.replace(new RegExp(reference, 'gu'), (_, id: string) => replace(id)),
  )
}
