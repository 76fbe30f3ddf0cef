/** ZIP archives as programs write them, and as they arrive: what can be read counts, and all else is named. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { crc32, deflateRawSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import { findSubmissions } from '../../../../cli/class/submissions/find-submissions.ts'
import { readZip } from '../../../../cli/class/submissions/read-zip.ts'
import type { HandIn } from '../../../../cli/class/submissions/hand-in.ts'
import { readHandIns } from '../../../../cli/class/submissions/read-hand-ins.ts'
import { gossip } from '../../support/class.ts'

interface Packed {
  readonly name: string | Buffer
  readonly content?: string | Buffer
  /** What the directory says, where it lies. */
  readonly size?: number
  readonly flags?: number
}

/** Numbers in the order of the bytes: [value, bytes]. */
function fields(...all: readonly (readonly [value: number, length: 2 | 4 | 8])[]): Buffer {
  return Buffer.concat(
    all.map(([value, length]) => {
      const buffer = Buffer.alloc(8)
      buffer.writeBigUInt64LE(BigInt(value))
      return buffer.subarray(0, length)
    }),
  )
}

/** An archive with the sizes behind each file, as programs write it that do not know them before; or with 64 bits. */
function pack(files: readonly Packed[], { is64 = false, count = files.length } = {}): Buffer {
  const parts: Buffer[] = []
  const directory: Buffer[] = []
  let at = 0
  for (const { name: text, content: said = 'text', size, flags = 0 } of files) {
    const [name, content] = [Buffer.from(text), Buffer.from(said)]
    const data = deflateRawSync(content)
    const sum = crc32(content)
    const sizes = [size ?? content.length, data.length, at] as const
    const extra = is64 ? fields([1, 2], [24, 2], ...sizes.map((each) => [each, 8] as const)) : Buffer.alloc(0)
    const [full, packed, start] = is64 ? sizes.map(() => 0xffffffff) : sizes
    const same = [
      [20, 2],
      [flags | 8, 2],
      [8, 2],
      [0, 2],
      [0x5d7e, 2],
    ] as const
    const part = [
      fields([0x04034b50, 4], ...same, [0, 4], [0, 4], [0, 4], [name.length, 2], [0, 2]),
      ...[name, data, fields([0x08074b50, 4], [sum, 4], [data.length, 4], [content.length, 4])],
    ]
    directory.push(
      fields(
        [0x02014b50, 4],
        [20, 2],
        ...same,
        [sum, 4],
        [packed!, 4],
        [full!, 4],
        [name.length, 2],
        [extra.length, 2],
      ),
      ...[fields([0, 2], [0, 2], [0, 2], [0, 4], [start!, 4]), name, extra],
    )
    parts.push(...part)
    at += Buffer.concat(part).length
  }
  const length = Buffer.concat(directory).length
  const end64 = [
    fields([0x06064b50, 4], [44, 8], [45, 2], [45, 2], [0, 4], [0, 4], [count, 8], [count, 8], [length, 8], [at, 8]),
    fields([0x07064b50, 4], [0, 4], [at + length, 8], [1, 4]),
  ]
  const [shown, start] = is64 ? [0xffff, 0xffffffff] : [count, at]
  const end = fields([0x06054b50, 4], [0, 2], [0, 2], [shown, 2], [shown, 2], [length, 4], [start, 4], [0, 2])
  return Buffer.concat([...parts, ...directory, ...(is64 ? end64 : []), end])
}

