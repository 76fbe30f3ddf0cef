import { expect, test } from 'vitest'
import { formatNames } from '../../../cli/shared/format-names.ts'

test('keeps a long path whole, and counts the names that it leaves out', () => {
  const path = `${'/My Courses'.repeat(30)}/grades`
  expect(formatNames([path, 'ann\u001b[2J', 'bob'], 2)).toBe(`${path}, ann and 1 more`)
})
