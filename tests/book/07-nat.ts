import type { RunSpec } from '@peerlab/engine'
import { birthdayPunchOdds } from '@peerlab/engine/measures'
import { isDirect } from '../../slides/07-nat/components/pairs.ts'
import { describeChapter } from '../support/chapter-numbers.ts'
import { measureOf, percent } from '../support/deck-numbers.ts'

const punch = (parameters: RunSpec['parameters']): RunSpec => ({
  scenario: 'nat-traversal',
  seed: 7,
  parameters: { stun: false, connectAt: 200, ports: 'random', ...parameters },
})

describeChapter('07-nat', [
  () => `drops ${measureOf(punch({ duration: 1200, bobWaits: true }), 'direct') === 0 ? 'every' : '?'} probe`,
  () => {
    const failing = isDirect.flatMap((row, i) => row.slice(i).filter((works) => !works))
    return `That leaves ${failing.length === 2 ? 'two' : '?'} bad pairings`
  },
  () => `takes up to ${Math.round(65_535 / 100 / 60)} minutes`,
  () => `misses ${(100 * (1 - birthdayPunchOdds(256, 1))).toFixed(1)}% of the time`,
  () => `is ${percent(birthdayPunchOdds(256, 177))} at 177 probes`,
  () => `reaches ${percent(birthdayPunchOdds(256, 1024))} at 1,024`,
  () =>
    `half of them had connected after ${measureOf({ scenario: 'punching-odds', seed: 7, parameters: { pairs: 20 } }, 'half')}`,
])
