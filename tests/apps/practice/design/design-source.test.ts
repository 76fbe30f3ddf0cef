import { expect, test } from 'vitest'
import { sliderRange } from '../../../../apps/practice/design/design-scene.ts'
import { readSettings, writeSettings } from '../../../../apps/practice/design/design-source.ts'
import { briefs } from '../../../../labs/15-design/contract/briefs.ts'

const valley = briefs[0]!
const fileWith = (value: string): string => `const designs: Links = {\n  // Mine\n  valley: ${value},\n  prices: '',\n}`

test("writes the settings that differ from the defaults into one brief's link, and reads them back", () => {
  const source = writeSettings(fileWith("''"), valley, { fanout: 6, degree: 8 })
  expect(source).toBe(fileWith("'peerlab:gossip?seed=1;fanout=6'"))
  expect(readSettings(source, valley)).toEqual({ fanout: 6 })
})

test.each(['choose()', "'not a link'", "'peerlab:churn?seed=1'"])('offers no settings for %s', (value) => {
  expect(readSettings(fileWith(value), valley)).toBeUndefined()
})

test('a slider ends at the highest value that the scenario accepts for the brief', () => {
  expect(['degree', 'fanout'].map((name) => sliderRange(valley, name).max)).toEqual([59, 64])
})
