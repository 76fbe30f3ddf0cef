/** The tests that read a file, or load it by name. Vitest can't find these, because it only follows imports. */
import { globSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { projectRoot } from '../../cli/shared/project.ts'
import type { Change } from './changes.ts'

export interface Reader {
  /** The start of the test files' paths in tests/. */
  readonly prefix: string
  /** Selects the release tests instead of those that a push runs. */
  readonly isRelease?: true
  /** A pattern for the cases to run, in a file that repeats for each deck, lab, or scenario. */
  readonly cases?: string
}

export const push = (...prefixes: string[]): Reader[] => prefixes.map((prefix) => ({ prefix }))
const release = (...prefixes: string[]): Reader[] => prefixes.map((prefix) => ({ prefix, isRelease: true }))
const only = (cases: string, readers: Reader[]): Reader[] => readers.map((reader) => ({ ...reader, cases }))

const plans = push('course/plans/', 'course/decks/workshops', 'cli/present/plan/show-plan.test', 'docs/presenting')

const deckNumbers = (id: string): Reader[] => [
  ...push(`slides/${id}/slides`),
  ...release(`slides/${id}/`),
  ...only(id, release('slides/scripts')),
]

const deckText = (id: string): Reader[] => [
  ...plans,
  ...deckNumbers(id),
  ...push('repository/deck-', 'repository/course-lists', 'repository/module-names', 'slides/theme/code/executions'),
  ...push('cli/present/plan/module-steps', 'cli/present/plan/presentation', 'cli/present/plan/own-slides'),
]

/** The walk has to build the site, which takes longer than all of the rest. */
const deckPictures = (id: string): Reader[] => [
  ...push(`slides/${id}/`, 'slides/close-ups'),
  ...only(id, [...push('slides/figures'), ...release('e2e/slides/walk')]),
]

const chapter = (id: string): Reader[] =>
  push('book/', 'apps/book/search-index', 'repository/module-names', `slides/${id}/slides`)

const labText = (id: string): Reader[] => [
  ...push('cli/labs/course/check-steps', 'cli/labs/languages/translate'),
  ...push('cli/labs/check-screen', 'cli/vitest/task-text', 'labs/hints', ...mentioning(`labs/${id}`, 'README')),
  ...push(...(id.startsWith('16') ? ['labs/incidents/rules'] : [])),
  ...only(exactly(id), push('cli/labs/watch/task-screen')),
]

const labCode = (id: string): Reader[] => [
  ...labText(id),
  ...push(`labs/${id}/`, 'e2e/course/starters', 'course/labs/', 'repository/rule-ids'),
  ...push(...(id.startsWith('16') ? ['labs/incidents/'] : [])),
  ...only(exactly(id), [...push('labs/examples', 'e2e/course/labs-'), ...release('slides/lab-pictures')]),
]

/** Grades every known-wrong solution, valid design, and released solution. */
const labChecks = (id: string): Reader[] => only(exactly(id), release('e2e/course/labs-', 'released/grades.sampled'))

const scenario = (module: string): Reader[] => [
  ...deckNumbers(module),
  ...push(`engine/scenarios/${module}/`, 'tools/reference/'),
  ...only(scenarioIds(module).map(exactly).join('|'), release('engine/scenarios/registry')),
]

const page = (name: string): Reader[] => [
  ...push('repository/links', 'repository/module-names', 'apps/book/manual', 'docs/examples', 'tools/reference/'),
  ...push(...mentioning('{docs,repository,shared,course,cli/present/plan}', `${name}.md'`)),
  ...only(`${name}.md`, push('docs/guides')),
]

/** Any Markdown file, except for the course's content, templates, and fixtures. */
export const manualPage =
  /^(?!(?:labs|slides|solutions)\/\d|slides\/course|tests\/.*\/.*\/|.*\/(?:new-module|essay)\/)(\w.*)\.md$/

/** Every matching row applies. It gets the text that its pattern captures. */
const table: readonly (readonly [path: RegExp, readers: (captured: string, change: Change) => Reader[]])[] = [
  [
    /^slides\/(\d[\w-]+)\/slides\.md$/,
    (id, { isRewording }) => [...deckText(id), ...(isRewording ? [] : deckPictures(id))],
  ],
  [/^slides\/(\d[\w-]+)\/chapter[\w-]*\.md$/, chapter],
  [/^slides\/(\d[\w-]+)\/.*\.(?:ts|vue)$/, (id) => [...deckText(id), ...deckPictures(id), ...chapter(id)]],
  [/^slides\/(\d+)[\w-]+\/lab\//, (number) => only(`${number}[a-z]?-`, release('slides/lab-pictures'))],
  [
    /^slides\/course\.md$/,
    () => [...plans, ...push('repository/deck-', 'repository/course-lists', 'cli/present/plan/')],
  ],
  [/^course\/plans\/.*\.yaml$/, () => [...plans, ...push('cli/present/plan/presentation', 'docs/examples')]],
  [/^(?:labs|solutions)\/(\d[\w-]+)\/(?:README|tasks|answers)\.md$/, labText],
  [/^sdk\/starters\/.*\/text\.yaml$/, () => push('cli/labs/languages/')],
  [/^(?:labs|solutions)\/(\d[\w-]+)\/.*\.(?:ts|json)$/, labCode],
  [/^labs\/(\d[\w-]+)\/contract\//, labChecks],
  [/^solutions\/(\d[\w-]+)\/.*\.ts$/, labChecks],
  [/^labs\/message-board\//, () => push('labs/message-board/', 'cli/labs/workspace/message-board-files')],
  [/^engine\/scenarios\/(\d[\w-]+|incidents)\/.*\.ts$/, scenario],
  [
    /^engine\/(?:core|protocols|scenarios)\/.*\.ts$|^tests\/support\/known-runs\.json$/,
    () => push('engine/scenarios/registry.known-runs'),
  ],
  [/^apps\/book\/essay\/essay\.md$/, () => push('book/essay')],
  [manualPage, page],
  [/^tests\/(.*)\/snapshots\//, (dir) => push(...mentioning(dir, 'snapshots/', '*'))],
]

export function readersOf(change: Change): Reader[] {
  return table.flatMap(([path, readers]) => {
    const match = path.exec(change.file)
    return match === null ? [] : readers(match[1] ?? '', change)
  })
}

/** Keeps `03-gossip` from also selecting its challenge. */
function exactly(id: string): string {
  return `${id}(?![\\w-])`
}

/** Lists the test files in a directory of tests/ whose source contains a text. */
function mentioning(dir: string, text: string, names = '**/*'): string[] {
  const cwd = join(projectRoot, 'tests')
  return globSync(`${dir}/${names}.test.ts`, { cwd })
    .filter((file) => readFileSync(join(cwd, file), 'utf8').includes(text))
    .map((file) => file.replaceAll(sep, '/'))
}

/** Reads the source instead of loading it, because the change may have broken it. */
function scenarioIds(module: string): string[] {
  const cwd = join(projectRoot, 'engine', 'scenarios', module)
  const sources = globSync('**/*.ts', { cwd }).map((file) => readFileSync(join(cwd, file), 'utf8'))
  return sources.flatMap((source) => source.match(/(?<=^ {2}id: ')[\w-]+/gm) ?? [])
}
