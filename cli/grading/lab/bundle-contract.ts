import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { bundleCode, ScenarioFileProblem, type Place } from '../../../course/scenarios/bundle-scenario.ts'
import { CouldNotRun } from '../../shared/failure.ts'
import { keepModule } from '../../shared/keep-module.ts'
import { projectRoot } from '../../shared/project.ts'
import { moduleScenario } from './module-scenario.ts'
import { foldersOf } from './lab-folders.ts'
import { findManifest } from './manifest.ts'

/**
 * The address of a module with the contract of a lab that is not Peerlab's own, and with `solution` and `mistakes` where they are
 * there: Node itself reads no TypeScript of packages. It also makes the lab's scenario known, because the contract names it.
 *
 * @param place which engine the contract judges with
 */
export async function bundleContract(lab: string, place: Place): Promise<string> {
  const { root, source, solution } = foldersOf(lab)
  const contract = join(source, 'contract', 'index.ts')
  if (!existsSync(contract)) throw new RangeError(`the lab "${lab}" has no contract: ${contract} does not exist`)
  const { scenario: id, files } = findManifest(lab)
  const scenario = moduleScenario(id)
  const exported = [
    ['{ contract }', contract],
    ['* as solution', join(solution, files[0]!)],
    ['{ mistakes }', join(solution, 'mistakes.ts')],
  ] as const
  const contents = [
    ...exported
      .filter(([, path]) => existsSync(path))
      .map(([what, path]) => `export ${what} from ${JSON.stringify(path)}`),
    ...(scenario === undefined ? [] : adding(scenario)),
  ]
  try {
    const { code } = await bundleCode({ stdin: { contents: contents.join('\n'), resolveDir: root } }, root, place)
    return keepModule(code)
  } catch (error) {
    if (!(error instanceof ScenarioFileProblem)) throw error
    throw new CouldNotRun(
      `The contract of ${lab} cannot be read.\n${error.message}`,
      'Repair this line, and try again.',
    )
  }
}

function adding(scenario: string): readonly string[] {
  return [
    `import { addScenario } from '@peerlab/engine'`,
    `import { scenarioIn } from ${JSON.stringify(join(projectRoot, 'course', 'scenarios', 'scenario-in.ts'))}`,
    `import * as exported from ${JSON.stringify(scenario)}`,
    'addScenario(scenarioIn(exported))',
  ]
}
