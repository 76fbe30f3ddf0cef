import { it } from 'vitest'
import { checkTerm } from '../../support/edited-term.ts'
import { randomTerms } from '../../support/random-term.ts'

it.each(randomTerms(6))('grades the uploads that it was shown, or asks, in term %i', (_, term) => checkTerm(term))
