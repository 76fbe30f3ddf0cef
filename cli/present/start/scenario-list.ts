import { existsSync, readdirSync } from 'node:fs'
import { basename, join, relative } from 'node:path'

/**
 * The addon's `module-scenarios.ts`: with it, a deck can name the scenarios of its module, as commands do.
 *
 * @param roots folders with modules; of two scenarios with the same name the first one counts
 * @param from the folder of that file
 */
export function scenarioList(roots: readonly string[], from: string): string {
  const files = roots
    .map((root) => join(root, 'scenarios'))
    .filter(existsSync)
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
    .filter((path) => path.endsWith('.ts'))
  const byName = new Map(files.toReversed().map((path) => [basename(path, '.ts'), path]))
  const lines = Array.from(byName, ([name, path]) => {
    const address = relative(from, path).replaceAll('\\', '/')
    return `  ${JSON.stringify(name)}: () => import(${JSON.stringify(address)}),\n`
  })
  return `export const moduleScenarios = {\n${lines.join('')}}\n`
}