const folder = mkdtempSync(join(tmpdir(), 'peerlab-archives-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

async function handedIn(archive: Buffer): Promise<HandIn> {
  writeFileSync(join(folder, 'ann.zip'), archive)
  const [submission] = (await findSubmissions(folder, { manifests: [gossip], people: null })).submissions
  return (await readHandIns(submission!, [gossip]))[0]!
}

describe('an archive is read', () => {
  it.each<[how: string, archive: Buffer]>([
    ['with sizes behind the files', pack([{ name: 'gossip.ts' }])],
    ['with numbers of 64 bits', pack([{ name: 'gossip.ts' }], { is64: true })],
    ['with a way out of the folder', pack([{ name: '../lab/gossip.ts' }])],
    ['with a way from the root', pack([{ name: '/ann/gossip.ts' }])],
    ['with the ways of Windows', pack([{ name: 'C:\\ann\\gossip.ts' }])],
    ['in an archive', pack([{ name: 'lab.zip', content: pack([{ name: 'gossip.ts' }]) }])],
  ])('%s', async (_, archive) => {
    expect(await handedIn(archive)).toMatchObject({ files: [{ path: 'gossip.ts', text: 'text' }] })
  })

  it('with two files of the same name', async () => {
    const files = await readZip(pack(['old', 'new'].map((content) => ({ name: 'a', content }))), 2)
    expect(files.map((file) => Buffer.from(file.read()).toString())).toEqual(['old', 'new'])
  })

  it('with a comment of any length behind it, and the dates of its files', async () => {
    const packed = pack([{ name: 'a' }])
    for (const length of [0, 1, 0xffff]) {
      const archive = Buffer.concat([packed.subarray(0, -2), fields([length, 2]), Buffer.alloc(length, 'x')])
      expect((await readZip(archive, 1)).map(({ time }) => time)).toEqual([new Date(2026, 10, 30).getTime()])
    }
  })

  it.each<[encoding: string, name: Buffer]>([
    ['UTF-8', Buffer.from('Zoë Ødegård')],
    ['Windows-1252', Buffer.from('Zoë Ødegård', 'latin1')],
    [
      "DOS, as Windows' own archives are",
      Buffer.from([0x5a, 0x6f, 0x89, 0x20, 0x9d, 0x64, 0x65, 0x67, 0x86, 0x72, 0x64]),
    ],
  ])('with names in %s', async (_, name) => {
    expect((await readZip(pack([{ name }]), 1)).map(({ path }) => path)).toEqual([['Zoë Ødegård']])
  })
})

it('a download that cannot be opened is named, with the reason', async () => {
  const file = join(folder, 'all.zip')
  writeFileSync(file, 'no archive')
  const open = (): Promise<unknown> => findSubmissions(file, { manifests: [gossip], people: null })
  await expect(open()).rejects.toThrow(`${file} cannot be opened: it is not a ZIP archive`)
  rmSync(file)
  await expect(open()).rejects.toThrow('There is no folder')
})

describe('an archive that cannot be read says which file it is, why, and what to do', () => {
  const whole = pack([{ name: 'gossip.ts', content: 'a text that is long enough to be damaged' }])
  const changed = Buffer.from(whole)
  changed[45]! ^= 0xff
  const nested = (depth: number): Buffer =>
    depth === 0 ? pack([{ name: 'gossip.ts' }]) : pack([{ name: `${depth}.zip`, content: nested(depth - 1) }])

  it.each<[what: string, archive: Buffer, trouble: string]>([
    [
      'half of one',
      whole.subarray(0, 60),
      'ann.zip cannot be opened: it is not a ZIP archive, or only the start of one',
    ],
    ['a damaged one', changed, 'gossip.ts cannot be read: it is damaged in the archive; download or pack it again'],
    ['a locked one', pack([{ name: 'gossip.ts', flags: 1 }]), 'gossip.ts cannot be read: it is locked with a password'],
    ['one with strong encryption', pack([{ name: 'gossip.ts', flags: 0x41 }]), 'it is locked with a password'],
    ['one with a gigabyte in it', pack([{ name: 'gossip.ts', size: 2 ** 30 }]), 'gossip.ts is too large'],
    [
      'one that has more than it says',
      pack([{ name: 'gossip.ts', size: 1 }]),
      'gossip.ts cannot be read: it is damaged',
    ],
    ['archives of a gigabyte', pack([{ name: 'a.zip', size: 2 ** 30 }]), 'a.zip cannot be opened: a.zip is too large'],
    ['archives without end', nested(9), 'its folders are more than 8 deep'],
    [
      '65,000 files',
      pack([{ name: 'gossip.ts' }], { count: 65_000 }),
      'it has 65,000 files, and at most 60,000 are read',
    ],
  ])('%s', async (_, archive, trouble) => {
    const handIn = await handedIn(archive)
    expect(handIn.files).toEqual([])
    expect(handIn.trouble).toContain(trouble)
  })
})
