/** What a window that leads says of the room has the shape that all others expect. */
import { expect, test } from 'vitest'
import {
  actsEntry,
  countdownEntry,
  demoEntry,
  handsEntry,
  isOfWindow,
  placeEntry,
  questionEntry,
  shownCodeEntry,
  storiesEntry,
  storyEntry,
} from '../../stage/messages.ts'
import { isValidEntry } from '../../stage/valid-entry.ts'
import { unusual } from '../support/unusual.ts'

const right: readonly (readonly [name: string, value: object])[] = [
  [placeEntry, { slide: 1, clicks: 0, title: 'a' }],
  [handsEntry('p'), { counts: [0, 3], isRevealed: false }],
  [questionEntry, { id: 'q', slide: 0, title: '', text: '?', options: ['a'], typed: 'text', right: 0 }],
  [countdownEntry, { question: 'q', left: -1.5 }],
  [shownCodeEntry, { '03-gossip': 0 }],
  [storiesEntry, { slide: 0, size: 1, acts: { crash: 'Crash' }, attacker: { phone: 0, acts: {} } }],
  [storyEntry(7), [{ time: 0.5, label: '', tone: 'a', from: 0, to: [1] }]],
]

test.each(right)('%s holds what it is for, null, and nothing that differs in one place', (name, value) => {
  expect(isValidEntry([name, value]), JSON.stringify(value)).toBe(true)
  expect(isValidEntry([name, null]), 'null').toBe(true)
  for (const wrong of unusual(value)) expect(isValidEntry([name, wrong]), JSON.stringify(wrong)).toBe(false)
})

test('a cursor, a countdown and what happens in a run end with their window, and nothing else does', () => {
  const names = ['cursor', demoEntry(3), actsEntry, ...right.map(([name]) => name)]
  expect(names.filter(isOfWindow)).toEqual(['cursor', countdownEntry, storiesEntry, storyEntry(7)])
})

test('other names hold any data, up to a length', () => {
  expect(isValidEntry(['x'.repeat(200), 'y'.repeat(999_998)])).toBe(true)
  expect(isValidEntry(['x'.repeat(201), 1])).toBe(false)
  expect(isValidEntry(['x', 'y'.repeat(999_999)])).toBe(false)
})
