import type { ManifestTask } from '../../course/labs/manifest.ts'

export type BoardTask = Pick<ManifestTask, 'id' | 'title' | 'tier'>

/** Returns text such as `Task 3, once` or `Tasks 1 and 3`. An empty ID means no task. */
export function describeTasks(ids: readonly string[], tasks: readonly BoardTask[]): string {
  const numbers = tasks.flatMap(({ id }, i) => (ids.includes(id) ? i + 1 : []))
  if (numbers.length === 0) return ids[0] ? `Task ${ids[0]}` : ''
  if (numbers.length === 1) return `Task ${numbers[0]}, ${tasks[numbers[0]! - 1]!.id}`
  return `Tasks ${new Intl.ListFormat('en').format(numbers.map(String))}`
}
