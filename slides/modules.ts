import type { CourseModule, Sources } from './course-module.ts'
import { moduleList } from './module-list.ts'

interface ListedModule {
  readonly id: string
  /** The exports of the module's `index.ts`. */
  readonly exports: object
  readonly defaults?: Pick<CourseModule, 'title' | 'question' | 'hasChapter'>
}

/** The course's modules in teaching order: the built-in ones, then those from packages, then the workspace's own. */
export const courseModules: readonly CourseModule[] = moduleList.map(completeModule)

/** The sources that the decks cite. If two modules use the same ID, the earlier module's source wins. */
export const sources: Sources = Object.assign(
  {},
  ...[...courseModules, ...courseModules.toReversed()].map((module) => module.sources),
) as Sources

export { warmUpLab } from '../course/labs/challenges.ts'

/** An index exports one object, as its default export or under any name, and can leave out any field. */
function completeModule({ id, exports, defaults }: ListedModule): CourseModule {
  const blank = { title: id, question: id, claims: [], glossary: [], sources: {} }
  const isMetadata = (value: unknown): value is Partial<CourseModule> =>
    typeof value === 'object' && value !== null && Object.keys(blank).some((field) => field in value)
  return { ...blank, ...defaults, ...Object.values(exports).find(isMetadata), id }
}
