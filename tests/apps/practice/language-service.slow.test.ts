import { expect, test } from 'vitest'
import { collectDeclarations } from '../../../apps/practice/editor/language/build.ts'
import { LabLanguageService, type Cursor } from '../../../apps/practice/editor/language/service.ts'

const service = new LabLanguageService(collectDeclarations())

/** Puts the cursor at the `|` in a function that has a host. */
function cursorIn(body: string): Cursor {
  const text = `import type { Host } from '@peerlab/engine/lab'\nexport function f(host: Host) { ${body} }`
  return { files: { 'a.ts': text.replace('|', '') }, file: 'a.ts', at: text.indexOf('|') }
}

test.each([
  ["const n: number = 'x'", 'n', "Type 'string' is not assignable to type 'number'."],
  ['host.setTimer(5, 5)', '5', "Argument of type 'number' is not assignable to parameter of type 'string'."],
  ['[1].at(0).toFixed()', '[1].at(0)', "Object is possibly 'undefined'."],
  ['process.exit()', 'process', "Cannot find name 'process'."],
])('reports the type error in %s', (body, underlined, message) => {
  const cursor = cursorIn(body)
  const errors = service.typeErrors(cursor)
  expect(errors.map((error) => [cursor.files['a.ts']!.slice(error.from, error.to), error.message])).toEqual([
    [underlined, message],
  ])
})

test.each([
  'const xor = (a: Uint8Array, b: Uint8Array) => a.map((x, i) => x ^ b[i])',
  'new Map<number, string>().getOrInsert(1, new Uint8Array(1).toHex())',
  "host.send(host.neighbors[0], { type: 'hello' })",
  "type Entry = { key: string }; host.storage.set('log', host.storage.get('log') as Entry[])",
])('accepts the obvious way to write %s', (body) => {
  expect(service.typeErrors(cursorIn(body))).toEqual([])
})

test('reports no type errors while the file has a syntax error', () => {
  expect(service.typeErrors(cursorIn("const n: number = 'x'; if ("))).toEqual([])
})

test('autocomplete suggests the members of the host object, with their documentation', () => {
  const cursor = cursorIn('host.|')
  expect(service.suggestions(cursor)).toContainEqual(expect.objectContaining({ label: 'send', kind: 'method' }))
  expect(service.suggestionDocs({ ...cursor, label: 'send' })?.text).toContain('datagram')
})

test('hovering over an identifier shows its description', () => {
  const cursor = cursorIn('host.n|ow')
  expect(service.hover(cursor)).toMatchObject({
    from: cursor.at - 1,
    to: cursor.at + 2,
    signature: expect.stringContaining('now: number'),
    text: expect.stringContaining('simulated time'),
  })
})

test('parameter help marks the argument at the cursor', () => {
  expect(service.callHelp(cursorIn("host.setTimer('a', |)"))).toMatchObject({
    before: 'setTimer(name: string, ',
    current: expect.stringMatching(/^delay/),
  })
})

test.each(['node:fs', 'lodash', '../outside.ts'])('explains an import of %s as the terminal does', (specifier) => {
  const errors = service.typeErrors({ files: { 'a.ts': `import { a } from '${specifier}'` }, file: 'a.ts', at: 0 })
  expect(errors).toMatchObject([
    { message: expect.stringContaining(`can't import "${specifier}": a lab may import only`) },
  ])
})
