import { testLabs } from './check-labs.ts'

testLabs(1, 4)
