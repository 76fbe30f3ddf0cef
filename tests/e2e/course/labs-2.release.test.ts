import { testLabs } from './check-labs.ts'

testLabs(2, 4)
