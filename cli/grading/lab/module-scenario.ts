import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import { moduleRoots } from '../../shared/module-roots.ts'

const extension = '.ts'

/**
 * Returns the path of a scenario from the user's module or a package. For example, `relays` is `scenarios/relays.ts`.
 */
export function moduleScenario(id: string): string | undefined {
  // The ID is user input, so reject anything that could be a path.
  return /^[a-z\d-]+$/.test(id)
    ? scenarioDirs()
        .map((dir) => join(dir, id + extension))
        .find(existsSync)
    : undefined
}

/** Lists the IDs of the scenarios in the user's module and in packages. */
export function moduleScenarios(): readonly string[] {
  return scenarioDirs()
    .flatMap((dir) => namesIn(dir))
    .filter((name) => name.endsWith(extension))
    .map((name) => name.slice(0, -extension.length))
}

function scenarioDirs(): readonly string[] {
  return moduleRoots()
    .map((root) => join(root, 'scenarios'))
    .filter(existsSync)
}
