import { join } from 'node:path'
import * as v from 'valibot'
import { readText } from '../../shared/read-text.ts'

const taskSchema = v.object({ id: v.string(), title: v.string(), tier: v.optional(v.string()) })
const manifestSchema = v.object({ tasks: v.array(taskSchema), graded: v.optional(v.boolean()) })

export type BoardTask = v.InferOutput<typeof taskSchema>

export function readBoardTasks(workspace: string, lab: string): readonly BoardTask[] {
  return readManifest(workspace, lab).tasks
}

export function isGraded(workspace: string, lab: string): boolean {
  return readManifest(workspace, lab).graded === true
}

/** A manifest that's missing or damaged has no tasks, because that mustn't interrupt a presentation. */
function readManifest(workspace: string, lab: string): v.InferOutput<typeof manifestSchema> {
  try {
    return v.parse(manifestSchema, JSON.parse(readText(join(workspace, 'labs', lab, 'manifest.json'))))
  } catch {
    return { tasks: [] }
  }
}

/** Returns text such as `Task 3, once` or `Tasks 1 and 3`. An empty ID means no task. */
export function describeTasks(ids: readonly string[], tasks: readonly BoardTask[]): string {
  const numbers = tasks.flatMap(({ id }, i) => (ids.includes(id) ? i + 1 : []))
  if (numbers.length === 0) return ids[0] ? `Task ${ids[0]}` : ''
  if (numbers.length === 1) return `Task ${numbers[0]}, ${tasks[numbers[0]! - 1]!.id}`
  return `Tasks ${new Intl.ListFormat('en').format(numbers.map(String))}`
}
