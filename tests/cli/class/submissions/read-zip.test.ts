/** Archives of a different program, whole and with single fields changed. */
import { zipSync, type Zippable } from 'fflate'
import { expect, it } from 'vitest'
import { opened } from '../../../../cli/class/submissions/entries.ts'
import { readZip } from '../../../../cli/class/submissions/read-zip.ts'
import { fileOf } from '../../support/class-data.ts'

const mtime = new Date(2026, 10, 30, 17, 58)
const text = Buffer.from('a text, a text, a text')
const pack = (files: Zippable): Buffer => Buffer.from(zipSync(files, { mtime }))

it('files may be stored, packed or empty, with extra fields and comments, and folders are left out', () => {
  const more = { extra: { 7: Uint8Array.of(1, 2, 3) }, comment: 'a comment' }
  const archive = pack({
    a: [text, { level: 0, ...more }],
    'b/': new Uint8Array(),
    'b/c': [text, more],
    d: new Uint8Array(),
  })
  // As a part of a larger buffer.
  const files = readZip(Buffer.concat([text, archive]).subarray(text.length), 4)
  expect(files.map((file) => [file.path, Buffer.from(file.read()).toString(), file.size])).toEqual([
    ...[['a'], ['b', 'c']].map((path) => [path, text.toString(), text.length]),
    [['d'], '', 0],
  ])
  expect(files[0]!.time).toBe(mtime.getTime())
  expect(() => readZip(archive, 3)).toThrow('it has 4 files, and at most 3 are read')
  expect(readZip(pack({}), 0)).toEqual([])
})

it.each([
  ['..', []],
  ['./a/..//...', [['a', '...']]],
  ['C:/ab:/c:d/e.', [['ab_', 'c_d', 'e.']]],
])('the name %j has only parts that stay in their folder', (name, paths) => {
  expect(readZip(pack({ [name]: text }), 1).map(({ path }) => path)).toEqual(paths)
})

it.each([
  [[0x80, 0x41], 'ÇA'],
  [[0xc0, 0x41], 'ÀA'],
  [[0x81, 0xe1], 'üß'],
])('a name with the bytes %j is %s', (bytes, name) => {
  const archive = pack({ ab: text })
  archive.set(bytes, archive.lastIndexOf('ab'))
  expect(readZip(archive, 1)[0]!.path).toEqual([name])
})

it.each<[field: string, part: 'file' | 'entry' | 'end', at: number, value: number, reason: string]>([
  ['the signature of the directory', 'entry', 0, 0, 'its directory is damaged'],
  ['the start of the directory', 'end', 16, 9999, 'its directory is damaged'],
  ['the signature of a file', 'file', 0, 0, 'it is damaged in the archive'],
  ['the start of a file', 'entry', 42, 9999, 'it is damaged in the archive'],
  ['the checksum', 'entry', 16, 0, 'it is damaged in the archive'],
  ['the size', 'entry', 24, 9999, 'it is damaged in the archive'],
  ['the method', 'entry', 10, 12, 'a rare compression method'],
])('an archive is refused if %s is wrong', (_, part, at, value, reason) => {
  const archive = pack({ a: text })
  const start = archive.indexOf({ file: 'PK\x03\x04', entry: 'PK\x01\x02', end: 'PK\x05\x06' }[part])
  archive.writeUInt16LE(value, start + at)
  expect(() => readZip(archive, 1)[0]!.read()).toThrow(reason)
})

it('a size of 64 bits is found after other extra fields, and a pointer to a missing directory is refused', () => {
  const size = Buffer.alloc(8)
  size.writeUInt8(text.length)
  const archive = pack({ a: [text, { extra: { 0: Uint8Array.of(1, 0, 1), 1: size } }] })
  archive.writeUInt32LE(0xffffffff, archive.indexOf('PK\x01\x02') + 24)
  expect(readZip(archive, 1)[0]!.read()).toEqual(text)
  for (const place of [0, 9999]) {
    const locator = Buffer.concat([Buffer.from('PK\x06\x07'), Buffer.alloc(16)])
    locator.writeUInt16LE(place, 8)
    const wrong = Buffer.concat([archive.subarray(0, -22), locator, archive.subarray(-22)])
    expect(() => readZip(wrong, 1)).toThrow('its directory is damaged')
  }
})

it('an opened archive is a folder, in which a file may have exactly the allowed size', () => {
  const folder = opened(fileOf('a.zip.ZIP', pack({ b: text, 'c/d': text })))
  const [file, inner, ...others] = folder.entries()
  expect(folder.name).toBe('a.zip')
  expect(file!.kind).toBe('file')
  expect(inner!.kind).toBe('folder')
  expect(others).toEqual([])
  expect(file!.read('b', text.length)).toEqual({ bytes: text, time: mtime.getTime() })
  expect(() => file!.read('b', text.length - 1)).toThrow('b is too large')
  for (const wrong of [() => file!.entries(), () => inner!.read('c', 1)])
    expect(wrong).toThrow('ask for its kind first')
})
