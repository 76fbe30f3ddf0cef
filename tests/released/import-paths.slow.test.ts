import { expect, test } from 'vitest'
import { checkReleasedFile, readSnapshot } from './browser-surface.ts'

test('every released path in ui/ and slides/ leads to a file with the same exports and props', () => {
  const problems = [...readSnapshot()].flatMap(([path, members]) => checkReleasedFile(path, members))
  expect(problems, 'Add a row or a stand-in to course/modules/moved-files.ts').toEqual([])
})
