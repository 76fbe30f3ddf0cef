/** Enforces the rules for slides and speaker notes that can be checked from a deck's source. */
import { globSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { describe, expect, test } from 'vitest'
import { isJunk } from '../../shared/junk-files.ts'
import { linesOfRegion } from '../../course/decks/excerpts.ts'
import type { SourceGroup } from '../../slides/course-module.ts'
import { sources } from '../../slides/modules.ts'
import { replaceSlideReferences } from '../../course/decks/slide-references.ts'
import { sourceLists, sourcesOf } from '../../slides/theme/deck/slide-sources.ts'
import { countWords, readCourse, readModules, slidesFolder, wordsOn, type Slide } from '../support/decks.ts'
import { maxListLines, maxWords, slideProblems } from './slide-problems.ts'

const root = join(slidesFolder, '..')
const [modules, course] = await Promise.all([readModules(), readCourse()])

const maxCodeLines = 14

const totalMinutes = (slides: readonly Slide[]): number =>
  slides.reduce((sum, { frontmatter }) => sum + (Number(frontmatter['minutes']) || 0), 0)

/** Converts slides to the shape that `planAt` and `sourceLists` expect. */
const asRoutes = (slides: readonly Slide[]) =>
  slides.map(({ no, frontmatter }) => ({ no, meta: { slide: { frontmatter } } }))

test.each([course, ...modules])('each slide of $id follows slides/house-style.md', async ({ slides }) => {
  const report: string[] = []
  for (const slide of slides) {
    const problems = await slideProblems(slide)
    if (problems.length > 0)
      report.push([`${relative(root, slide.path)}, slide "${slide.title || slide.no}":`, ...problems].join('\n  '))
  }
  if (report.length > 0) expect.fail(report.join('\n'))
})

test('component names are unique across modules, because slides refer to components by name alone', () => {
  const names = globSync(['*/{components,overlays}/**/*.vue', '../ui/*/**/*.vue'], { cwd: slidesFolder }).map((file) =>
    basename(file),
  )
  expect(names.length).toBeGreaterThan(0)
  expect(
    names.filter((name, i) => names.indexOf(name) < i),
    'Rename one of them',
  ).toEqual([])
})

// The book saves an option's index under the prediction's ID.
// A new prediction is checked once you add a line with its ID, so that a new module needs only new files.
test('a prediction keeps its options for as long as it keeps its ID', async () => {
  const predictions = modules.flatMap(({ slides }) => slides.flatMap(({ prediction }) => prediction ?? []))
  const snapshot = readFileSync(join(import.meta.dirname, 'snapshots', 'prediction-options.txt'), 'utf8')
  const listed = new Set(snapshot.match(/^[^:\n]+/gm))
  const lines = predictions
    .filter(({ id }) => listed.has(id))
    .map(({ id, options }) => `${id}: ${options.join(' | ')}\n`)
  const fix = "Update snapshots/prediction-options.txt. If an option's meaning changed, also change the prediction's ID"
  expect(lines.toSorted().join(''), fix).toBe(snapshot)
})

describe.each(modules)('deck $id', ({ id, folder, slides }) => {
  const notes = slides.map((slide) => slide.notes).join('\n')

  test('the deck and each appendix that it includes have at most 40 core slides in 50 minutes, and take at most 55 in all', () => {
    for (const path of new Set(slides.map((slide) => slide.path))) {
      const own = slides.filter((slide) => slide.path === path)
      const core = own.filter(({ frontmatter }) => frontmatter['tags'] === 'core')
      const fix = `In ${relative(root, path)}, give a slide`
      // An appendix doesn't count toward the talk, so a presenter must be able to leave it out.
      expect(core.length, `${fix} "tags: optional"`).toBeLessThanOrEqual(path === slides[0]!.path ? 40 : 0)
      expect(totalMinutes(core), `${fix} "tags: optional" or fewer minutes`).toBeLessThanOrEqual(50)
      expect(totalMinutes(own), `${fix} fewer minutes, or remove one`).toBeLessThanOrEqual(55)
    }
  })

  test('declares its module on the first slide only', () => {
    expect(slides.map(({ frontmatter }) => frontmatter['module'])).toEqual([
      id,
      ...slides.slice(1).map(() => undefined),
    ])
  })

  test('starts a part on its first slide, and gives each slide a unique id that differs from every part name', () => {
    expect(slides[0]!.frontmatter['part']).toBeDefined()
    const names = slides.flatMap(({ id: slideId, frontmatter: { part } }) => [
      slideId,
      ...(typeof part === 'string' ? [part.toLowerCase().replace(/\W+/g, '-')] : []),
    ])
    expect(
      names.filter((name, index) => names.indexOf(name) < index),
      'Choose another id',
    ).toEqual([])
  })

  test('speaker notes refer to slides only by ids that exist, never by number or position', () => {
    const ids = slides.map(({ frontmatter }) => frontmatter['id'])
    const targets: string[] = []
    replaceSlideReferences(notes, (target) => String(targets.push(target)))
    expect(
      targets.filter((target) => !ids.includes(target)),
      'Write "slide #<id>", with an id from this deck',
    ).toEqual([])
    expect(
      notes.match(/\bslides? \d|\bthe (?:next|previous) (?:slide|demo)s?\b/gi),
      'Write "slide #<id>" instead',
    ).toBeNull()
  })

  test("the deck has at least one slide that asks a question before its title reveals the demo's result", () => {
    const questionSlides = slides.filter(({ frontmatter }) => frontmatter['asks'] !== undefined)
    // Short decks are exempt.
    expect(questionSlides.length).toBeGreaterThanOrEqual(slides.length < 20 ? 0 : 1)
  })

  test('every quiz question has one correct answer and an explanation, and the quiz slide declares a click for each step', () => {
    const questionSlides = slides.filter(({ questions }) => questions.length > 0)
    // We expect a warm-up quiz and a review quiz. Short decks are exempt.
    expect(questionSlides.length).toBeGreaterThanOrEqual(slides.length < 20 ? 0 : 2)
    for (const { title, questions, frontmatter } of questionSlides) {
      expect(frontmatter['clicks'], `Correct "clicks" on the slide "${title}"`).toBe(2 * questions.length - 1)
      for (const { question, options, because } of questions) {
        expect(
          options.filter(({ right }) => right === true),
          `Mark exactly one option as right in "${question}"`,
        ).toHaveLength(1)
        expect(options.length).toBeLessThanOrEqual(maxListLines)
        expect(countWords(because)).toBeGreaterThan(3)
      }
    }
  })

  test('has predictions with unique IDs and valid answers', () => {
    const predictions = slides.flatMap(({ prediction }) => prediction ?? [])
    expect(predictions.length).toBeGreaterThan(0)
    expect(new Set(predictions.map((prediction) => prediction.id)).size).toBe(predictions.length)
    for (const { options, answer } of predictions) {
      expect(options.length).toBeLessThanOrEqual(maxListLines)
      expect(options[answer], 'Set "answer" to an option\'s index, from 0').toBeDefined()
    }
  })

  test('names an earlier prediction in every `answers` field', () => {
    for (const [i, { frontmatter }] of slides.entries())
      if ('answers' in frontmatter)
        expect(slides.slice(0, i).map(({ prediction }) => prediction?.id)).toContain(frontmatter['answers'])
  })

  test('lists every cited source on its closing slides, within the word and line limits', () => {
    const shown = asRoutes(slides)
    const listed = slides.flatMap((slide) => {
      const { content, layout, no } = slide
      if (layout !== 'sources') return []
      expect(
        slides.slice(no).every((later) => later.layout === 'sources'),
        'Move the slides of sources to the end',
      ).toBe(true)
      const groups = [...content.matchAll(/'(\w+)'/g)].map(([, group]) => group as SourceGroup)
      const lists = sourceLists(shown, groups)
      const words = lists.flatMap(({ title, items }) => [title, ...items.map(({ name, about }) => `${name} ${about}`)])
      expect(countWords(words.join(' ')) + wordsOn(slide)).toBeLessThanOrEqual(maxWords)
      for (const { items } of lists) expect(items.length).toBeLessThanOrEqual(maxListLines)
      return lists.flatMap(({ items }) => items.map(({ name }) => name))
    })
    const used = new Set(slides.flatMap(({ frontmatter }) => sourcesOf(frontmatter)))
    expect(new Set(listed), "Add the source's group to a closing slide").toEqual(
      new Set([...used].map((source) => sources[source]!.name)),
    )
  })

  test('every code sample in the deck is tested and fits within the line limit', () => {
    for (const { content, layout } of slides) {
      const included = [...content.matchAll(/^<<< (.+)$/gm)].map(([, text]) => text!)
      if (layout === 'code-demo') {
        expect(included).toHaveLength(1)
        expect(content).toContain('<Demo ')
      }
      for (const text of included) {
        const [, path = '', region = ''] = /^(\S+\.ts)#([\w-]+) ts$/.exec(text) ?? []
        expect(region, `the named region of "${text}"`).not.toBe('')
        const file = join(folder, path)
        const lines = linesOfRegion(readFileSync(file, 'utf8'), { path, region })
        expect(lines.length, `lines of "${text}"`).toBeLessThanOrEqual(maxCodeLines)
        // A deck's own samples use real third-party packages. Any other code must come from a protocol that the demos
        // run.
        if (path.startsWith('./code/')) expect(testsMentioning(`${id}${path.slice(1)}`)).not.toEqual([])
        else expectWholeMethod(file, lines)
      }
    }
  })
})

const testFiles = readdirSync(join(root, 'tests'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !isJunk(file))
  .map((file) => ({ file, text: readFileSync(join(root, 'tests', file), 'utf8') }))

function testsMentioning(text: string): string[] {
  return testFiles.filter((test) => test.text.includes(text)).map(({ file }) => file)
}

/** Asserts that the lines are one complete method or function of an engine protocol that has tests. */
function expectWholeMethod(file: string, lines: readonly string[]): void {
  expect(relative(join(root, 'engine', 'protocols'), file)).toMatch(/^(?:[a-z-]+[\\/])?[a-z-]+\.ts$/)
  const isInClass = /^ {2}/.test(lines[0]!)
  expect(lines[0]).toMatch(isInClass ? /^ {2}[#\w]+\(.*\{$/ : /^export function \w+/)
  const end = isInClass ? '  }' : '}'
  expect(lines.at(-1)).toBe(end)
  expect(lines.slice(1, -1).filter((line) => line.startsWith(end))).toEqual([])
  const name = /^export (?:class|function) (\w+)/m.exec(isInClass ? readFileSync(file, 'utf8') : lines[0]!)?.[1]
  expect(testsMentioning(name!).some((test) => /^(?:engine|support)\b/.test(test))).toBe(true)
}
