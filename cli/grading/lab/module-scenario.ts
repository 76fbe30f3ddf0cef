import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { moduleRoots } from '../../shared/module-roots.ts'

const ending = '.ts'

/** The file of a scenario that belongs to a module of one's own or of a package: `scenarios/relays.ts` has `relays`. */
export function moduleScenario(id: string): string | undefined {
  // A name is typed by somebody: what has a slash in it is none.
  return /^[a-z\d-]+$/.test(id)
    ? scenarioFolders()
        .map((folder) => join(folder, id + ending))
        .find(existsSync)
    : undefined
}

/** The ids of all such scenarios. */
export function moduleScenarios(): readonly string[] {
  return scenarioFolders()
    .flatMap((folder) => readdirSync(folder))
    .filter((name) => name.endsWith(ending))
    .map((name) => name.slice(0, -ending.length))
}

function scenarioFolders(): readonly string[] {
  return moduleRoots()
    .map((root) => join(root, 'scenarios'))
    .filter(existsSync)
}
