import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { digestOfDirectory, readHelpers } from '../../../course/labs/lab-directory.ts'
import { findOutdated, readDigests } from '../../../course/labs/passes.ts'
import { dirWith, writeFiles } from '../../cli/support/class.ts'

const lab = { files: ['a.ts'], tasks: [{ id: 'send' }] }
const code = {
  'a.ts': "import { b } from /* mine */ './lib/b'\n// import './old.ts'\nArray.from('./old.ts')\n",
  'lib/b.ts': "export * from '../a.js'\nrequire(`./c.json`)",
  'lib/c.json': '1',
  'old.ts': 'unused',
  'rust/src/a.rs': 'mod b;',
  'rust/src/b.rs': 'b',
}

test.each([
  ['an unrelated file', 'ts', { 'old.ts': '', 'rust/src/b.rs': '' }, undefined],
  ['line endings and a byte order mark', 'ts', { 'a.ts': `\uFEFF${code['a.ts'].replaceAll('\n', '\r\n')}` }, undefined],
  ["a helper's helper", 'ts', { 'lib/c.json': '2' }, 'changed'],
  ['a helper that becomes too large to read', 'ts', { 'lib/c.json': ' '.repeat(2_000_000) }, 'unchecked'],
  ['a Rust module', 'rust', { 'rust/src/b.rs': '' }, 'changed'],
  ['TypeScript and build output beside Rust', 'rust', { 'a.ts': '', 'rust/target/a.rs': '' }, undefined],
])('after a change to %s, a pass in %s is out of date only if its code was affected', (_, language, edits, reason) => {
  const dir = dirWith(code)
  const passes = { passed: ['send'], digests: { send: digestOfDirectory(dir, lab, language) } }
  writeFiles(dir, edits)
  expect(findOutdated(lab, passes, () => digestOfDirectory(dir, lab, language))?.reason).toBe(reason)
})

test.each([
  ['no digests', undefined, 'unchecked'],
  ["only another task's digest", { renamed: 'x' }, 'unchecked'],
  ['a malformed digest', { send: 'x' }, 'unchecked'],
  ['a number for a digest', { send: 7 }, 'unchecked'],
  ['a list of digests', [], 'unchecked'],
  ['null for its digests', null, 'unchecked'],
  ["an earlier revision's digest", { send: digestOfDirectory(dirWith(code), lab) }, 'unchecked'],
])("progress with %s doesn't say that the code has changed", (_, stored, reason) => {
  const passes = { passed: ['send'], digests: readDigests(['send'], stored) }
  const digest = digestOfDirectory(dirWith(code), { ...lab, revision: 2 })
  expect(findOutdated(lab, passes, () => digest)?.reason).toBe(reason)
})

test.skipIf(process.platform === 'win32')("helpers never include a file outside the lab's directory", () => {
  const main = "import '../secret.ts'\nimport './link.ts'\nimport './b.ts'"
  const root = dirWith({ 'secret.ts': 'secret', 'lab/a.ts': main, 'lab/b.ts': 'mine' })
  symlinkSync(join(root, 'secret.ts'), join(root, 'lab', 'link.ts'))
  expect(readHelpers(join(root, 'lab'), lab)).toEqual({ 'b.ts': 'mine' })
})

test.skipIf(process.platform === 'win32')(
  "a linked helper's imports resolve from where the link points, as in the bundler",
  () => {
    const dir = dirWith({ 'a.ts': "import './b.ts'", 'lib/b.ts': "import './c.ts'", 'lib/c.ts': 'needed' })
    symlinkSync(join(dir, 'lib', 'b.ts'), join(dir, 'b.ts'))
    expect(Object.keys(readHelpers(dir, lab))).toEqual(['b.ts', 'lib/c.ts'])
  },
)
