import { describe, expect, test } from 'vitest'
import { keepSpokenLines, markScript, spokenLines } from '../../../course/decks/script.ts'

const notesOf = (...lines: string[]): string =>
  `<ul>\n${lines.map((line) => `<li>${line.replace(/^[A-Z]+/, '<strong>$&</strong>')}</li>\n`).join('')}</ul>\n<p>Details.</p>`

const statesOf = (notes: string, pressed: number, total: number): string =>
  markScript(notes, { pressed, total })
    .match(/(?<=data-state=")\w+/g)!
    .join(' ')

const demo = notesOf('SAY Setup.', 'NEXT One.', 'SAY Six <em>peers</em>.', 'DO Pause.', 'NEXT Two.', 'ASK Why?')

describe('markScript', () => {
  test.each([
    [0, 'current pending later later later later'],
    [1, 'done current current current pending later'],
    [2, 'done done done done current current'],
  ])('marks the lines after %i presses', (pressed, states) => {
    expect(statesOf(demo, pressed, 2)).toBe(states)
  })

  test('gives the remaining lines to the last beat if the slide has fewer presses than the notes', () => {
    expect(statesOf(demo, 1, 1)).toBe('done current current current current current')
  })

  test('stays on the last lines if the slide has more presses than the notes', () => {
    expect(statesOf(demo, 5, 9)).toBe('done done done done current current')
  })

  test('marks each item of a loose or right-to-left list once', () => {
    expect(markScript('<li dir="rtl">\n<p dir="rtl"><strong>SAY</strong> a</p>\n</li>', { pressed: 0, total: 0 })).toBe(
      '<li dir="rtl" data-cue="SAY" data-state="current">\n<p dir="rtl"><strong>SAY</strong> a</p>\n</li>',
    )
  })

  test('leaves notes without cues as they are', () => {
    const notes = notesOf('TCP is bold, but no cue.')
    expect(markScript(notes, { pressed: 1, total: 2 })).toBe(notes)
  })
})

test('spokenLines returns only what is said or asked, with its beat', () => {
  expect(spokenLines(demo, 2)).toEqual([
    { html: 'Setup.', isQuestion: false, beat: 0 },
    { html: 'Six <em>peers</em>.', isQuestion: false, beat: 1 },
    { html: 'Why?', isQuestion: true, beat: 2 },
  ])
})

test('keepSpokenLines drops the directions and details, and keeps each line in its beat', () => {
  const kept = keepSpokenLines(demo)
  expect(kept).not.toMatch(/One|Two|Pause|Details/)
  expect(spokenLines(kept, 2)).toEqual(spokenLines(demo, 2))
})
