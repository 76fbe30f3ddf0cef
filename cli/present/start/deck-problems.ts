import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readText } from '../../../shared/read-text.ts'

/** The addon with the demos. */
export const addon = 'slidev-addon-peerlab'

/** What Slidev says nothing about, and shows as an empty place or in a different design: a sentence each, with the way out. */
export function problemsOfDeck(path: string): readonly string[] {
  const text = readText(path)
  const [, component] = /^\s*<(Demo|Compare|Predict)\b/m.exec(text) ?? []
  const [, theme] = /^theme: *['"]?(\.[^'"\s]*)/m.exec(text) ?? []
  return [
    ...(component !== undefined && !text.includes(addon)
      ? [`<${component}> will be empty: it needs an addon. Add to the first lines of the deck: addons: [${addon}]`]
      : []),
    ...(theme !== undefined && !existsSync(join(dirname(path), theme))
      ? [`There is no theme in ${theme}. Slidev uses its default theme instead.`]
      : []),
  ]
}
