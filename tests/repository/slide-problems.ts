/** The house style's rules for a single slide. Each message says how to fix the slide. */
import { join } from 'node:path'
import { camelize } from 'vue'
import { projectRoot } from '../../cli/shared/project.ts'
import { findTags } from '../../shared/component-tags.ts'
import { sources } from '../../slides/modules.ts'
import { sourcesOf } from '../../slides/theme/deck/slide-sources.ts'
import { readMembers, withoutMarker } from '../support/read-members.ts'
import { countWords, listLengths, wordsOn, type Slide } from '../support/decks.ts'
import { memoize } from '../support/memoize.ts'
import { countPresses } from '../support/presses.ts'

export const maxWords = 60
export const maxListLines = 5
/** The word limit for each cue, which the presenter has to read while speaking. */
const maxCueWords = 24

/** How the speaker notes spell each duration. */
const durations = new Map<unknown, string>([
  [0.25, 'A quarter of a minute'],
  [0.5, 'Half a minute'],
  [1, 'One minute'],
  [1.5, 'One and a half minutes'],
  [2, 'Two minutes'],
  [2.5, 'Two and a half minutes'],
  [3, 'Three minutes'],
  [4, 'Four minutes'],
  [5, 'Five minutes'],
])

const propsOf = memoize((name: string) => readMembers(join(projectRoot, `ui/demo/${name}.vue`)).map(withoutMarker))

export async function slideProblems(slide: Slide): Promise<string[]> {
  const { questions, markdown, path, frontmatter } = slide
  // A plan can drop some of a quiz's questions, so its script has no presses.
  const presses = questions.length > 1 ? 0 : await countPresses(markdown, path, frontmatter['clicks'])
  return [...frontmatterProblems(slide), ...contentProblems(slide), ...notesProblems(slide, presses)]
}

function* frontmatterProblems({ frontmatter, prediction, layout, content }: Slide): Generator<string> {
  const { id, tags, minutes, asks, clicks, measured } = frontmatter
  if (typeof id !== 'string' || !/^[a-z][a-z\d-]*$/.test(id))
    yield 'Set a lowercase ID in the front matter, such as "id: slow-peers".'
  if (tags !== 'core' && tags !== 'optional') yield 'Set "tags: core" or "tags: optional" in the front matter.'
  if (!durations.has(minutes)) yield `Set "minutes" in the front matter to one of ${[...durations.keys()].join(', ')}.`
  if (prediction !== undefined && Number(minutes) < 1.5) yield 'Set "minutes" to at least 1.5, to leave time to vote.'

  if (asks !== undefined) {
    // A demo's beats come before its only click, but each of a figure's steps is a click.
    const hasClick = /<(?:Demo|Compare) /.test(content) ? clicks === 1 : Number(clicks) >= 1
    if (layout !== 'demo' || !hasClick) yield 'Set "layout: demo" and "clicks: 1", so that a click answers "asks".'
    if (!/^.{10,50}\?$/.test(asks as string)) yield 'Make "asks" a question of 10 to 50 characters.'
  }

  const cited = sourcesOf(frontmatter)
  for (const source of cited) if (!(source in sources)) yield `Add "${source}" to sources.ts, or correct its spelling.`
  if (/\bseeds? \d/i.test(String(measured))) yield 'Move the seed from "measured" to the notes.'
  const hasFigures = layout !== 'demo' && /^\||\$|<\w*(?:Chart|Curve|Sequence)\b/m.test(content)
  if (hasFigures && cited.length === 0 && typeof measured !== 'string')
    yield 'Back up the table, formula, or diagram with "sources" or "measured" in the front matter.'
}

function* contentProblems(slide: Slide): Generator<string> {
  const { title, content } = slide
  if (title === '') yield 'Add a title, on a line that starts with "# ".'
  if (wordsOn(slide) > maxWords) yield `Cut the text from ${wordsOn(slide)} words to ${maxWords}.`
  for (const length of listLengths(slide))
    if (length > maxListLines) yield `Cut the list or table from ${length} lines to ${maxListLines}.`
  if (content.includes('<Quiz') && /\b(?:\d+|two|three|four|five|six|seven|eight) questions/i.test(title))
    yield 'Remove the number of questions from the title, because a plan can drop some.'
  for (const { name: tag, attributes } of findTags(content, ['Demo', 'Compare'])) {
    const props = propsOf(tag)
    const unknown = attributes.find(
      ({ name }) => !/^(?:class|style|v-.+)$/.test(name) && !props.includes(camelize(name)),
    )
    if (unknown !== undefined) yield `<${tag}> has no prop "${unknown.name}". Use one of: ${props.join(', ')}.`
  }
  for (const [tag] of content.matchAll(/<[A-Z](?:[^>"]|"[^"]*")*>/g)) {
    const names = Array.from(tag.replace(/"[^"]*"/g, '""').matchAll(/\s:?([:@\w-]+)=/g), ([, name]) => name)
    const repeated = names.find((name, index) => names.indexOf(name) < index)
    if (repeated !== undefined) yield `Remove the second "${repeated}" attribute, which would break the build.`
  }
}

function* notesProblems({ notes, layout, frontmatter }: Slide, presses: number): Generator<string> {
  const script = notes.startsWith('- **SAY** ') ? notes.split('\n\n')[0]!.split('\n') : []
  if (script.length === 0) yield 'End the slide with notes between <!-- and -->, and start them with "- **SAY** …".'
  for (const line of script) {
    if (!/^- \*\*(?:SAY|ASK|NEXT|DO|SEE)\*\* \S/.test(line))
      yield `Start "${line}" with a cue (SAY, ASK, NEXT, DO, or SEE), or put a blank line before it.`
    else if (countWords(line) > maxCueWords) yield `Split "${line}" into cues of at most ${maxCueWords} words.`
    else if (/^- \*\*SAY\*\* (?:the|each|that) /.test(line)) yield `Make "${line}" a DO cue, because SAY is read aloud.`
  }
  const cues = notes.split('**NEXT**').length - 1
  if (cues !== presses)
    yield `Write one NEXT cue for each press. The slide takes ${presses}, and its notes have ${cues}.`

  const duration = durations.get(frontmatter['minutes'] ?? 1)
  if (duration !== undefined && /^[A-Z][a-z ]+ minutes?(?=[ .,])/m.exec(notes)?.[0] !== duration)
    yield `Start the notes' second paragraph with the slide's minutes, spelled out: "${duration}."`
  if (layout !== 'quiz' && layout !== 'sources' && !/Likely question: "[^"]+\?" Answer: [A-Za-z]/.test(notes))
    yield 'End the notes with a line such as: Likely question: "Why?" Answer: because …'
  if (/\b(?:votes? for|answer|option) [A-D]\b/.test(notes))
    yield "In the notes, quote an option's text instead of its letter, which changes when the options are reordered."
}
