import { findScenario, readLink, type RunLink } from '@peerlab/engine'
import { checkQuotes, scenarioOf, type Attributes } from './attributes.ts'

/** Moves the `view` field of an iframe's URL to the attribute of that name, unless it's a parameter of the scenario. */
export function extractView(attributes: Attributes): Attributes {
  const { run = '' } = attributes
  const [field, view = ''] = /(?<=[?&;])view=([^&;]*)/.exec(run) ?? []
  const scenario = scenarioOf(attributes)
  if (field === undefined || scenario === undefined || 'view' in findScenario(scenario).parameters) return attributes
  return { ...attributes, view: attributes.view ?? decodeURIComponent(view), run: run.replace(field, '') }
}

/** Parses an element's attributes into a run. If they're invalid, throws an error meant for the page's author. */
export function readRun(attributes: Attributes): RunLink {
  checkQuotes(attributes)
  const { scenario, seed = '1', set = '', run } = attributes
  if (run !== undefined) {
    // Authors sometimes paste an iframe's URL, or type a link without a seed.
    const link = run.replace(/^https?:[^?#]*\/embed\/([\w-]+)\/?(?=\?|$)/, 'peerlab:$1')
    return readLink(/[?&;]seed=|seed%3D/i.test(link) ? link : link.replace(/\?|$/, '?seed=1;'))
  }
  if (scenario === undefined)
    throw new RangeError('<peerlab-demo> needs a scenario, as in <peerlab-demo scenario="gossip" seed="7">.')
  findScenario(scenario)
  if (!/^\d+$/.test(seed)) throw new RangeError(`Invalid seed "${seed}". Use a non-negative integer.`)
  if (set.startsWith('[object'))
    throw new RangeError('The set attribute must be a string, not an object. For example: set="fanout=3;loss=0.1"')
  const parameters = set
    .replaceAll('&amp;', ';')
    .replaceAll(/\s*([;&=])\s*/g, '$1')
    .replaceAll(/,?\s+(?=[\w-]+=)/g, ';')
  return readLink(`peerlab:${scenario}?seed=${seed};${parameters}`)
}
