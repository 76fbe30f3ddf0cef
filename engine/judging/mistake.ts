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

/** The code that one task adds to the reference solution. Peerlab ignores it, so put that code in `tasks.md`. */
export interface SolutionStep {
  /** The task's ID. */
  readonly task?: string
  /** Search-and-replace pairs that remove the code. */
  readonly undo: Mistake['changes']
}
