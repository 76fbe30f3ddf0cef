import { expect, test } from 'vitest'
import { planParts } from '../../../course/labs/parts.ts'

const plan = (isStarter: boolean, text: string | undefined, isConfirmed = true, hasHelpers = false) =>
  planParts(
    { parts: { 'from-lab03.ts': '03-gossip' } },
    { isStarter: () => isStarter, completedFile: () => text && { text, isConfirmed, hasHelpers } },
  )

test('a completed lab replaces an untouched part', () => {
  expect(plan(true, 'mine').files).toEqual({ 'from-lab03.ts': 'mine' })
})

test("code that hasn't passed in its current form isn't copied", () => {
  expect(plan(true, 'mine', false)).toEqual({
    files: {},
    notices: ['Your 03-gossip code needs another check before it can be copied to from-lab03.ts.'],
    unchecked: ['03-gossip'],
  })
})

test('an edited part is never replaced', () => {
  expect(plan(false, 'mine')).toEqual({ files: {}, notices: [], unchecked: [] })
})

test('a skipped lab keeps the built-in part', () => {
  expect(plan(true, undefined)).toEqual({ files: {}, notices: [], unchecked: [] })
})

test('explains why code that imports another file isn’t copied', () => {
  const { files, notices } = plan(true, 'mine', true, true)
  expect(files).toEqual({})
  expect(notices[0]).toContain('imports other files')
})
