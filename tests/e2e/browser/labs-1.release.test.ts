import { testLabs } from './parity/test-labs.ts'

await testLabs(1, 2)
