import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { patches, slidevPatchesPlugin } from '../../../course/decks/slidev-patches.ts'

const { transform } = slidevPatchesPlugin

test.each(patches.flatMap((patch) => patch.files.map((file) => [file, patch] as const)))(
  'patches %s in the installed Slidev, and fails the build if the patch no longer applies',
  (file, { reason, replacements }) => {
    const code = readFileSync(new URL(file, import.meta.resolve('@slidev/client/package.json')), 'utf8')
    const id = posix.join('/a/@slidev/client', file)
    for (const [, after] of replacements) expect(transform(code, id)).toContain(after)
    expect(transform(code, `${id}?v=1a2b`)).toBe(transform(code, id))
    for (const other of [`/a/${file}`, `${id}?v=1&type=style`]) expect(transform(code, other)).toBeUndefined()
    expect(() => transform(code.replaceAll(replacements[0][0], ''), id)).toThrow(reason)
  },
)
