/** The files that `npm run build` makes, as whoever puts them on a server gives them away. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve, sep } from 'node:path'
import { beforeAll, expect, inject, test } from 'vitest'
import { notesPath } from '../../../stage/messages.ts'

const root = resolve(import.meta.dirname, '..', '..', '..')
const folder = inject('siteFolder')
let files: readonly string[] = []

beforeAll(async () => {
  await fetch(inject('siteUrl')) // builds it
  files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    statSync(join(folder, name)).isFile(),
  )
}, 600_000)

/** The files that hold a text, in UTF-8. */
function having(text: string): readonly string[] {
  return files.filter((name) => readFileSync(join(folder, name)).includes(text))
}

test('hold the course', () => {
  expect(files).toContain('index.html')
  expect(having('How does one message reach ten thousand strangers?')).not.toEqual([])
})

test('have a page that asks for the first slide and its fonts at once, before anything runs', () => {
  const page = readFileSync(join(folder, 'index.html'), 'utf8')
  const asked = [...page.matchAll(/<link rel="(?:module)?preload"[^>]* href="\.\/([^"]+)"/g)].map(([, name]) => name!)
  const slide = having('Learn how peer-to-peer networks work').filter((name) => name.endsWith('.js'))
  expect(slide).toHaveLength(1)
  expect(asked).toContain(slide[0]!.replaceAll('\\', '/'))
  expect(asked.filter((name) => name.endsWith('.woff2'))).toHaveLength(2)
})

test('name no folder of the machine that made them', () => {
  for (const path of [root, encodeURI(root), root.replaceAll('\\', '/'), `${homedir()}${sep}`]) {
    expect(having(path), path).toEqual([])
  }
})

test('have the speaker’s notes in one file, which whoever serves them can leave out', () => {
  expect(having('Welcome the room.')).toEqual([notesPath])
})

test('have the fonts of formulas, in one format', () => {
  const formats = files.filter((name) => name.includes('KaTeX_Main-Regular')).map((name) => name.split('.').at(-1))
  expect(formats).toEqual(['woff2'])
})

test('have no source maps', () => {
  expect(files.filter((name) => name.endsWith('.map'))).toEqual([])
  expect(having('sourceMappingURL=')).toEqual([])
})

test('are few enough for the network of a conference: under 8 MB without the recorded runs, before any compression', () => {
  const needed = files.filter((name) => !/^recorded|\.gz$/.test(name))
  const bytes = needed.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0)
  expect(bytes).toBeGreaterThan(1e6)
  expect(bytes).toBeLessThan(8e6)
})
