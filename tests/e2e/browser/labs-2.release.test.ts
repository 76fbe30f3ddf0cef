import { testLabs } from './parity/test-labs.ts'

await testLabs(2, 2)
