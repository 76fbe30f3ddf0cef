/** Removes the tasks' answers from the files that students get. */
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { parse, stringify } from 'yaml'
import { hasCodeBlock } from '../../course/labs/code-spans.ts'
import type { Manifest } from '../../course/labs/manifest.ts'
import { pageWithoutAnswers } from '../../course/labs/text/page-hints.ts'
import { tasksWithoutAnswers } from '../../course/labs/text/task-file.ts'
import { decodeText } from '../../shared/decode-text.ts'
import type { Translations } from './languages/translate.ts'

/** Marks a student repository or a site, so that an update doesn't bring the answers back. */
export const noAnswersFile = '.peerlab-no-answers'
export const noAnswersNote = 'Peerlab leaves the answers out of these hints, until an update with --answers.\n'

const filters = [
  { path: /(?:^|\/)labs\/[^/]+\/tasks\.md$/, filter: tasksWithoutAnswers },
  { path: /(?:^|\/)labs\/[^/]+\/manifest\.json$/, filter: manifestWithoutAnswers },
  { path: /^sdk\/starters\/[^/]+\/text\.yaml$/, filter: translationsWithoutAnswers },
  { path: /^(?:stage\/dist\/)?practice\/index\.html$/, filter: pageWithoutAnswers },
]

/** @param path Relative to the root of a repository, a package, or a site, with forward slashes. */
export function withoutAnswers(path: string, content: string | Uint8Array): string | Uint8Array {
  const filter = filters.find((each) => each.path.test(path))?.filter
  if (filter === undefined) return content
  return filter(typeof content === 'string' ? content : decodeText(content, path).text)
}

/** Edits a temporary copy of a package or a site in place. */
export function removeAnswers(dir: string): void {
  for (const name of globSync('**/*.{md,json,yaml,html}', { cwd: dir })) {
    const path = name.replaceAll(sep, '/')
    if (!filters.some((each) => each.path.test(path))) continue
    const file = join(dir, path)
    writeFileSync(file, withoutAnswers(path, readFileSync(file)))
    rmSync(`${file}.gz`, { force: true })
  }
}

function manifestWithoutAnswers(json: string): string {
  const manifest = JSON.parse(json) as Manifest
  if (!manifest.tasks.some(({ hints }) => hints?.some(hasCodeBlock))) return json
  const tasks = manifest.tasks.map((task) => ({ ...task, hints: task.hints?.filter((hint) => !hasCodeBlock(hint)) }))
  return `${JSON.stringify({ ...manifest, tasks }, null, 2)}\n`
}

function translationsWithoutAnswers(yaml: string): string {
  const { phrases, hints = {} } = parse(yaml) as Translations
  const kept = Object.entries(hints).filter(([key]) => !key.endsWith('/answer'))
  return stringify({ phrases, hints: Object.fromEntries(kept) })
}
