import { testLabs } from './check-labs.ts'

testLabs(0)
