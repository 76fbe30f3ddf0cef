import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { followLinks } from '../../../compiler/labs/follow-links.ts'
import { dirWith } from '../../cli/support/class.ts'

test.each([
  ['lib/own.ts', 'lib/own.ts'],
  ['../other/secret.ts', undefined],
  ['../other/missing.ts', undefined],
  ['../other/../lab/lib/own.ts', 'lib/own.ts'],
  ['../missing/../lab/lib/own.ts', 'lib/own.ts'],
  ['../alias/lib/own.ts', 'lib/own.ts'],
  ['link.ts', undefined],
])('a link to %s leads to %s, whatever exists outside the directory', (target, expected) => {
  const root = dirWith({ 'lab/lib/own.ts': '', 'other/secret.ts': '' })
  symlinkSync('lab', join(root, 'alias'))
  symlinkSync(target, join(root, 'lab', 'link.ts'))
  expect(followLinks(join(root, 'lab'), 'link.ts')).toBe(expected)
})
