/** What a lab asks for, as its manifest.json says. */
export interface Manifest {
  /** The folder's name: NN-topic. */
  readonly id: string
  readonly title: string
  readonly module: string
  /** How long the core takes, about. */
  readonly minutes: number
  readonly graded: boolean
  /** The scenario in which the lab's code runs. */
  readonly scenario: string
  /** The code only chooses runs, and is no part of them. */
  readonly choosesRuns?: true
  /** The names that the student's files export. */
  readonly exports: readonly string[]
  /** The files that the student owns. The first exports the names. */
  readonly files: readonly string[]
  /**
   * The git blob ID of each starter file, as written by `peerlab course starter`. Besides `files`, it may list optional
   * files that students receive but that aren't graded, such as an attacker for the arena.
   */
  readonly starter: { readonly [file: string]: string }
  readonly tasks: readonly ManifestTask[]
}

export interface ManifestTask {
  readonly id: string
  readonly title: string
  readonly points: number
  readonly tier: 'core' | 'stretch'
  /** From a nudge to almost the solution. */
  readonly hints: readonly string[]
}

export function maxPoints({ tasks }: Manifest): number {
  return tasks.reduce((sum, { points }) => sum + points, 0)
}

/** The names of all files that students receive to edit, graded or not. */
export function starterNames({ files, starter }: Manifest): string[] {
  return [...new Set([...files, ...Object.keys({ ...starter })])]
}
