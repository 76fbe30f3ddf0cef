import { basename, join, relative } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'

/**
 * Generates the addon's `module-scenarios.ts`, which lets a deck refer to its module's scenarios by ID, as the CLI
 * does.
 *
 * @param roots the module directories. If two scenarios have the same name, the first one wins.
 * @param from the directory that will contain the generated file
 */
export function scenarioList(roots: readonly string[], from: string): string {
  const files = roots
    .map((root) => join(root, 'scenarios'))
    .flatMap((folder) => namesIn(folder).map((name) => join(folder, name)))
    .filter((path) => path.endsWith('.ts'))
  const byName = new Map(files.toReversed().map((path) => [basename(path, '.ts'), path]))
  const lines = Array.from(byName, ([name, path]) => {
    const specifier = relative(from, path).replaceAll('\\', '/')
    return `  ${JSON.stringify(name)}: () => import(${JSON.stringify(specifier)}),\n`
  })
  return `export const moduleScenarios = {\n${lines.join('')}}\n`
}
