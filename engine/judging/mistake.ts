/** A known-wrong solution: a patch that adds one bug to the reference solution, and the failure that it must cause. */
export interface Mistake {
  /** A kebab-case name for the bug. */
  readonly name: string
  /** Search-and-replace pairs. Each search string must occur exactly once in the solution. */
  readonly changes: readonly (readonly [piece: string, instead: string])[]
  /** The ID of the task that must fail. */
  readonly task: string
  /** A pattern that the failure message must match. */
  readonly says: RegExp
}

/** A known-right solution: a patch that makes another choice that the tasks allow, and must still pass all of them. */
export type ValidDesign = Pick<Mistake, 'name' | 'changes'>

/**
 * Applies the patch. Throws if a search string doesn't occur exactly once, which means that the patch is out of date.
 */
export function applyMistake(solution: string, { name, changes }: Pick<Mistake, 'name' | 'changes'>): string {
  return changes.reduce((source, [search, replacement]) => {
    const matches = source.split(search).length - 1
    if (matches !== 1)
      throw new Error(
        `can't apply ${name}: "${search}" must occur once in the reference solution, but occurs ${matches} times`,
      )
    return source.replace(search, () => replacement)
  }, solution)
}

/**
 * The code that one task adds to the reference solution. A lab lists its steps from the last task to the second, so
 * undoing them in order yields the solution as it stands after each task. A task that needs no new code has no step.
 */
export interface SolutionStep {
  /** The task's ID. Omit it for code that no task asks for, which is removed first. */
  readonly task?: string
  /**
   * Search-and-replace pairs that remove or disable the code. Each search string must occur exactly once, and ` … `
   * in it matches the shortest run of any text.
   */
  readonly undo: Mistake['changes']
}
