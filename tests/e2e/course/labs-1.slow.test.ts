import { fewMistakes, testLabs } from './check-labs.ts'

testLabs(1, 2, fewMistakes)
