import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { courseModules } from '../../../slides/modules.ts'
import { findSharedComponents } from '../../../course/modules/shared-components.ts'

const root = join(import.meta.dirname, '..', '..', '..')
const sharedComponents = findSharedComponents(root)

/**
 * Returns the file of a component that a chapter uses without importing it. The book's components override those that
 * were designed for slides, and another module's come last, so that adding a module never changes an existing chapter.
 */
export function findComponent(chapterDir: string, name: string): string | undefined {
  const findIn = (dirs: readonly string[]): string | undefined =>
    dirs.map((dir) => join(root, dir, `${name}.vue`)).find((file) => existsSync(file))
  return (
    findIn([`${chapterDir}/figures`, 'apps/book/chapter/parts', `${chapterDir}/components`]) ??
    sharedComponents.get(name) ??
    findIn(courseModules.map(({ id }) => `slides/${id}/components`))
  )
}
