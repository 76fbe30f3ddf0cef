/** Tests real-world ZIP variants. Readable archives must be graded, and unreadable ones reported. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32, deflateRawSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { findSubmissions } from '../../../../cli/class/submissions/find-submissions.ts'
import { readZip } from '../../../../cli/grading/submission/read-zip.ts'
import type { LabSubmission } from '../../../../cli/class/submissions/lab-submission.ts'
import { readLabSubmissions } from '../../../../cli/class/submissions/read-lab-submissions.ts'
import { gossip } from '../../support/class.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

interface Packed {
  readonly name: string | Buffer
  readonly content?: string | Buffer
  /** A false size to declare in the central directory. */
  readonly size?: number
  readonly flags?: number
}

/** Encodes little-endian integers, each given as a value and a length in bytes. */
function fields(...all: readonly (readonly [value: number, length: 2 | 4 | 8])[]): Buffer {
  return Buffer.concat(
    all.map(([value, length]) => {
      const buffer = Buffer.alloc(8)
      buffer.writeBigUInt64LE(BigInt(value))
      return buffer.subarray(0, length)
    }),
  )
}

/** Builds an archive with data descriptors, as streaming writers do, and optionally with ZIP64 fields. */
function pack(files: readonly Packed[], { is64 = false, count = files.length } = {}): Buffer {
  const parts: Buffer[] = []
  const directory: Buffer[] = []
  let at = 0
  for (const { name: text, content: rawContent = 'text', size, flags = 0 } of files) {
    const name = Buffer.from(text)
    const content = Buffer.from(rawContent)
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

const folder = createTempDir()

async function readSubmission(archive: Buffer): Promise<LabSubmission> {
  writeFileSync(join(folder, 'ann.zip'), archive)
  const [submission] = (await findSubmissions(folder, { manifests: [gossip], people: null })).submissions
  return (await readLabSubmissions(submission!, [gossip]))[0]!
}

describe('reading a ZIP archive', () => {
  it.each<[how: string, archive: Buffer]>([
    ['data descriptors', pack([{ name: 'gossip.ts' }])],
    ['ZIP64 fields', pack([{ name: 'gossip.ts' }], { is64: true })],
    ['a path that starts with ".."', pack([{ name: '../lab/gossip.ts' }])],
    ['an absolute path', pack([{ name: '/ann/gossip.ts' }])],
    ['a Windows path', pack([{ name: 'C:\\ann\\gossip.ts' }])],
    ['a nested archive', pack([{ name: 'lab.zip', content: pack([{ name: 'gossip.ts' }]) }])],
  ])('finds the lab file in an archive with %s', async (_, archive) => {
    expect(await readSubmission(archive)).toMatchObject({ files: [{ path: 'gossip.ts', text: 'text' }] })
  })

  it('lists both files when a ZIP archive has two entries with the same name', async () => {
    const files = await readZip(pack(['old', 'new'].map((content) => ({ name: 'a', content }))), 2)
    expect(files.map((file) => Buffer.from(file.read()).toString())).toEqual(['old', 'new'])
  })

  it("reads file dates correctly regardless of the length of the ZIP archive's comment", async () => {
    const packed = pack([{ name: 'a' }])
    for (const length of [0, 1, 0xffff]) {
      const archive = Buffer.concat([packed.subarray(0, -2), fields([length, 2]), Buffer.alloc(length, 'x')])
      expect((await readZip(archive, 1)).map(({ time }) => time)).toEqual([new Date(2026, 10, 30).getTime()])
    }
  })

  it.each<[encoding: string, name: Buffer]>([
    ['UTF-8', Buffer.from('Zoë Ødegård')],
    [
      'the DOS code page that Windows uses',
      Buffer.from([0x5a, 0x6f, 0x89, 0x20, 0x9d, 0x64, 0x65, 0x67, 0x86, 0x72, 0x64]),
    ],
  ])('decodes file names in %s', async (_, name) => {
    expect((await readZip(pack([{ name }]), 1)).map(({ path }) => path)).toEqual([['Zoë Ødegård']])
  })
})

it('reports the path and the reason if the download cannot be opened', async () => {
  const file = join(folder, 'all.zip')
  writeFileSync(file, 'no archive')
  const open = (): Promise<unknown> => findSubmissions(file, { manifests: [gossip], people: null })
  await expect(open()).rejects.toThrow(`Couldn't open ${file}: it's truncated or isn't a ZIP archive`)
  rmSync(file)
  await expect(open()).rejects.toThrow("isn't a directory or a ZIP file")
})

describe('an unreadable ZIP archive', () => {
  const intact = pack([{ name: 'gossip.ts', content: 'a text that is long enough to be damaged' }])
  const changed = Buffer.from(intact)
  changed[45]! ^= 0xff
  const nested = (depth: number): Buffer =>
    depth === 0 ? pack([{ name: 'gossip.ts' }]) : pack([{ name: `${depth}.zip`, content: nested(depth - 1) }])

  it.each<[what: string, archive: Buffer, trouble: string]>([
    ['truncation', intact.subarray(0, 60), "couldn't open ann.zip: it's truncated or isn't a ZIP archive"],
    [
      'corrupt data',
      changed,
      "couldn't read ann/gossip.ts: its data is corrupt (download or create the archive again)",
    ],
    ['a password', pack([{ name: 'gossip.ts', flags: 1 }]), "couldn't read ann/gossip.ts: it's password-protected"],
    ['strong encryption', pack([{ name: 'gossip.ts', flags: 0x41 }]), "it's password-protected"],
    ['a 1 GB file', pack([{ name: 'gossip.ts', size: 2 ** 30 }]), 'gossip.ts is too large'],
    [
      'a file that exceeds its declared size',
      pack([{ name: 'gossip.ts', size: 1 }]),
      "couldn't read ann/gossip.ts: its data is corrupt",
    ],
    ['a 1 GB nested archive', pack([{ name: 'a.zip', size: 2 ** 30 }]), "couldn't open ann/a.zip: a.zip is too large"],
    ['excessive nesting', nested(9), 'more than 8 directory levels'],
    ['65,000 files', pack([{ name: 'gossip.ts' }], { count: 65_000 }), 'it has 65,000 files, but the limit is 60,000'],
  ])('explains the problem for %s', async (_, archive, trouble) => {
    const labSubmission = await readSubmission(archive)
    expect(labSubmission.files).toEqual([])
    expect(labSubmission.trouble).toContain(trouble)
  })
})
