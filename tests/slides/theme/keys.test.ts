/** Shortcuts on other layouts than the one that they were chosen on, and beside what else a key may mean. */
import { describe, expect, test } from 'vitest'
import { shortcutFor, useKeyHere, type KeyPress } from '../../../slides/theme/keys.ts'

/** What a browser says of a key on the body of a page. */
const press = (key: string, code: string, others: Partial<KeyPress> = {}): KeyPress => ({
  key,
  code,
  ctrlKey: false,
  metaKey: false,
  altKey: false,
  shiftKey: false,
  isComposing: false,
  defaultPrevented: false,
  target: null,
  getModifierState: () => false,
  ...others,
})

/** The name of the shortcut that a key does, out of all that the kit has. */
function meant(event: KeyPress): string | undefined {
  let done: string | undefined
  const names = [...'abdfgkopqrx123456789.`?', 'Enter', 'ArrowLeft']
  shortcutFor(event, Object.fromEntries(names.map((name) => [name, () => (done = name)])))?.()
  return done
}

describe('a shortcut is found', () => {
  test.each([
    ['with Caps Lock', 'B', 'KeyB', 'b'],
    ['by its letter, wherever the layout has it', 'a', 'KeyQ', 'a'],
    ['by its place on a Russian keyboard', 'и', 'KeyB', 'b'],
    ['by its place on a Russian keyboard with Caps Lock', 'И', 'KeyB', 'b'],
    ['by its place where one key types two characters, as in Arabic', 'لا', 'KeyB', 'b'],
    ['by its place on a Hebrew keyboard, which has signs there', '/', 'KeyQ', 'q'],
    ['by its place where an input method takes the key', 'Process', 'KeyB', 'b'],
    ['by the place of a digit on a French keyboard', '&', 'Digit1', '1'],
    ['by the place of a digit that types a letter with an accent', 'é', 'Digit2', '2'],
    ['by a digit of the number block', '3', 'Numpad3', '3'],
    ['by the place of a dead key', 'Dead', 'Backquote', '`'],
    ['by the place of the point, which a remote sends on a French computer as well', ':', 'Period', '.'],
    ['with Caps Lock, wherever the layout has it', 'A', 'KeyQ', 'a'],
    ['by its name', 'Enter', 'Enter', 'Enter'],
  ])('%s: %s', (_how, key, code, shortcut) => {
    expect(meant(press(key, code))).toBe(shortcut)
  })

  test.each([
    ['a US', '?', 'Slash'],
    ['a German', '?', 'Minus'],
    ['a Russian', '?', 'Digit7'],
    ['an Arabic', '؟', 'Slash'],
  ])('for the question mark of %s keyboard', (_whose, key, code) => {
    expect(meant(press(key, code, { shiftKey: true }))).toBe('?')
  })
})

describe('a key does nothing', () => {
  const field = (isTypedInto: boolean) => ({ matches: () => isTypedInto })

  test.each([
    ['with Ctrl', { ctrlKey: true }],
    ['with Cmd', { metaKey: true }],
    ['with Alt', { altKey: true }],
    ['with AltGr', { getModifierState: (name: string) => name === 'AltGraph' }],
    ['while somebody types', { target: field(true) }],
    ['while an input method puts a word together', { isComposing: true }],
    ['where something else has used it', { defaultPrevented: true }],
  ])('%s', (_when, others) => {
    for (const [key, code] of [
      ['b', 'KeyB'],
      ['и', 'KeyB'],
      ['1', 'Digit1'],
      ['ArrowLeft', 'ArrowLeft'],
    ] as const) {
      expect(meant(press(key, code, { target: field(false) })), key).toBeDefined()
      expect(meant(press(key, code, others)), key).toBeUndefined()
    }
  })

  test('by its place where it types another Latin letter, or a sign with Shift', () => {
    expect(meant(press('m', 'KeyQ'))).toBeUndefined()
    expect(meant(press('"', 'Digit2', { shiftKey: true }))).toBeUndefined()
  })
})

test('a key that an element uses does its work there, and does not get to the slides', () => {
  const done: string[] = []
  const use = (key: string, code = ''): readonly string[] => {
    done.length = 0
    const event = { preventDefault: () => done.push('kept'), stopPropagation: () => done.push('stopped') }
    useKeyHere({ ...press(key, code), ...event }, { k: () => done.push('k') })
    return [...done]
  }
  expect(use('k')).toEqual(['k', 'kept', 'stopped'])
  expect(use('j')).toEqual([])
  expect(use('л', 'KeyK')).toEqual(['k', 'kept', 'stopped'])
  expect(use('л', 'OtherKeyK')).toEqual([])
})
