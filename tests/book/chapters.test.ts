/** The rules that every chapter follows. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findScenario } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { courseModules } from '../../slides/modules.ts'
import { planPredictions } from '../../apps/book/build/chapter-template.ts'
import { chapterFiles, hasChapter, readChapter } from '../../apps/book/build/chapter-files.ts'
import { componentOf, demosOf } from '../../apps/book/build/chapters-plugin.ts'
import { readContents } from '../../apps/book/build/contents.ts'
import { isDemo, isFigure } from '../../apps/book/build/parse-chapter.ts'
import { essayId, findSection } from '../../apps/book/outline.ts'

const modules = courseModules.map(({ id }) => id)
const contents = readContents()

const anyOf = (...patterns: readonly RegExp[]) => new RegExp(patterns.map(({ source }) => source).join('|'), 'i')

const stageDirection = anyOf(
  /\b(?:be honest|you have \d+ seconds|likely question|right arrow)\b/,
  /\b(?:(?:this|next|previous|the) slide|slides? \d+|the (?:audience|presenter))\b/,
  /\b(?:show of hands|raise your hand|(?:talk|discuss) with a neighbor|in pairs)\b/,
)

/** Figures stack on a phone. "Left" and "right" are still fine for a tree's children or a bit's position. */
const side = anyOf(
  /\b(?:on|at) the (?:far )?(?:left|right)(?=[,.;:)]| (?:is|are|shows?|has|and|side)\b)/,
  /\b(?:left|right)(?:-hand)? (?:side|panel|figure|picture|view|demo|run|chart|network|one)\b(?! (?:peer|node))/,
  /\bside by side/,
)

test('every module has a chapter', () => {
  expect(modules.filter((module) => !hasChapter(module))).toEqual([])
})

describe.each(chapterFiles().map(({ id }) => id))('chapter %s', (id) => {
  const chapter = readChapter(id)
  const { module } = chapter
  const blocks = chapter.sections.flatMap(({ heading, blocks: body }) => [heading, ...body])
  const matches = (pattern: RegExp): string[] =>
    blocks.flatMap(({ text }) => text.split(/(?<=[.?!]) /)).filter((sentence) => pattern.test(sentence))

  test('has 2,000 to 4,300 words', () => {
    expect(chapter.words).toBeGreaterThanOrEqual(2000)
    expect(chapter.words).toBeLessThanOrEqual(4300)
  })

  test('opens with a paragraph, and has a paragraph before each figure', () => {
    expect(blocks[1]?.tag).toBe('p')
    const bare = blocks.filter((block, i) => isFigure(block) && blocks[i - 1]!.tag !== 'p')
    expect(bare.map(({ tokens }) => tokens[0]!.content)).toEqual([])
  })

  test('has no stage directions', () => {
    expect(matches(stageDirection)).toEqual([])
  })

  test("doesn't refer to figures as left or right", () => {
    expect(matches(side)).toEqual([])
  })

  test.skipIf(id === essayId)('cites sources, and has a lab and a list of sources', () => {
    expect(chapter.cited.size).toBeGreaterThan(0)
    expect(blocks.map(({ tag }) => tag)).toEqual(expect.arrayContaining(['LabStart', 'SourceList']))
  })

  test.runIf(/^0[1-8]-/.test(id))('has a tour of three to five line ranges in a real client', () => {
    const tour = chapter.sections.find(({ title }) => title.startsWith('Read the real code'))
    const markdown = tour?.blocks.flatMap(({ tokens }) => tokens.map(({ content }) => content)).join('')
    expect(markdown?.match(/\/blob\/[\da-f]{40}\/\S+#L\d+-L\d+/g)?.length).toBeOneOf([3, 4, 5])
  })

  test('opens each demo on a chosen frame, unless it runs the reader’s own code', () => {
    const demos = blocks.filter(isDemo).map(({ tokens }) => tokens[0]!.content)
    expect(demos.filter((tag) => !/:at=|protocol="lab"/.test(tag))).toEqual([])
  })

  test('compiles, and resolves each of its predictions', async () => {
    await expect(componentOf(chapter)).resolves.toContain('<template>')
    expect(planPredictions(chapter)).toHaveLength(blocks.filter(({ tag }) => tag === 'PredictResult').length)
  })

  test('uses only parameters and metrics that its scenarios have', async () => {
    for (const { specs, headline, costs = [] } of await demosOf(chapter)) {
      const { parameters, measures } = findScenario(specs[0]!.scenario)
      const used = specs.flatMap((spec) => Object.keys(spec.parameters ?? {}))
      expect(Object.keys(parameters)).toEqual(expect.arrayContaining(used))
      expect(measures.map(({ name }) => name)).toEqual(expect.arrayContaining([headline ?? [], costs].flat()))
    }
  })

  test('links only to chapters and sections that exist', () => {
    const inline = blocks.flatMap(({ tokens }) => tokens).flatMap(({ children }) => children ?? [])
    const links = inline.flatMap((token) => token.attrGet('href') ?? [])
    const broken = links.filter((link) => {
      const [isInternal, target = id, anchor] = /^(?:\.\.\/(\d[\w-]+)\/?|(?=#))(?:#(.*))?$/.exec(link) ?? []
      if (isInternal === undefined) return !/^(?:https?:|\.\.\/)/.test(link)
      if (anchor === undefined || !hasChapter(target)) return !hasChapter(target)
      return findSection(contents, target, anchor) === undefined
    })
    expect(broken).toEqual([])
  })

  test.skipIf(id === essayId)("has its numbers checked by its deck's test file", () => {
    expect(existsSync(join(import.meta.dirname, `${module}.ts`))).toBe(true)
    const dir = join(import.meta.dirname, '..', 'slides', module)
    const path = ['slides.test.ts', 'slides.release.test.ts'].map((name) => join(dir, name)).find(existsSync)
    const deckTest = readFileSync(path, 'utf8')
    expect(deckTest).toContain(`import '../../book/${module}.ts'`)
  })
})
