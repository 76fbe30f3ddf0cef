/** A module is a folder, and each list of the course follows from what its index.ts says. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readManifests } from '../../cli/grading/lab/manifest.ts'
import { courseModules, sources } from '../../slides/modules.ts'
import { countWords, readModules, slidesFolder } from '../support/decks.ts'

const modules = await readModules()
const ids = courseModules.map(({ id }) => id)

test('slides/modules.ts lists each folder with a deck, in the order of the folders', () => {
  expect(ids).toEqual(modules.map(({ id }) => id))
})

test('course.md shows the deck of each module, in the same order', () => {
  const shown = readFileSync(join(slidesFolder, 'course.md'), 'utf8').matchAll(/^src: (.+)$/gm)
  expect([...shown].map(([, path]) => path)).toEqual(ids.map((id) => `./${id}/slides.md`))
})

test('engine/scenarios/registry.ts lists every scenario, be it a file or a folder', () => {
  const folder = join(slidesFolder, '../engine/scenarios')
  const registry = readFileSync(join(folder, 'registry.ts'), 'utf8')
  const places = readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => name !== 'shared')
    .map((entry) => (entry.isDirectory() ? `${entry.name}/index.ts` : entry.name))
  const scenarios = places.filter((place) => readFileSync(join(folder, place), 'utf8').includes('= defineScenario({'))
  expect(scenarios.length).toBeGreaterThan(20)
  expect(scenarios.filter((place) => !registry.includes(`from './${place}'`))).toEqual([])
})

test('a lab belongs to a module', () => {
  expect(readManifests().filter(({ module }) => !ids.includes(module))).toEqual([])
})

test('a source has one id and one name in the whole course', () => {
  const keys = courseModules.flatMap((module) => Object.keys(module.sources))
  expect(keys.filter((key, i) => keys.indexOf(key) < i)).toEqual([])
  const names = Object.values(sources).map(({ name }) => name)
  expect(names.filter((name, i) => names.indexOf(name) < i)).toEqual([])
})

test('a word is explained once, in one sentence', () => {
  const terms = courseModules.flatMap(({ glossary }) => glossary)
  const names = terms.flatMap(({ term, also = [] }) => [term, ...also]).map((name) => name.toLowerCase())
  expect(names.filter((name, i) => names.indexOf(name) < i)).toEqual([])
  expect(terms.filter(({ meaning }) => !/^[A-Z0-9].*\.$/s.test(meaning) || countWords(meaning) > 40)).toEqual([])
})

describe.each(courseModules)('the deck $id', ({ id, claims }) => {
  const slides = modules.find((module) => module.id === id)?.slides ?? []
  test('says what is wrong with each claim of its list, on the slide that the list names', () => {
    for (const { claim, slide, says, sources: named } of claims) {
      const found = slides.filter(({ title }) => title.startsWith(slide))
      expect(found.length, `slides of ${id} whose title begins with "${slide}", for “${claim}”`).toBe(1)
      expect(`${found[0]!.content}\n${found[0]!.notes}`).toContain(says)
      expect(named.length, `the sources of “${claim}”`).toBeGreaterThan(0)
      expect(named.filter((source) => !(source in sources))).toEqual([])
    }
  })
})
