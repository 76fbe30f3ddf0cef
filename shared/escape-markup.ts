import { safeText } from './safe-text.ts'

/**
 * Text as the content of an element or of an attribute in quotes: in HTML, in XML, where attributes would lose tabs and
 * line feeds, and in pages that go through Mustache.
 */
export function escapeMarkup(text: string): string {
  return safeText(text).replace(/[&<>"'`={}\t\n]/g, (character) => `&#${character.charCodeAt(0)};`)
}
