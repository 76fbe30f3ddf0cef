import { it } from 'vitest'
import { checkFirstRun, checkTerm } from '../../support/edited-term.ts'
import { randomTerms } from '../../support/random-term.ts'

it.each(randomTerms(6))('gives the true grades, or advice that does, in term %i', (_, term) => checkTerm(term))

it.each(randomTerms(6))('names those who keep a grade from wrong code in term %i', (_, term) => checkFirstRun(term))
