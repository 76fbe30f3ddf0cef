/**
 * Reads a lab that has no tasks.md. Its hints are in the manifest, its headings imply the sections' roles, and a task's
 * text is the README's list item that starts with the task's ID in bold.
 */
import { hasCodeBlock } from '../code-spans.ts'
import type { ManifestTask } from '../manifest.ts'
import { parseReadme, type LabSource } from './readme.ts'

/** In a course that's assembled for a build, this copy of a manifest keeps the hints, and no bundle imports it. */
export const manifestWithHints = 'manifest-with-hints.json'

const resultsHeading = /^(?:See it run|Questions|Optional|Further reading|Read what|Run it for real|Join the|Compare)/i
const motivationHeading = /^(?:Why|Predict first|)$/i
const taskItem = /^[-*] \*\*`([^`\n]+)`(?:[.:][^*]*\*\*|\*\*[.:])\s*(.*(?:\n+ {2}.*|\n(?![-*#|] |```).+)*)\n?/gm
const taskTable = /^\| *task *\| *points *\|.*\n(?:\|.*\n?)+/im
const taskRow = /^\| *`([^`]+)` *\| *(?:[\d.]+|–) *\|(.*)\| *$/gm

export function parseReadmeTasks(readme: string, manifestTasks: readonly ManifestTask[]): LabSource {
  const rows = new Map(Array.from(readme.matchAll(taskRow), ([, id, cell]) => [id!, cell!.trim()]))
  const items = new Map<string, string>()
  const rest = readme.replace(taskTable, '').replaceAll(taskItem, (item, id: string, text: string) => {
    if (items.has(id) || !manifestTasks.some((task) => task.id === id)) return item
    items.set(id, text.replaceAll(/^ {2}/gm, '').trim())
    return ''
  })
  const sections = parseReadme(rest, (heading) => {
    if (resultsHeading.test(heading)) return 'results'
    if (motivationHeading.test(heading)) return 'motivation'
    // Without task items, "Start" may hold the only instructions.
    return heading === 'Start' && items.size > 0 ? 'setup' : 'instructions'
  })
  const tasks = manifestTasks.map(({ id, hints = [] }) => ({
    id,
    summary: '',
    text: items.get(id) ?? '',
    requirement: rows.get(id) ?? '',
    hints: hints.map((text, index) => ({
      text,
      isAnswer: index === hints.length - 1 && hasCodeBlock(text),
      edits: [],
    })),
  }))
  return { sections, tasks }
}
