/** Checks that the course-wide lists are consistent with the module directories and their index.ts files. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { assert, describe, expect, test } from 'vitest'
import { isJunk } from '../../shared/junk-files.ts'
import { readManifests } from '../../cli/grading/lab/manifest.ts'
import { findOutdatedLists } from '../../cli/setup/outdated-lists.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { courseModules, sources } from '../../slides/modules.ts'
import { countWords, readModules, slidesFolder } from '../support/decks.ts'

const modules = await readModules()
const ids = courseModules.map(({ id }) => id)

test('the lists of protocols, scenarios, and modules are up to date', () => {
  expect([...findOutdatedLists(projectRoot).keys()], 'To update them, run: npm run generate').toEqual([])
})

test('slides/modules.ts lists every deck directory in order', () => {
  expect(ids).toEqual(modules.map(({ id }) => id))
})

test('course.md includes every module’s deck in order', () => {
  const shown = readFileSync(join(slidesFolder, 'course.md'), 'utf8').matchAll(/^src: (.+)$/gm)
  expect([...shown].map(([, path]) => path)).toEqual(ids.map((id) => `./${id}/slides.md`))
})

test('engine/scenarios/registry.ts lists every scenario file and directory', () => {
  const folder = join(slidesFolder, '../engine/scenarios')
  const registry = readFileSync(join(folder, 'registry.ts'), 'utf8')
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !isJunk(path) && !path.endsWith('define-incident.ts'))
    .map((path) => path.replaceAll('\\', '/'))
  const scenarios = paths.filter((path) => readFileSync(join(folder, path), 'utf8').includes('= defineScenario({'))
  expect(scenarios.length).toBeGreaterThan(20)
  expect(scenarios.filter((path) => !registry.includes(`from './${path}'`))).toEqual([])
})

test('every lab belongs to an existing module', () => {
  expect(readManifests().filter(({ module }) => !ids.includes(module))).toEqual([])
})

test('source IDs and names are unique across the course', () => {
  const keys = courseModules.flatMap((module) => Object.keys(module.sources))
  expect(keys.filter((key, i) => keys.indexOf(key) < i)).toEqual([])
  const names = Object.values(sources).map(({ name }) => name)
  expect(names.filter((name, i) => names.indexOf(name) < i)).toEqual([])
})

test('every glossary term has exactly one definition, which uses complete sentences and at most 40 words', () => {
  const terms = courseModules.flatMap(({ glossary }) => glossary)
  const names = terms.flatMap(({ term, also = [] }) => [term, ...also]).map((name) => name.toLowerCase())
  expect(names.filter((name, i) => names.indexOf(name) < i)).toEqual([])
  expect(terms.filter(({ meaning }) => !/^[A-Z0-9].*\.$/s.test(meaning) || countWords(meaning) > 40)).toEqual([])
})

describe.each(courseModules)('deck $id', ({ id, claims }) => {
  const slides = modules.find((module) => module.id === id)?.slides ?? []
  test('each common misconception is addressed on the slide that its entry names, and cites known sources', () => {
    for (const { claim, slide, says, sources: sourceIds } of claims) {
      const found = slides.find(({ frontmatter }) => frontmatter.id === slide)
      const fix = `Restore it, or update the claim “${claim}” in slides/${id}/claims.ts`
      assert(found, `No slide has "id: ${slide}". ${fix}`)
      expect(`${found.content}\n${found.notes}`, `Slide ${slide} lacks "${says}". ${fix}`).toContain(says)
      expect(sourceIds.length, `the sources of “${claim}”`).toBeGreaterThan(0)
      expect(sourceIds.filter((source) => !(source in sources))).toEqual([])
    }
  })
})
