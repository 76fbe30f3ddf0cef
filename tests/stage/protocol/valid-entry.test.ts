/** Tests the validation of entries that presenter windows send. */
import { expect, test } from 'vitest'
import {
  nodeActionsEntry,
  countdownEntry,
  demoEntry,
  handsEntry,
  isEphemeral,
  slidePositionEntry,
  questionEntry,
  shownCodeEntry,
  phoneDemoEntry,
  nodeTimelineEntry,
} from '../../../stage/protocol/messages.ts'
import { isValidEntry } from '../../../stage/protocol/valid-entry.ts'
import { wrongTypeVariants } from '../../support/wrong-type-variants.ts'

const validEntries: readonly (readonly [name: string, value: object])[] = [
  [slidePositionEntry, { slide: 1, clicks: 0, title: 'a' }],
  [handsEntry('p'), { counts: [0, 3], isRevealed: false }],
  [questionEntry, { id: 'q', slide: 0, title: '', text: '?', kind: 'choice', options: ['a'], right: 0 }],
  [countdownEntry, { question: 'q', left: -1.5 }],
  [shownCodeEntry, { '03-gossip': 0 }],
  [phoneDemoEntry, { slide: 0, size: 1, acts: { crash: 'Crash' }, attacker: { phone: 0, acts: {} } }],
  [nodeTimelineEntry(7), [{ time: 0.5, label: '', tone: 'a', from: 0, to: [1] }]],
]

test.each(validEntries)(
  '%s accepts a valid value or null, and rejects a value with any one field corrupted',
  (name, value) => {
    expect(isValidEntry([name, value]), JSON.stringify(value)).toBe(true)
    expect(isValidEntry([name, null]), 'null').toBe(true)
    for (const corrupted of wrongTypeVariants(value))
      expect(isValidEntry([name, corrupted]), JSON.stringify(corrupted)).toBe(false)
  },
)

test('all session state is persisted except the cursor, the phone demo, and the node timelines', () => {
  const names = ['cursor', demoEntry(3), nodeActionsEntry, ...validEntries.map(([name]) => name)]
  expect(names.filter(isEphemeral)).toEqual(['cursor', phoneDemoEntry, nodeTimelineEntry(7)])
})

test("an unrecognized state key can hold any value, as long as the key's length and the value's size are within the limits", () => {
  expect(isValidEntry(['x'.repeat(200), 'y'.repeat(999_998)])).toBe(true)
  expect(isValidEntry(['x'.repeat(201), 1])).toBe(false)
  expect(isValidEntry(['x', 'y'.repeat(999_999)])).toBe(false)
})
