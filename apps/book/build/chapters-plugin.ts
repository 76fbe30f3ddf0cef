import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Plugin } from 'vite'
import { deckPath } from '../../../course/decks/deck-link.ts'
import { findContents } from '../../../course/modules/find-modules.ts'
import { extractDemos, type SlideDemo } from '../../../recording/extract-demos.ts'
import { readText } from '../../../shared/read-text.ts'
import { courseModules } from '../../../slides/modules.ts'
import type { SearchEntry } from '../search-entries.ts'
import type { Still } from '../stills/still.ts'
import { strings } from '../strings.ts'
import { chapterError, chapterFile, chapterFiles, projectRoot, readChapter } from './chapter-files.ts'
import { chapterTemplate } from './chapter-template.ts'
import { readContents } from './contents.ts'
import { findExplanations, searchEntriesOf } from './explanations.ts'
import { findComponent } from './find-component.ts'
import { htmlOf, type Chapter } from './parse-chapter.ts'
import type { Renderer } from './renderer.ts'

const slides = join(projectRoot, 'slides')
const course = 'virtual:course'
const search = 'virtual:search'
const explanations = 'virtual:explanations'
const stills = /^\0?virtual:chapter-stills\/([\w-]+)$/
/** A chapter's virtual component lives next to its Markdown file so that its relative imports resolve. */
const component = /\/__chapter-([\w-]+)\.vue$/

export const chapterComponent = (id: string): string =>
  join(projectRoot, dirname(chapterFile(id).path), `__chapter-${id}.vue`).replaceAll('\\', '/')

/** The home page and the search link to these modules' decks instead. */
function deckOnlyModules(): typeof courseModules {
  const inBook = new Set(chapterFiles().map(({ module }) => module))
  return courseModules.filter(({ id }) => !inBook.has(id) && existsSync(join(slides, id, 'slides.md')))
}

/**
 * Compiles each chapter into a component, and provides the list of chapters, their search index, and the glossary's links.
 *
 * @param renderer draws the stills. With `fetch`, the pages fetch them instead, and with undefined they have none.
 */
export function chaptersPlugin(renderer: Renderer | 'fetch' | undefined): Plugin {
  return {
    name: 'peerlab:chapters',
    enforce: 'pre',
    resolveId(id) {
      if (id === course || id === search || id === explanations || stills.test(id)) return `\0${id}`
      return component.test(id) ? chapterComponent(component.exec(id)![1]!) : undefined
    },
    async load(id) {
      if (id === `\0${course}`) return listOfChapters()
      if (id === `\0${search}`) return searchIndex()
      if (id === `\0${explanations}`) return await explanationLinks()
      const [, module] = component.exec(id) ?? []
      if (module !== undefined) return await inChapter(module, () => componentOf(readChapter(module)))
      const [, stillsModule] = stills.exec(id) ?? []
      if (stillsModule === undefined) return undefined
      if (renderer === undefined) return 'export default []'
      if (renderer === 'fetch') {
        const file = JSON.stringify(join(projectRoot, 'apps/book/stills/fetch-stills.ts'))
        return `import { fetchStills } from ${file}\nexport default fetchStills(${JSON.stringify(stillsModule)})`
      }
      const emit = (name: string, source: string): string => {
        this.emitFile({ type: 'asset', fileName: `stills/${name}`, source })
        return `read/stills/${name}`
      }
      return `export default ${JSON.stringify(await drawStills(stillsModule, renderer, emit))}`
    },
    async buildEnd(error) {
      if (error !== undefined && renderer !== 'fetch') await renderer?.close()
    },
    handleHotUpdate({ file, server }) {
      if (!/\/(?:chapter[\w-]*|essay)\.md$/.test(file)) return
      server.moduleGraph.invalidateAll()
      server.hot.send({ type: 'full-reload' })
    },
    configureServer({ watcher }) {
      watcher.add(chapterFiles().map(({ path }) => join(projectRoot, path)))
    },
  }
}

/** @param emit saves an image and returns its path relative to the site root */
export function drawStills(
  chapter: string,
  renderer: Renderer,
  emit: (name: string, svg: string) => string,
): Promise<Still[]> {
  return inChapter(chapter, async () => {
    const demos = await demosOf(readChapter(chapter))
    return await Promise.all(demos.map((demo) => renderer.draw(withChapterDefaults(demo), emit)))
  })
}

/** A chapter prints the end of a run, with only the metrics that it asks for. */
function withChapterDefaults({ at = Infinity, headline = '', costs = [], ...demo }: SlideDemo): SlideDemo {
  return { ...demo, at, headline, costs }
}

async function inChapter<T>(module: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (cause) {
    throw chapterError(module, cause)
  }
}

/** Returns a chapter's demos and comparisons, in order. */
export function demosOf({ id, script, sections }: Chapter): ReturnType<typeof extractDemos> {
  const tokens = sections.flatMap(({ blocks }) => blocks).flatMap((block) => block.tokens)
  return extractDemos([script, ...tokens.map(htmlOf)].join('\n'), join(projectRoot, chapterFile(id).path))
}

