/** Tests archives from an independent ZIP writer, both intact and with individual fields corrupted. */
import { zipSync, type Zippable } from 'fflate'
import { expect, it } from 'vitest'
import { openArchive } from '../../../../cli/grading/submission/entries.ts'
import { readZip } from '../../../../cli/grading/submission/read-zip.ts'
import { fileOf } from '../../support/class-data.ts'

const mtime = new Date(2026, 10, 30, 17, 58)
const text = Buffer.from('a text, a text, a text')
const pack = (files: Zippable): Buffer => Buffer.from(zipSync(files, { mtime }))

it('reads stored, deflated, and empty files with extra fields and comments, and skips directories', async () => {
  const more = { extra: { 7: Uint8Array.of(1, 2, 3) }, comment: 'a comment' }
  const archive = pack({
    a: [text, { level: 0, ...more }],
    'b/': new Uint8Array(),
    'b/c': [text, more],
    d: new Uint8Array(),
  })
  // Pass a view into a larger buffer, to check that the reader respects the view's offset.
  const files = await readZip(Buffer.concat([text, archive]).subarray(text.length), 4)
  expect(files.map((file) => [file.path, Buffer.from(file.read()).toString(), file.size])).toEqual([
    ...[['a'], ['b', 'c']].map((path) => [path, text.toString(), text.length]),
    [['d'], '', 0],
  ])
  expect(files[0]!.time).toBe(mtime.getTime())
  await expect(readZip(archive, 3)).rejects.toThrow('it has 4 files, but the limit is 3')
  expect(await readZip(pack({}), 0)).toEqual([])
})

it.each([
  ['..', []],
  ['./a/..//...', [['a', '...']]],
  ['C:/ab:/c:d/e.', [['ab_', 'c_d', 'e.']]],
])('sanitizes the path %j so that it cannot escape its directory', async (name, paths) => {
  expect((await readZip(pack({ [name]: text }), 1)).map(({ path }) => path)).toEqual(paths)
})

it.each([
  [[0x80, 0x41], 'ÇA'],
  [[0xc0, 0x41], 'ÀA'],
  [[0x81, 0xe1], 'üß'],
])('decodes the name bytes %j as %s', async (bytes, name) => {
  const archive = pack({ ab: text })
  archive.set(bytes, archive.lastIndexOf('ab'))
  expect((await readZip(archive, 1))[0]!.path).toEqual([name])
})

it.each<[field: string, part: 'file' | 'entry' | 'end', at: number, value: number, reason: string]>([
  ['the central directory signature', 'entry', 0, 0, 'its central directory is corrupt'],
  ['the central directory offset', 'end', 16, 9999, 'its central directory is corrupt'],
  ['the local header signature', 'file', 0, 0, 'its data is corrupt'],
  ['the local header offset', 'entry', 42, 9999, 'its data is corrupt'],
  ['the checksum', 'entry', 16, 0, 'its data is corrupt'],
  ['the size', 'entry', 24, 9999, 'its data is corrupt'],
  ['the compression method', 'entry', 10, 12, 'an unsupported compression method'],
])('rejects an archive if %s is wrong', async (_, part, at, value, reason) => {
  const archive = pack({ a: text })
  const start = archive.indexOf({ file: 'PK\x03\x04', entry: 'PK\x01\x02', end: 'PK\x05\x06' }[part])
  archive.writeUInt16LE(value, start + at)
  await expect(readZip(archive, 1).then(([file]) => file!.read())).rejects.toThrow(reason)
})

it('reads a ZIP64 size that follows other extra fields, and rejects a ZIP64 locator that points to no central directory', async () => {
  const size = Buffer.alloc(8)
  size.writeUInt8(text.length)
  const archive = pack({ a: [text, { extra: { 0: Uint8Array.of(1, 0, 1), 2: size } }] })
  // fflate refuses to write the ZIP64 field's ID, which is 1.
  archive.writeUInt16LE(1, archive.indexOf('PK\x01\x02') + 54)
  archive.writeUInt32LE(0xffffffff, archive.indexOf('PK\x01\x02') + 24)
  expect((await readZip(archive, 1))[0]!.read()).toEqual(text)
  for (const place of [0, 9999]) {
    const locator = Buffer.concat([Buffer.from('PK\x06\x07'), Buffer.alloc(16)])
    locator.writeUInt16LE(place, 8)
    const wrong = Buffer.concat([archive.subarray(0, -22), locator, archive.subarray(-22)])
    await expect(readZip(wrong, 1)).rejects.toThrow('its central directory is corrupt')
  }
})

it('ignores padding after the archive', async () => {
  const [file] = await readZip(Buffer.concat([pack({ a: text }), Buffer.alloc(10_000)]), 1)
  expect(file!.read()).toEqual(text)
})

it.each([
  ['local header', 'PK\x03\x04', 0],
  ['size', 'PK\x01\x02', 24],
])("reads the other files when one file's %s is corrupt", async (_, signature, offset) => {
  const archive = pack({ a: [text, { level: 0 }], b: text })
  archive.writeUInt16LE(9999, archive.indexOf(signature) + offset)
  const [damaged, intact] = await readZip(archive, 2)
  expect(() => damaged!.read()).toThrow('its data is corrupt')
  expect(intact!.read()).toEqual(text)
})

it("truncates a file's DOS timestamp to whole minutes, for compatibility with stored grading results", async () => {
  const unixTime = { 0x5455: Uint8Array.of(1, 0, 0, 0, 0x40) }
  const archive = zipSync({ a: [text, { extra: unixTime }] }, { mtime: mtime.getTime() + 30_000 })
  const [file] = await readZip(archive, 1)
  expect(file!.time).toBe(mtime.getTime())
})

it('opens an archive as a directory, and allows a file of exactly the maximum size', async () => {
  const folder = await openArchive(fileOf('a.zip.ZIP', pack({ b: text, 'c/d': text })))
  const [file, inner, ...others] = folder.entries()
  expect(folder.name).toBe('a.zip')
  expect(file!.kind).toBe('file')
  expect(inner!.kind).toBe('folder')
  expect(others).toEqual([])
  expect(file!.read('b', text.length)).toEqual({ bytes: text, time: mtime.getTime() })
  expect(() => file!.read('b', text.length - 1)).toThrow('b is too large')
  for (const wrong of [() => file!.entries(), () => inner!.read('c', 1)])
    expect(wrong).toThrow("check the entry's kind first")
})
