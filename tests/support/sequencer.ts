import { BaseSequencer, type TestSpecification } from 'vitest/node'

export const needsBrowser = (file: string): boolean => /tests\/e2e\/(?:browser|slides)\/[^/]*$/.test(file)

const isEndToEnd = ({ moduleId }: TestSpecification): boolean => moduleId.includes('/tests/e2e/')

/**
 * Vitest starts with the files that took longest last time, so that no core sits idle at the end, but a fresh clone has
 * no timings. The longest files are end-to-end tests, so we start with those. Each project's files stay together, because
 * switching projects starts a new process. Projects run in the order of the configuration, instead of by name.
 */
export class EndToEndFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ project }: TestSpecification): number => this.ctx.projects.indexOf(project)
    const sorted = (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b))
    const projects = Map.groupBy(sorted, ({ project }) => project)
    return [...projects.values()].flatMap((projectFiles) =>
      spreadBrowserTests(projectFiles.toSorted((a, b) => Number(isEndToEnd(b)) - Number(isEndToEnd(a)))),
    )
  }
}

/** Spaces the browser tests evenly among the others, because two browsers without a GPU starve each other. */
function spreadBrowserTests(files: readonly TestSpecification[]): TestSpecification[] {
  const queues = Map.groupBy(files, ({ moduleId }) => needsBrowser(moduleId))
  return [...queues.values()]
    .flatMap((queue) => queue.map((file, index) => ({ file, position: (index + 0.5) / queue.length })))
    .sort((a, b) => a.position - b.position)
    .map(({ file }) => file)
}
