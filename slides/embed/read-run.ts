import { findScenario, readLink, type RunLink } from '@peerlab/engine'
import { checkQuotes, type Attributes } from './attributes.ts'

/** Returns the run that an element asks for. Throws a message for the page's author if the attributes are invalid. */
export function readRun(attributes: Attributes): RunLink {
  checkQuotes(attributes)
  const { scenario, seed = '1', set = '', run } = attributes
  if (run !== undefined) {
    // Authors also paste the URL of a frame, or type a link without a seed.
    const link = run.replace(/^https?:[^?#]*\/embed\/([\w-]+)\/?(?=\?|$)/, 'peerlab:$1')
    return readLink(/[?&;]seed=|seed%3D/i.test(link) ? link : link.replace(/\?|$/, '?seed=1;'))
  }
  if (scenario === undefined)
    throw new RangeError('<peerlab-demo> has no scenario; write <peerlab-demo scenario="gossip" seed="7">')
  findScenario(scenario)
  if (!/^\d+$/.test(seed)) throw new RangeError(`seed is "${seed}"; it must be a whole number from 0`)
  if (set.startsWith('[object')) throw new RangeError('set is an object; write it as text: set="fanout=3;loss=0.1"')
  const parameters = set
    .replaceAll('&amp;', ';')
    .replaceAll(/\s*([;&=])\s*/g, '$1')
    .replaceAll(/,?\s+(?=[\w-]+=)/g, ';')
  return readLink(`peerlab:${scenario}?seed=${seed};${parameters}`)
}
