import { it } from 'vitest'
import { cases } from '../../support/fast-check.ts'
import { checkFirstRun, checkTerm } from './edited-term.ts'
import { checkUploads } from './uploaded-term.ts'

/** Defines every property's tests for these numbered terms. To replay one, add -t 'term 17$'. */
export function testTerms(terms): void {
  it.each(terms)('withholds the grades in doubt, and gives the true ones after the answers, in term %i', (_, term) =>
    checkTerm(term),
  )

  it.each(terms)('names those who keep a grade from wrong code in term %i', (_, term) => checkFirstRun(term))

  const first = terms.filter(([number]) => number < cases(100).numRuns)
  it.each(first)('keeps every edit, and lists every upload, in term %i', (_, term) => checkUploads(term))
}
