/** The tests that read a file, or load it by name. Vitest can't find these, because it only follows imports. */
import { globSync, readFileSync } from 'node:fs'
import { basename, join, sep } from 'node:path'
import { projectRoot } from '../../cli/shared/project.ts'
import type { Change } from './changes.ts'

export interface Reader {
  /** The start of the test files' paths in tests/. */
  readonly prefix: string
  /** Selects the release tests instead of those that a push runs. */
  readonly isRelease?: true
  /** A pattern for the tests to run: the ID of a deck, lab, or scenario, or a few words of a title. */
  readonly cases?: string
}

export const push = (...prefixes: string[]): Reader[] => prefixes.map((prefix) => ({ prefix }))
const release = (...prefixes: string[]): Reader[] => prefixes.map((prefix) => ({ prefix, isRelease: true }))
export const only = (cases: string, readers: Reader[]): Reader[] => readers.map((reader) => ({ ...reader, cases }))

const plans = push('course/plans/', 'course/decks/workshops', 'cli/present/plan/show-plan.test', 'docs/presenting')

/** These depend on which slides and demos exist, but not on their wording. */
const outline = [
  ...push('cli/main.test', 'cli/main.misuse', 'cli/present/plan/', 'cli/present/export/export-deck'),
  ...push('docs/examples', 'recording/recording-path'),
]

const demoTags = only('the built-in modules', push('cli/present/course-tree/check-decks'))
const mentionedFiles = only('every file that a lab mentions', push('cli/labs/workspace/update-workspace.slow'))
const book = [
  ...push('book/', 'apps/book/explanations', 'apps/book/search-index', 'apps/book/build.slow'),
  ...only('the times of the chapters', push('docs/guides')),
]

/** These compare submissions with the answers, in each language. */
const similarity = push(
  'cli/class/compare-candidates',
  'cli/class/similarity/similarity.edges',
  'cli/class/similarity/lab-similarity',
)
const translations = [...similarity, ...push('cli/labs/languages/', 'cli/labs/grade-submission')]
const workspaces = push(
  'cli/commands/init',
  'cli/labs/workspace/message-board-files',
  'cli/setup/student-repo/student-files',
)

/** The tests of other features that use a lab's text as their example. */
const labExamples: Readonly<Record<string, Reader[]>> = {
  '00-hello': push('cli/labs/languages/'),
  '03-gossip': [...translations, ...workspaces],
  '06a-multiaddr': push('cli/main.course'),
  '06c-wire': similarity,
  '07-nat': similarity,
  '08-dos': workspaces,
}

const deckNumbers = (id: string): Reader[] => [
  ...push(...mentioning(`slides/${id}`, 'deck-numbers')),
  ...release(`slides/${id}/`),
  ...only(id, release('slides/scripts')),
]

const deckText = (id: string): Reader[] => [
  ...plans,
  ...demoTags,
  ...deckNumbers(id),
  ...push('cli/present/start/decks', ...mentioning(`slides/${id}`, ".md'")),
  ...push('repository/deck-', 'repository/course-lists', 'repository/module-names', 'slides/theme/code/executions'),
  ...push('cli/present/plan/module-steps', 'cli/present/plan/presentation', 'cli/present/plan/own-slides'),
]

/** The walk has to build the site, which takes longer than all of the rest. */
const deckPictures = (id: string): Reader[] => [
  ...push(`slides/${id}/`, 'slides/close-ups'),
  ...only(id, [...push('slides/figures'), ...release('e2e/slides/walk')]),
]

const chapter = (id: string): Reader[] => [
  ...book,
  ...demoTags,
  ...push('repository/module-names', `slides/${id}/slides`),
]

const labText = (id: string): Reader[] => [
  ...push('cli/labs/course/check-steps', 'cli/labs/languages/translate'),
  ...push('cli/labs/check-screen', 'cli/vitest/task-text', 'labs/hints', ...mentioning(`labs/${id}`, 'README')),
  ...push(...(id.startsWith('16') ? ['labs/incidents/rules'] : [])),
  ...only(exactly(id), push('cli/labs/watch/task-screen', 'apps/practice/lab-readme')),
  ...mentionedFiles,
  ...(labExamples[id] ?? []),
]

const labReadme = (id: string): Reader[] => [
  ...push('repository/links'),
  ...only(exactly(id), [...push('docs/examples', 'apps/practice/practice'), ...release('labs/readmes')]),
  ...only('the README', [...push('course/labs/guesses'), ...release(...mentioning(`labs/${id}`, 'README.md'))]),
]

