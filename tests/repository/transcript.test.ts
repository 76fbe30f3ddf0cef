import { expect, test } from 'vitest'
import { replace } from '../cli/support/fakes.ts'
import { normalizePaths } from '../support/transcript.ts'

test.each([
  ['Saved C:\\My Work\\ann\\grades', 'Saved <dir>/ann/grades'],
  ['Edit labs\\ping\\ping.ts:3, then: npx.cmd peerlab', 'Edit labs/ping/ping.ts:3, then: npx peerlab'],
  ['Markdown escapes my\\_file.ts', 'Markdown escapes my\\_file.ts'],
])('on Windows, a transcript has "%s" as "%s"', (text, expected) => {
  replace(process, { platform: 'win32' })
  expect(normalizePaths(text, { dir: 'C:\\My Work' })).toBe(expected)
})
