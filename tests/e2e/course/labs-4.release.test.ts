import { testLabs } from './check-labs.ts'

testLabs(4, 4)
