/** Checks that the rules that a lab's tasks state are the rules that they enforce. */
import type { Mistake } from '@peerlab/engine/judging'
import { parseLab } from '../../../course/labs/lab-text.ts'
import { readLabDocuments } from '../../../course/labs/text/lab-documents.ts'
import type { TaskRule } from '../../../course/labs/text/task-file.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { projectRoot } from '../../shared/project.ts'

/** The rules of each task that lists any, by task ID. */
type RulesByTask = ReadonlyMap<string, readonly TaskRule[]>

/** The labs of the eight core modules have to list their rules. Any other lab opts in by listing one. */
export function mustListRules({ id, tasks }: Pick<Manifest, 'id' | 'tasks'>): boolean {
  return /^0[1-8]/.test(id) && foldersOf(id).root === projectRoot && tasks.some(({ tier }) => tier === 'core')
}

export function readRules(manifest: Manifest): RulesByTask {
  const { tasks } = parseLab(readLabDocuments(foldersOf(manifest.id).source), manifest, 'terminal')
  return new Map(tasks.flatMap(({ id, rules = [] }) => (rules.length > 0 ? [[id, rules]] : [])))
}

/**
 * Reports each built-in core task without rules, and each rule without a known-wrong solution for its task. This runs no code,
 * because `module check` already grades every known-wrong solution on the task that it names.
 */
export function checkRules(
  { id: lab, tasks }: Pick<Manifest, 'id' | 'tasks'>,
  rulesByTask: RulesByTask,
  mistakes: readonly Pick<Mistake, 'name' | 'task'>[],
): string | undefined {
  const problems: string[] = []
  const isBuiltIn = foldersOf(lab).root === projectRoot
  for (const { id, tier } of tasks) {
    const rules = rulesByTask.get(id) ?? []
    if (isBuiltIn && tier === 'core' && rules.length === 0)
      problems.push(`task ${id} needs a "### Rules" list in tasks.md`)
    for (const [index, { brokenBy }] of rules.entries()) {
      const rule = `rule ${index + 1} of task ${id}`
      if (brokenBy.length === 0) problems.push(`${rule} needs a known-wrong solution. Add <!-- broken by: its-name -->`)
      for (const name of brokenBy) {
        const task = mistakes.find((mistake) => mistake.name === name)?.task
        if (task === undefined) problems.push(`${rule} names ${name}, which isn't in solutions/${lab}/mistakes.ts`)
        else if (task !== id) problems.push(`${rule} names ${name}, whose task must be ${id}, but is ${task}`)
      }
    }
  }
  return problems.join('\n') || undefined
}
