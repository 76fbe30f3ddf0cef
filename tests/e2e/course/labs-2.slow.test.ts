import { fewMistakes, testLabs } from './check-labs.ts'

testLabs(2, 2, fewMistakes)
