import { existsSync } from 'node:fs'
import { join } from 'node:path'
import {
  bundleCode,
  ScenarioFileError,
  withGuardedLoops,
  type BundleTarget,
} from '../../../compiler/scenarios/bundle-scenario.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { writeTempModule } from '../../shared/temp-module.ts'
import { projectRoot } from '../../shared/project.ts'
import { moduleScenario } from './module-scenario.ts'
import { foldersOf } from './lab-folders.ts'
import { findManifest } from './manifest.ts'

/**
 * Bundles a third-party lab's checks, because Node won't load TypeScript from packages, and returns the bundle's URL.
 * The bundle also exports `solution`, `mistakes`, `validDesigns`, `opponents`, and `steps` if they exist.
 *
 * @param engineLocation Selects the copy of the engine that the checks import.
 */
export async function bundleContract(lab: string, engineLocation: BundleTarget): Promise<string> {
  const { root, source, solution } = foldersOf(lab)
  const contract = join(source, 'contract', 'index.ts')
  if (!existsSync(contract)) throw new RangeError(`lab "${lab}" has no checks: ${contract} doesn't exist`)
  const { scenario: id, files } = findManifest(lab)
  const exported = [
    ['* as solution', join(solution, files[0]!)],
    ['{ mistakes }', join(solution, 'mistakes.ts')],
    ['{ validDesigns }', join(solution, 'valid-designs.ts')],
    ['{ opponents }', join(solution, 'opponents.ts')],
  ] as const
  const contents = [
    ...exported
      .filter(([, path]) => existsSync(path))
      .map(([clause, path]) => `export ${clause} from ${JSON.stringify(path)}`),
    checksEntry(source, moduleScenario(id)),
  ]
  try {
    const { code } = await bundleCode(
      { stdin: { contents: contents.join('\n'), resolveDir: root } },
      root,
      engineLocation,
      // The grader has its own limits, and a loop's time limit must never affect a grade.
      engineLocation === 'node' ? withGuardedLoops : undefined,
    )
    return writeTempModule(code)
  } catch (error) {
    if (!(error instanceof ScenarioFileError)) throw error
    throw new ExecutionError(`Couldn't load the checks for ${lab}.\n${error.message}`, 'Fix the error and try again.')
  }
}

/** Returns a module that exports a lab's checks and its arena game, and registers the scenario in the given file. */
export function checksEntry(labDir: string, scenario: string | undefined): string {
  const index = join(labDir, 'contract', 'index.ts')
  const game = join(labDir, 'contract', 'game.ts')
  return [
    `export { contract } from ${JSON.stringify(index)}`,
    ...(existsSync(game) ? [`export { game } from ${JSON.stringify(game)}`] : []),
    ...(scenario === undefined ? [] : scenarioRegistration(scenario)),
  ].join('\n')
}

function scenarioRegistration(scenario: string): readonly string[] {
  return [
    `import { addScenario } from '@peerlab/engine'`,
    `import { scenarioIn } from ${JSON.stringify(join(projectRoot, 'compiler', 'scenarios', 'scenario-in.ts'))}`,
    `import * as exported from ${JSON.stringify(scenario)}`,
    'addScenario(scenarioIn(exported))',
  ]
}
