import { findScenario } from '@peerlab/engine'
import type { Brief } from '../../../labs/15-design/contract/briefs.ts'
import { maxEvents } from '../../../labs/15-design/contract/grade-design.ts'
import type { Scene } from '../../../ui/pictures/lab-picture.ts'
import type { Settings } from './design-source.ts'
import { captions } from './strings.ts'

/** One run of a design, under its brief's conditions. */
export function designScene({ id, scenario, given, events }: Brief, settings: Settings = {}): Scene {
  // A scene would otherwise start from the defaults for lab code, which the check doesn't use.
  const defaults = Object.entries(findScenario(scenario).parameters).map(
    ([name, each]) => [name, each.default] as const,
  )
  return {
    scenario,
    seed: 1,
    parameters: { ...Object.fromEntries(defaults), ...settings, ...given },
    actions: events,
    maxEvents,
    builtIn: true,
    caption: () => captions[id]!,
    columns: [],
  }
}
