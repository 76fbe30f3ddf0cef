/** The contents of a lab's manifest.json. */
export interface Manifest {
  /** The lab's directory name, in the form NN-topic. */
  readonly id: string
  readonly title: string
  readonly module: string
  /** The estimated time to complete the core tasks. */
  readonly minutes: number
  readonly graded: boolean
  /** Leaves the lab out of `peerlab grade` unless it's named, so that adding it to a course changes no total. */
  readonly optional?: true
  /** Also leaves the lab out of `class grade` unless it's named, even if students hand it in. */
  readonly optIn?: true
  /**
   * Makes this lab an optional challenge for the lab with this ID. A challenge's tasks award medals instead of points.
   */
  readonly challengeOf?: string
  /** The scenario in which the lab's code runs. */
  readonly scenario: string
  /** Set if the student's code only chooses run parameters and doesn't execute in the simulation. */
  readonly choosesRuns?: true
  /** Set if the seed decides what a student has to solve, so that a class must assign it. */
  readonly assignsSeed?: true
  /**
   * Raise this when the lab gets a new requirement. A class stays at the revision that it was first graded with, which the
   * checks get as `draw.revision`. Default: 1.
   */
  readonly revision?: number
  /** The revision of the lab's challenge that a class was given. The grader sets this. Default: the latest. */
  readonly challengeRevision?: number
  /** The names that the student's code must export. */
  readonly exports: readonly string[]
  /** The files that the student edits. The first is the main file, which provides the exports. */
  readonly files: readonly string[]
  /**
   * Maps some of `files` to the earlier lab whose main file replaces their starter, once the student completes it. Name
   * them `from-labNN.ts`, so that the grader doesn't take them for submissions to that lab.
   */
  readonly parts?: { readonly [file: string]: string }
  /**
   * The git blob ID of each starter file, as written by `peerlab module starter`. Besides `files`, it may list optional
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
  /**
   * The functions, classes, or methods that the student edits, such as `onMessage` or `Gossip.onMessage`. The editor
   * opens at the first one that the student's code has.
   */
  readonly opens?: readonly string[]
  /** Only for a lab without a tasks.md. Ordered from a gentle nudge to an almost complete solution. */
  readonly hints?: readonly string[]
}

/** Challenges and ungraded optional labs are never suggested as the next lab, and don't count toward the course. */
export function isExtra({ challengeOf, optional, graded }: Manifest): boolean {
  return challengeOf !== undefined || (optional === true && !graded)
}

/** Leaves out the optional labs, unless there are no others. */
export function withoutOptional(manifests: readonly Manifest[]): readonly Manifest[] {
  const required = manifests.filter(({ optional }) => optional !== true)
  return required.length > 0 ? required : manifests
}

export function maxPoints({ tasks }: Pick<Manifest, 'tasks'>): number {
  return tasks.reduce((sum, { points }) => sum + points, 0)
}

/** Each task earns all of its points or none, whatever the other tasks do. */
export function pointsFor({ tasks }: Pick<Manifest, 'tasks'>, passed: readonly string[]): number {
  return maxPoints({ tasks: tasks.filter(({ id }) => passed.includes(id)) })
}

/** The names of all files that students receive to edit, graded or not. */
export function starterNames({ files, starter }: Manifest): string[] {
  return [...new Set([...files, ...Object.keys({ ...starter })])]
}

/** The name of the file that runs the lab's checks in Vitest, such as gossip.test.ts. A lab doesn't have to have one. */
export function testFileOf({ files }: Manifest): string {
  return files[0]!.replace(/(?:\.\w+)?$/, '.test.ts')
}
