import { sample } from '../../../support/sample.ts'
import { randomTerms, renderedTermCount } from '../../support/random-term.ts'
import { testTerms } from '../../support/term-tests.ts'

const terms = await randomTerms(renderedTermCount)

// A push takes the first term on each platform.
testTerms(sample(terms, ([, { platform }], i) => terms.findIndex(([, term]) => term.platform === platform) === i))
