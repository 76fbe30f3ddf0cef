/**
 * - `shipped`: needed to run the course, so the package and a class's repository contain it.
 * - `node`: runs on the user's Node.
 * - `pages`: built into the web pages.
 * - `vue`: has Vue components, and lists the pages' dependencies in its package.json.
 * - `grades`: determines grades, together with a lab's own checks.
 * - `autograder`: copied into an exported autograder.
 */
export type Role = 'shipped' | 'node' | 'pages' | 'vue' | 'grades' | 'autograder'

/** The repository's directories. A subdirectory has a row only for the roles that its parent doesn't have. */
const directories: Readonly<Record<string, readonly Role[]>> = {
  apps: ['shipped', 'pages', 'vue'],
  cli: ['shipped', 'node', 'autograder'],
  'cli/grading': ['grades'],
  'cli/migrations/labs': ['pages', 'grades'],
  'cli/shared': ['grades'],
  compiler: ['shipped', 'node', 'pages', 'grades', 'autograder'],
  course: ['shipped', 'node', 'pages'],
  'course/failures': ['autograder'],
  'course/labs': ['grades', 'autograder'],
  'course/modules': ['autograder'],
  docs: [],
  engine: ['shipped', 'pages', 'grades', 'autograder'],
  labs: [],
  network: ['shipped', 'node', 'pages'],
  recording: ['shipped', 'node', 'pages'],
  sdk: ['shipped', 'grades', 'autograder'],
  shared: ['shipped', 'node', 'pages', 'grades', 'autograder'],
  slides: ['shipped', 'pages', 'vue'],
  solutions: [],
  stage: ['shipped', 'node'],
  'stage/protocol': ['pages'],
  tests: [],
  tools: [],
  ui: ['shipped', 'pages', 'vue'],
}

export const topDirectories: readonly string[] = Object.keys(directories).filter((path) => !path.includes('/'))

/** Returns sorted paths that are relative to the project root, and use forward slashes. */
export function directoriesFor(role: Role): readonly string[] {
  return Object.keys(directories).filter((path) => directories[path]!.includes(role))
}

/** Returns a glob pattern that matches the role's directories, such as `{apps,slides,ui}`. */
export function globFor(role: Role): string {
  return `{${directoriesFor(role).join(',')}}`
}
