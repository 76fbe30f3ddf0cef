import { hash } from 'node:crypto'
import { parse } from 'node:path'
import { defaultMinutes } from '../../../course/decks/assemble-slides.ts'
import { slugOf, uniqueIds } from '../../../course/decks/slide-ids.ts'
import type { OwnComponent, OwnSlide } from '../../../course/decks/workshops.ts'
import { fileKinds, structureLimits } from '../../../shared/file-limits.ts'
import type { PlanNotes } from './check-references.ts'
import type { OwnDemo } from './module-demos.ts'
import { extractComponent } from './own-component.ts'
import type { Fail, PlanFiles } from './plan-files.ts'
import { renderMarkdown } from './render-markdown.ts'
import { splitSlides, type MarkdownSlide } from './split-slides.ts'
import { errorAt, parseYaml, quote, quotePath } from '../../shared/yaml-file.ts'

export interface OwnDeck {
  readonly slides: readonly OwnSlide[]
  readonly notes: readonly PlanNotes[]
  readonly demos: readonly OwnDemo[]
}

export interface OwnSlidesOptions {
  readonly files: PlanFiles
  readonly fail: Fail
  /** Keeps the ids apart if two files have the same name. */
  readonly uniqueName?: (name: string) => string
  /** The slides to leave out, by the ids that they have if no other file has the same name. */
  readonly skippedIds?: readonly string[]
}

/** Renders one of the presenter's Markdown files. This happens when a command starts, so it needs no Slidev build. */
export function readOwnSlides(
  path: string,
  { files, fail, uniqueName = uniqueIds(), skippedIds = [] }: OwnSlidesOptions,
): OwnDeck {
  const sources = splitSlides(files.text(path, fileKinds.planSlides, fail))
  if (sources.length === 0) throw fail(`${quotePath(path)} has no slides.`, 'Add a heading to it, such as: # Welcome')
  if (sources.length > structureLimits.slides)
    throw fail(`${quotePath(path)} has more than ${structureLimits.slides} slides.`, 'Split it into several files.')
  const fileName = slugOf(parse(path).name) || 'slides'
  const name = uniqueName(fileName)
  const uniqueId = uniqueIds()
  const demos = new Map<number, OwnDemo>()
  const slides = sources.map((source, index): OwnSlide => {
    const frontmatter = parseYaml(path, source.frontmatter, source.line)
    const fields = frontmatter.isEmpty ? {} : frontmatter.fields(['id', 'title', 'minutes'], 'For example: minutes: 2')
    assertNoStrayFrontmatter(path, source)
    const content = { path, text: source.content, line: source.contentLine }
    const { component, line = Infinity, rest } = extractComponent(content)
    const { heading, ...rendered } = renderMarkdown({ ...content, text: rest, deck: name }, files, {
      splitLine: line,
      hasClicks: true,
    })
    const componentLine = content.line + line - 1
    if (component !== undefined && rendered.clicks > 0)
      throw errorAt(
        path,
        componentLine,
        `A slide can't have both clicks and a <${component.name}>.`,
        'Move one of them to a slide of its own.',
      )
    if (component?.name === 'Demo')
      demos.set(index, { scenario: component.props['scenario'] as string, path, line: componentLine })
    const title = fields.title?.text() ?? heading ?? parse(path).name
    const wantedId = slugOf(fields.id?.text() ?? title.replace(/[\u2066\u2069]/g, '')) || 'slide'
    const id = uniqueId(wantedId)
    if (fields.id !== undefined && id !== wantedId)
      throw fields.id.error(`An earlier slide already has the id ${quote(wantedId)}.`, 'Give each slide its own id.')
    return {
      id: `${name}/${id}`,
      title,
      minutes: fields.minutes?.minutes() ?? defaultMinutes,
      ...rendered,
      component: component && withVoteId(component, `${name}/${id}`),
      notesHtml: renderMarkdown({ path, text: dedent(source.notes), line: source.notesLine, deck: name }, files).html,
    }
  })
  const isShown = (index: number): boolean => !skippedIds.includes(slides[index]!.id.replace(name, fileName))
  return {
    slides: slides.filter((_, i) => isShown(i)),
    demos: [...demos].flatMap(([i, demo]) => (isShown(i) ? demo : [])),
    notes: sources
      .filter((_, i) => isShown(i))
      .map(({ notes, notesLine }) => ({ path, text: notes, line: notesLine, deck: name })),
  }
}

/** Mistyped front matter would become the slide's first paragraph. */
function assertNoStrayFrontmatter(path: string, { content, contentLine }: MarkdownSlide): void {
  const [stray] = /^(?:(?:id|title):.*|[Mm]inutes *: *[\d.]+(?= *(?:\n|$)))/.exec(content) ?? []
  if (stray !== undefined)
    throw errorAt(
      path,
      contentLine,
      `Can't read ${quote(stray)} as front matter.`,
      'Put it between two --- lines, with a lowercase key and a space after the colon, as in "minutes: 2".',
    )
}

/** Markdown would show indented notes as a code block. */
function dedent(text: string): string {
  const [first = '', ...rest] = text.split('\n')
  const indent = Math.min(...rest.map((line) => line.search(/\S/)).filter((column) => column >= 0))
  return [first.trimStart(), ...rest.map((line) => line.slice(indent))].join('\n')
}

/** A saved vote is an option's index, so a question whose options were edited must not inherit the old votes. */
function withVoteId({ name, props }: OwnComponent, slideId: string): OwnComponent {
  if (name === 'Demo' || name === 'DrawnNetwork') return { name, props }
  const id = `plan ${hash('sha256', JSON.stringify([slideId, props['options']])).slice(0, 16)}`
  const question = { id, question: '', ...props }
  return { name, props: name === 'Poll' ? question : { prediction: question, reveal: true } }
}
