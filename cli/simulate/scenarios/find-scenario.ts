import { join, parse } from 'node:path'
import { findScenario, scenarios, type Scenario } from '@peerlab/engine'
import { namesIn } from '../../../shared/list-files.ts'
import { readText } from '../../../shared/read-text.ts'
import { readPackagedManifests } from '../../grading/lab/manifest.ts'
import { matchModules, readModules, type Module } from '../../grading/lab/match-names.ts'
import { projectRoot } from '../../shared/project.ts'
import { UsageError } from '../../shared/failure.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { moduleScenarios } from '../../grading/lab/module-scenario.ts'

/** Looks up a scenario by a user-supplied ID. Throws a usage error with a suggestion if it's unknown. */
export function requireScenario(id: string): Scenario {
  const ids = scenarios.map((scenario) => scenario.id)
  if (ids.includes(id)) return findScenario(id)
  const [module, other] = matchModules(readModules(), id, readPackagedManifests)
  const choices = module === undefined || other !== undefined ? [] : scenariosOf(module)
  if (choices.length > 0)
    throw new UsageError(`Unknown scenario "${id}".`, `Choose one from module ${module!.id}: ${choices.join(', ')}`)
  const hint = 'To list the scenarios, run: npx peerlab scenarios'
  throw new UsageError(`Unknown scenario "${id}".${didYouMean(id, [...ids, ...moduleScenarios()])}`, hint)
}

/** Lists the scenarios in the module's engine directory, those of its labs, and an author's own that its deck shows. */
function scenariosOf({ id, path }: Module): string[] {
  const deck = path === undefined ? '' : readText(path)
  const names = [
    ...namesIn(join(projectRoot, 'engine', 'scenarios', id)).map((file) => parse(file).name),
    ...readPackagedManifests().flatMap(({ module, scenario }) => (module === id ? scenario : [])),
    ...moduleScenarios().filter((name) => deck.includes(`scenario="${name}"`)),
  ]
  return [...new Set([...scenarios.map((each) => each.id), ...moduleScenarios()])].filter((name) =>
    names.includes(name),
  )
}
