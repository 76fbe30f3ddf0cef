import '../../support/without-pages.ts'
import { it } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { checkTerm } from '../../support/edited-term.ts'
import { randomTerm } from '../../support/random-term.ts'

it("gives a fresh class's grades in 1,000 random terms, or leaves them empty and asks", async () => {
  await fc.assert(fc.asyncProperty(randomTerm, checkTerm), { ...cases(1000), endOnFailure: true })
}, 3_600_000)
