/** Lets a plan's own slides play the scenarios of the author's modules that the plan includes. */
import { join, relative } from 'node:path'
import { scenarios } from '@peerlab/engine'
import type { Step } from '../../../course/decks/workshops.ts'
import type { FoundScenario } from '../../../course/modules/find-modules.ts'
import { readText } from '../../../shared/read-text.ts'
import { readManifestsFor } from '../../grading/lab/manifest.ts'
import { addedModules, courseContents } from '../../shared/course-contents.ts'
import { errorAt, quote } from '../../shared/yaml-file.ts'

/** A `<Demo>` on one of a plan's own slides. */
export interface OwnDemo {
  readonly scenario: string
  readonly path: string
  readonly line: number
}

/** Finds a module's scenario without running its file. Returns undefined if the engine already has the scenario. */
export function findUnloadedScenario(id: string): FoundScenario | undefined {
  return scenarios.some((each) => each.id === id)
    ? undefined
    : courseContents().scenarios.find((each) => each.id === id)
}

/** Returns the scenario files that the demos need. Throws if the agenda doesn't include a file's module. */
export function scenarioFilesFor(demos: readonly OwnDemo[], agenda: readonly Step[]): readonly string[] {
  const files = demos.flatMap(({ scenario: id, path, line }) => {
    const scenario = findUnloadedScenario(id)
    if (scenario === undefined) return []
    const modules = modulesOf(scenario)
    const labs = readManifestsFor(agenda.flatMap((step) => ('lab' in step ? step.lab : [])))
    if ([...agenda, ...labs].some((each) => 'module' in each && modules.includes(each.module)))
      return relative('', join(scenario.root, scenario.file))
    throw errorAt(
      path,
      line,
      `The scenario ${quote(id)} isn't built in, and the plan doesn't include its module.`,
      modules.length === 0
        ? `Create a module for it with "npx peerlab module new", and add that module to the agenda.`
        : `Include it by adding this step to the agenda: - module: ${modules[0]}`,
    )
  })
  return [...new Set(files)]
}

/** A scenario belongs to the modules that contain it or play it, or else to any that come with it. */
function modulesOf({ id, root, file }: FoundScenario): readonly string[] {
  const siblings = addedModules().filter((module) => module.root === root && module.deck !== undefined)
  const users = siblings.filter(
    (module) =>
      module.id === id ||
      file.startsWith(`slides/${module.id}/`) ||
      readText(module.deck!).includes(`scenario="${id}"`),
  )
  return (users.length > 0 ? users : siblings).map((module) => module.id)
}
