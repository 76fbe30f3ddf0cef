import { findScenario, Run } from '@peerlab/engine'
import type { Brief } from '../../../labs/15-design/contract/briefs.ts'
import { maxEvents } from '../../../labs/15-design/contract/grade-design.ts'
import type { SliderRange } from '../../../recording/controls.ts'
import type { Scene } from '../../../ui/pictures/lab-picture.ts'
import type { Settings } from './design-source.ts'
import { captions } from './strings.ts'

const timeStepMs = 100
const maxTimeMs = 60_000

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

/** Returns the values that the scenario accepts under a brief's conditions, such as a degree below its size. */
export function sliderRange({ scenario, given }: Brief, name: string): SliderRange {
  const parameter = findScenario(scenario).parameters[name]!
  // Every setting that isn't an integer is a time, and its full range would make the slider too coarse.
  if (parameter.type === 'number') {
    const min = Math.ceil(parameter.min / timeStepMs) * timeStepMs
    return { min, max: Math.min(parameter.max, maxTimeMs), step: timeStepMs }
  }
  if (parameter.type !== 'integer') return {}
  for (let max = parameter.max; ; max--) {
    try {
      void new Run({ scenario, seed: 1, parameters: { ...given, [name]: max } })
      return { max }
    } catch (error) {
      if (!(error instanceof RangeError) || max === parameter.min) throw error
    }
  }
}
