import { expect, test } from 'vitest'
import { titleOf } from '../../recording/debugger/describe-call.ts'

test('a relayed message is titled by its own type', () => {
  const message = { type: 'circuit-data', circuit: 7, message: { type: 'punch-sync' } }
  expect(titleOf({ input: { kind: 'message', message } }, { address: () => 'node 0' })).toBe('punch-sync from node 0')
})
