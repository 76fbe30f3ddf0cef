import { vi } from 'vitest'
import { testUnrenderedTerms } from '../../support/unrendered-terms.ts'

await vi.hoisted(() => import('../../support/mock-outputs.ts'))
await testUnrenderedTerms('even')
