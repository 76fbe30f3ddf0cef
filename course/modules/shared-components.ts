import { globSync } from 'node:fs'
import { basename, join } from 'node:path'

/** The directories whose components any slide or chapter can use as tags. They're relative to the course's root. */
export const sharedComponentDirs = ['ui', 'slides/theme/components', 'slides/theme/overlays']

/** Returns the absolute paths of all these components by tag name, such as `Quiz`. */
export function findSharedComponents(root: string): ReadonlyMap<string, string> {
  const files = sharedComponentDirs.flatMap((dir) => globSync(`${dir}/**/*.vue`, { cwd: root }))
  return new Map(files.map((file) => [basename(file, '.vue'), join(root, file)]))
}
