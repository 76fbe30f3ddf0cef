import { testLabs } from './check-labs.ts'

testLabs(3, 4)
