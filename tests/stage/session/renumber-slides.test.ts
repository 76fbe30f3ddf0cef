import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Store } from '../../../stage/session/store.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/** Each word is a slide id. Its first letter is the title, so `b1` and `b2` have the same title. */
const deck = (ids: string) => ids.split(' ').map((id) => ({ id, title: id[0]! }))

const rowsAt = (vote: number, pause: number) => [
  ['entries', 'place', { slide: pause, clicks: 1, title: 'b' }],
  ['entries', `agenda ${pause}`, 1000],
  ['entries', `stroke ${vote} 0`, '<path/>'],
  ['entries', `demo ${vote}`, { specs: [], playhead: 5, isPlaying: false, speed: 1 }],
  ['entries', 'invited', vote],
  ['slides', String(vote), { slide: vote, title: 'v' }],
  ['asked', 'q', { id: 'q', slide: vote, title: 'v', text: 'How many?', kind: 'choice', options: ['3', '4'] }],
  ['votes q', '3', 1],
  ['phones', 'cookie', { number: 3, name: 'Zoë', row: 0 }],
]

function saveSession(header: object, rows = rowsAt(3, 4)): string {
  const dir = createTempDir()
  const lines = [{ peerlab: 'room', id: 'a', began: '2026-12-21', ...header }, ...rows]
  writeFileSync(join(dir, 'room.jsonl'), lines.map((line) => JSON.stringify(line)).join('\n'))
  return join(dir, 'room.jsonl')
}

/** Resumes the session and makes one change, as a server would. Returns the rows that are then in the file. */
function resume(file: string, ids: string): unknown[] {
  const store = new Store(file)
  store.useSlides(deck(ids))
  store.table('unused').set('a', 1)
  const [header, ...rows] = readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line): unknown => JSON.parse(line))
  expect(header).toMatchObject({ version: 3, id: 'a', began: '2026-12-21' })
  return rows.slice(0, -1)
}

const format2 = { version: 2, slides: ['cover', 'b1', 'vote', 'b2', 'end'] }

test.each([
  ['format 2', format2],
  ['format 1', { version: 1 }],
])('everything in a session of %s stays with its slide when a slide is added before it', (_, header) => {
  const file = saveSession(header)
  expect(resume(file, 'cover new other b1 vote b2 end')).toEqual(rowsAt(5, 6))
  expect(resume(file, 'cover vote b2 end')).toEqual(rowsAt(2, 3))
})

test('a session of format 1 keeps its slide numbers if no title matches', () => {
  expect(resume(saveSession({ version: 1 }), 'x1 x2 x3 x4 x5')).toEqual(rowsAt(3, 4))
})

test("a removed slide's data doesn't move to another slide, and returns with the slide", () => {
  const file = saveSession(format2)
  expect(resume(file, 'cover b1 b2 end')).toEqual(rowsAt(5, 3))
  expect(resume(file, 'cover b1 vote b2 end')).toEqual(rowsAt(3, 4))
})

test('a session resumes on the following slide if its current slide was removed', () => {
  expect(resume(saveSession(format2), 'cover vote end')[0]).toEqual(['entries', 'place', { slide: 3, clicks: 0 }])
})

test('a file of format 1 is left unchanged until the session changes', () => {
  const file = saveSession({ version: 1 })
  const before = readFileSync(file, 'utf8')
  new Store(file).useSlides(deck('new cover b1 vote b2'))
  expect(readFileSync(file, 'utf8')).toBe(before)
})

test.each([
  [
    { options: ['a'], right: 0 },
    { kind: 'choice', options: ['a'], right: 0 },
  ],
  [
    { options: [], typed: 'number', result: 5 },
    { kind: 'number', result: 5 },
  ],
  [{ options: [], typed: 'text' }, { kind: 'text' }],
])('a question that formats 1 and 2 saved as %j resumes as %j', (before, after) => {
  const rowsOf = (fields: object) => {
    const question = { id: 'q', slide: 3, title: '', text: '?', ...fields }
    return [
      ['asked', 'q', question],
      ['entries', 'poll', question],
      ['entries', "a deck's own", before],
    ]
  }
  for (const header of [{ version: 1 }, format2])
    expect(resume(saveSession(header, rowsOf(before)), 'cover b1 vote b2 end')).toEqual(rowsOf(after))
})

test('a session resumes on the slide that its current slide was merged into', () => {
  const store = new Store(saveSession(format2))
  store.useSlides([...deck('cover'), { id: 'b1', title: '', aliases: ['b2'] }, ...deck('vote end')])
  expect(store.table('entries').get('place')).toEqual({ slide: 2, clicks: 0 })
})
