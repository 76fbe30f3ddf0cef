import type { tasksOf } from '../../labs/labs.ts'

export * from '../../labs/audience-stats.ts'

/** Estimates how many computers have finished a lab, using the core task with the fewest passes. */
export function countFinished(
  { passed, computers }: { readonly passed: { readonly [task: string]: number }; readonly computers: number },
  tasks: ReturnType<typeof tasksOf>,
): { readonly done: number; readonly of: number } {
  const core = tasks.filter(({ tier }) => tier !== 'stretch')
  return { done: Math.min(computers, ...core.map(({ id }) => passed[id] ?? 0)), of: computers }
}