/** Returns the source of a chapter's component. Throws if the chapter uses a component that doesn't exist. */
export async function componentOf(chapter: Chapter): Promise<string> {
  const { id, script, cited } = chapter
  const dir = dirname(chapterFile(id).path)
  let demos = 0
  const template = (await chapterTemplate(chapter))
    // A comparison is a demo with variants.
    .replace(/<(?:Demo|Compare)\b/g, () => `<Demo :still="chapterStills[${demos++}]"`)
    .replaceAll('</Compare>', '</Demo>')
    .replace(/<SourceList\b/g, (tag) => `${tag} :sources="chapterSources"`)
    // Vite bundles only the images whose paths start with a dot. As in a deck, a leading slash means public/.
    .replace(/(<img\b[^>]*?\ssrc=")(?![a-z]+:|\/\/|\.)(\/?)/gi, (_, start, slash) => `${start}./${slash && 'public/'}`)
  const files = componentsIn(template)
    .filter((name) => !script.includes(`import ${name} `))
    .map((name) => {
      const file = findComponent(dir, name)
      if (file === undefined) throw new Error(`Unknown component <${name}>. Create ${dir}/figures/${name}.vue.`)
      return { name, file }
    })
  const code = [script, template, ...files.map(({ file }) => readText(file))].join('\n')
  // A component in the text has to be there for hydration, but one in a figure or demo can wait for the reader.
  const eager = componentsIn(template.replace(/(<(Figure|Demo)\b(?:[^>"]|"[^"]*")*(?<!\/)>)[^]*?<\/\2>/g, '$1'))
  const isLazy = (name: string): boolean => !eager.includes(name) && files.some((each) => each.name === name)
  const withUses = template.replace(
    /<Figure\b([^]*?<\/Figure>)/g,
    (_, rest: string) => `<Figure :uses="[${componentsIn(rest).filter(isLazy).join(', ')}]"${rest}`,
  )
  const lines = [
    `import { lazyComponent } from ${JSON.stringify(join(projectRoot, 'apps/book/chapter/lazy-component.ts'))}`,
    ...(namesModuleScenario(code)
      ? [`import ${JSON.stringify(join(projectRoot, 'course/modules/module-scenarios.ts'))}`]
      : []),
    ...files.map(({ name, file }) =>
      isLazy(name)
        ? `const ${name} = lazyComponent(() => import(${JSON.stringify(file)}))`
        : `import ${name} from ${JSON.stringify(file)}`,
    ),
    `import chapterStills from 'virtual:chapter-stills/${id}'`,
    script,
    `const chapterSources = ${JSON.stringify([...cited.values()])}`,
  ]
  return `<script setup lang="ts">\n${lines.join('\n')}\n</script>\n<template>\n${withUses}\n</template>`
}

function componentsIn(template: string): string[] {
  return [...new Set(Array.from(template.matchAll(/<([A-Z]\w+)/g), ([, name]) => name!))]
}

/**
 * A figure may run a module's scenario by its ID before any player has loaded and registered it. We don't register the
 * scenarios in every chapter, because the page would have to wait for the engine.
 */
function namesModuleScenario(code: string): boolean {
  return findContents([join(slides, '..')]).scenarios.some(
    ({ id }) => code.includes(`'${id}'`) || code.includes(`"${id}"`),
  )
}

function listOfChapters(): string {
  const entries = readContents().map(
    (chapter) =>
      `{ ...${JSON.stringify(chapter)}, load: () => import(${JSON.stringify(chapterComponent(chapter.id))}) }`,
  )
  const decks = deckOnlyModules().map(({ id, title, question }) => ({ id, title, question }))
  return `export const chapters = [${entries.join(',')}]\nexport const decks = ${JSON.stringify(decks)}`
}

function searchIndex(): string {
  const entries = readContents().flatMap(({ id, title }) => searchEntriesOf(readChapter(id), title))
  const decks = deckOnlyModules().map(({ id, title, question }): SearchEntry => ({
    name: title,
    about: strings.slides,
    path: deckPath(id),
    text: question,
  }))
  return `export const entries = ${JSON.stringify([...entries, ...decks])}`
}

async function explanationLinks(): Promise<string> {
  const byModule = courseModules.map(async (module) => {
    const chapters = chapterFiles().filter((file) => file.module === module.id)
    const sections = chapters.flatMap(({ id }) => searchEntriesOf(readChapter(id), module.title))
    const found = await inChapter(module.id, async () => findExplanations(module, sections))
    const links = Array.from(found, ([entry, { name, path }]) => [entry, { name, path }] as const)
    return [module.id, Object.fromEntries(links)] as const
  })
  return `export const explanations = ${JSON.stringify(Object.fromEntries(await Promise.all(byModule)))}`
}
