import { readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { setImmediate } from 'node:timers/promises'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { patches, slidevPatchesPlugin } from '../../../course/decks/slidev-patches.ts'

const { transform } = slidevPatchesPlugin

test.each(patches.flatMap((patch) => patch.files.map((file) => [file, patch] as const)))(
  'patches %s in the installed Slidev, and fails the build if the patch no longer applies',
  (file, { reason, replacements }) => {
    const code = readFileSync(new URL(file, import.meta.resolve('@slidev/client/package.json')), 'utf8')
    const id = `/a/@slidev/client/${file}`
    for (const [, after] of replacements) expect(transform(code, id)).toContain(after)
    expect(transform(code, `${id}?v=1a2b`)).toBe(transform(code, id))
    for (const other of [`/a/${file}`, `${id}?v=1&type=style`]) expect(transform(code, other)).toBeUndefined()
    expect(() => transform(code.replaceAll(replacements[0][0], ''), id)).toThrow(reason)
  },
)

test('/notes-edit saves only the notes that changed, or that failed to save', async () => {
  const file = new URL('pages/notes-edit.vue', import.meta.resolve('@slidev/client/package.json'))
  const page = transform(readFileSync(file, 'utf8'), '/@slidev/client/pages/notes-edit.vue')!
  const script = stripTypeScriptTypes(/<script.*?>(.*)<\/script>/s.exec(page)![1]!.replaceAll(/^import .*/gm, ''))
  const slides = { value: ['one', 'two\n'].map((note, i) => ({ no: i + 1, meta: { slide: { note } } })) }
  const saves: string[] = []
  let edit!: (text: string) => void
  runInNewContext(script, {
    slidesTitle: '',
    useHead: () => {},
    ref: () => {},
    useNav: () => ({ slides }),
    debouncedWatch: (_: unknown, onChange: typeof edit) => (edit = onChange),
    useDynamicSlideInfo: () => ({
      async update({ note }: { note: string }) {
        saves.push(note)
        if (note === 'fails') throw new Error('The server is restarting.')
      },
    }),
  })
  for (const [first, second] of [
    ['new', 'two'],
    ['one', 'fails'],
    ['last', 'fails'],
  ]) {
    edit(`--- #1\n\n${first}\n\n--- #2\n\n${second}\n`)
    await setImmediate()
  }
  expect(saves).toEqual(['new', 'one', 'fails', 'last', 'fails'])
})