const labCode = (id: string): Reader[] => [
  ...labText(id),
  ...push(`labs/${id}/`, 'e2e/course/starters', 'course/labs/', 'repository/rule-ids'),
  ...push(...(id.startsWith('16') ? ['labs/incidents/'] : [])),
  ...only(exactly(id), [...push('labs/examples', 'e2e/course/labs'), ...release('slides/lab-pictures')]),
]

/** Grades every known-wrong solution, valid design, and released solution. */
const labChecks = (id: string): Reader[] => [
  ...only(exactly(id), release('e2e/course/labs', 'released/grades')),
  ...only(`^sandbox.*${exactly(id)}`, release('e2e/browser/labs-')),
]

const scenario = (module: string): Reader[] => [
  ...deckNumbers(module),
  ...push(`engine/scenarios/${module}/`, 'tools/reference/'),
  ...only(scenarioIds(module).map(exactly).join('|'), release('engine/scenarios/registry')),
]

const page = (name: string): Reader[] => [
  ...push('repository/links', 'repository/module-names', 'apps/book/manual', 'docs/examples', 'tools/reference/'),
  ...push(...mentioning('{docs,repository,shared,course,engine,network,cli/present/plan}', `${shortName(name)}.md'`)),
  ...only(`${name}.md`, push('docs/guides')),
]

/** Any Markdown file, except for the course's content, templates, and fixtures. */
export const manualPage =
  /^(?!(?:labs|slides|solutions)\/\d|slides\/course|tests\/.*\/.*\/|.*\/(?:new-module|essay)\/)(\w.*)\.md$/

/** Every matching row applies. It gets the text that its pattern captures. */
const table: readonly (readonly [path: RegExp, readers: (captured: string, change: Change) => Reader[]])[] = [
  [
    /^slides\/(\d[\w-]+)\/(?!chapter)[\w-]+\.md$/,
    (id, { isRewording }) => [...deckText(id), ...(isRewording ? [] : [...outline, ...deckPictures(id)])],
  ],
  [/^slides\/(\d[\w-]+)\/chapter[\w-]*\.md$/, chapter],
  [/^slides\/(\d[\w-]+)\/.*\.(?:ts|vue)$/, (id) => [...deckText(id), ...deckPictures(id), ...chapter(id)]],
  [/^slides\/(\d+)[\w-]+\/lab\//, (number) => only(`${number}[a-z]?-`, release('slides/lab-pictures'))],
  [
    /^slides\/course\.md$/,
    () => [...plans, ...outline, ...demoTags, ...push('repository/deck-', 'repository/course-lists')],
  ],
  [
    /^course\/plans\/.*\.yaml$/,
    () => [
      ...plans,
      ...push(
        'cli/present/plan/presentation',
        'cli/present/plan/plan-files',
        'cli/present/export/export-deck',
        'docs/examples',
        'apps/book/manual',
      ),
    ],
  ],
  [/^(?:labs|solutions)\/(\d[\w-]+)\/(?:README|tasks|answers)\.md$/, labText],
  [/^labs\/(\d[\w-]+)\/README\.md$/, labReadme],
  [/^sdk\/.*\/(?:text\.yaml|README\.md)$/, () => translations],
  [/^(?:labs|solutions)\/(\d[\w-]+)\/.*\.(?:ts|json)$/, labCode],
  [/^labs\/(\d[\w-]+)\/contract\//, labChecks],
  [/^solutions\/(\d[\w-]+)\/.*\.ts$/, labChecks],
  [/^labs\/message-board\//, () => [...push('labs/message-board/'), ...workspaces, ...mentionedFiles]],
  [/^engine\/scenarios\/(\d[\w-]+|incidents)\/.*\.ts$/, scenario],
  [
    /^engine\/(?:core|protocols|scenarios)\/.*\.ts$|^tests\/support\/known-runs\.json$/,
    () => push('engine/scenarios/registry.known-runs'),
  ],
  [/^apps\/book\/essay\/essay\.md$/, () => book],
  [manualPage, page],
  [/^(?!tests\/).*\.md$/, () => push('docs/pasted-commands')],
  [/^docs\/published-results\.md$/, () => push('repository/published-table')],
  [/^docs\/examples\/[^/]+\.(?:md|ya?ml)$/, () => push('docs/clusters', 'docs/sweeps', 'apps/book/manual')],
  [/^docs\/examples\/incident\//, () => push('docs/incident')],
  [/^\.github\/workflows\//, () => push('docs/workflows')],
  [
    /^cli\/setup\/init\/new-module\//,
    () => push('cli/commands/init', 'cli/setup/init/init-module', 'cli/class/handout/'),
  ],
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

/** A test may build a page's path from parts, so we look for its file name, unless many pages share it. */
function shortName(path: string): string {
  return basename(path) === 'README' ? path : basename(path)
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
