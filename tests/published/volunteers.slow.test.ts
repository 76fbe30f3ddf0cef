/**
 * BOINC's adaptive replication (https://github.com/BOINC/boinc/wiki/AdaptiveReplication): a volunteer is checked until 10
 * answers in a row were right, and then with probability 1 / count. A volunteer gives 1,000 answers, of which some are
 * wrong by chance. The published numbers are from a Monte Carlo run of these rules. And a quorum of two accepts at most what
 * is wrong twice: the square of 5 %.
 */
import { adaptiveReplication } from '@peerlab/engine/measures'
import { test } from 'vitest'
import { finished, measured } from '../support/scenario-runs.ts'
import { expectAtMost, expectPublished } from './results.ts'

const source = 'Monte Carlo on the rules of BOINC'

test.each([
  { errors: 0.05, checked: 0.09, wrong: 0.045 },
  { errors: 0, checked: 0.046, wrong: 0 },
])('with $errors errors $checked of the answers are checked, and $wrong are wrong and accepted', (published) => {
  const outcome = adaptiveReplication(published.errors, 1000)
  for (const [name, words] of [
    ['checked', 'answers that are checked'],
    ['wrong', 'wrong answers accepted'],
  ] as const) {
    const quantity = `adaptive replication, ${100 * published.errors} % errors: ${words}`
    expectPublished({ quantity, source, published: published[name], tolerance: 0.003 }, [outcome[name]])
  }
})

test('a quorum of two accepts next to no errors that come by chance', () => {
  const parameters = { size: 11, units: 2000, faulty: 0, errors: 0.05, duration: 1_000_000 }
  const run = finished('volunteers', 1, parameters)
  const quantity = 'quorum of two, 5 % errors: wrong answers accepted'
  expectAtMost({ quantity, source: '0.05²', bound: 0.0025 }, [measured(run, 'wrong')])
})
