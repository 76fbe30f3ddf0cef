/** Checks that every command reads the same text regardless of how an editor or shell encoded the file. */
import { findScenario } from '@peerlab/engine'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { unsharded } from '../../cli/shared/batch/shard.ts'
import { decodeText } from '../../shared/decode-text.ts'
import { readKey } from '../../cli/grading/key.ts'
import { bundleScript } from '../../compiler/labs/bundle.ts'
import { findManifest } from '../../cli/grading/lab/manifest.ts'
import { ProgressFile } from '../../cli/labs/progress.ts'
import { bundleForSlide } from '../../compiler/labs/bundle-for-slide.ts'
import { readLabCode } from '../../compiler/labs/lab-code.ts'
import { SweepResults } from '../../cli/simulate/sweep/sweep-results.ts'
import { SweepPlan } from '../../cli/simulate/sweep/plan.ts'
import { finishedLine } from '../../cli/simulate/sweep/record.ts'
import { ResultFile } from '../../cli/simulate/sweep/result-file.ts'
import { unpack } from '../../apps/practice/lab-archive.ts'
import { cases, fc } from '../support/fast-check.ts'
import { createTempDir } from '../support/temp-dir.ts'

const folder = createTempDir()

const path = join(folder, 'saved')
const withWindowsLines = (text: string): string => text.replaceAll('\n', '\r\n')
const swapped = (bytes: Buffer): Buffer => Buffer.from(bytes).swap16()

const encodings: readonly (readonly [how: string, save: (text: string) => string | Buffer])[] = [
  ['in UTF-8 with a byte order mark', (text) => `\ufeff${text}`],
  ['by Windows PowerShell 5', (text) => Buffer.from(`\ufeff${withWindowsLines(text)}`, 'utf16le')],
  ['in big-endian UTF-16', (text) => swapped(Buffer.from(`\ufeff${text}`, 'utf16le'))],
  ['with CRLF line endings', withWindowsLines],
  ['without a trailing newline', (text) => text.trimEnd()],
  ['with trailing blank lines', (text) => `${text}\n\n`],
]

const scenario = findScenario('gossip').id
const plan = new SweepPlan({ scenario, axes: [], seeds: [{ first: 1, last: 3 }], maxEvents: 1e6 })
const lines = [0, 1, 2].map((number) => {
  const { seed } = plan.run(number)
  const result = { fingerprint: `f${seed}`, time: 1, events: 1, messages: seed, measures: { coverage: 1 } }
  return finishedLine({ scenario, seed, parameters: plan.defaults, ...result } as never)
})
const results = `${lines.join('\n')}\n`

describe.each(encodings)('a file saved %s', (_, save) => {
  const saved = (text: string): string => {
    writeFileSync(path, save(text))
    return path
  }

  it('the grading key is read correctly from a key file in this encoding', () => {
    const digits = '00112233445566778899aabbccddeeff\n'
    writeFileSync(path, digits)
    const { id } = readKey(path)
    expect(readKey(saved(digits)).id).toBe(id)
  })

  it("a progress file in this encoding preserves the student's progress", () => {
    const progress = { '00-hello': { passed: ['answers'], hints: {} } }
    expect(new ProgressFile(saved(`${JSON.stringify(progress, null, 2)}\n`)).of('00-hello')).toEqual(
      progress['00-hello'],
    )
  })

  it('a lab file in this encoding gives the same code in the terminal, on the slides, and on the practice site', async () => {
    const { id, files, exports } = findManifest('00-hello')
    const [name] = files as [string]
    const text = `// Zoë's node\nexport const ${exports[0]} = 'Zoë'\n`
    const lab = join(folder, 'labs', id)
    mkdirSync(lab, { recursive: true })
    writeFileSync(join(lab, 'manifest.json'), save(JSON.stringify({ files, exports })))
    writeFileSync(join(lab, name), save(text))
    const lines = (read: string | undefined) => read?.trim().split(/\r?\n/)
    const { source, code } = (await readLabCode(folder, id, bundleForSlide))!
    expect(lines(source)).toEqual(lines(text))
    expect(code).toContain('"Zo\\xEB"')
    expect((await bundleScript(lab, name)).code).toContain('"Zo\\xEB"')
    const { found } = await unpack([new File([save(text)], name)], [{ id, files, exports, starter: {} }])
    expect(found[id]).toEqual({ [name]: source })
  })

  it('sweep results in this encoding can be merged and resumed', async () => {
    const collection = new SweepResults()
    await collection.read(saved(results))
    expect([...collection.points.values()].map(({ runs }) => [...runs.keys()])).toEqual([[1, 2, 3]])
    expect(collection.truncatedFiles).toEqual([])

    saved(`${lines.slice(0, 2).join('\n')}\n`)
    const file = ResultFile.lock(path, () => undefined)
    const found = await file.scan(plan, unsharded)
    file.open(found)
    for (const line of lines.slice(found.runs)) file.append(line)
    file.close()
    const left = readFileSync(path, 'utf8')
      .split('\n')
      .map((line) => line.trim())
    expect(left.filter((line) => line !== '')).toEqual(lines)
  })
})

describe('decodeText', () => {
  it('round-trips any text in UTF-8 and in UTF-16 with a byte order mark', async () => {
    const texts = fc.string({ unit: 'grapheme', minLength: 1 })
    await fc.assert(
      fc.property(texts, (text) => {
        const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le')
        for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16, swapped(utf16)]) {
          expect(decodeText(bytes, 'a.csv').text).toBe(text)
        }
      }),
      cases(200),
    )
  })

  it.each([
    ['Agn\xe8s Novak', 'Agnès Novak'],
    ['\x8aime O\x92Neill', 'Šime O’Neill'],
  ])('reads a short roster that has %j as windows-1252', (saved, name) => {
    const bytes = Buffer.from(`name\nPiotr Nowak\n${saved}\n`, 'latin1')
    expect(decodeText(bytes, 'a.csv').text).toBe(`name\nPiotr Nowak\n${name}\n`)
  })

  it.each([
    ['a byte order mark', Buffer.from('\ufeffЯн', 'utf16le'), 'utf-16le'],
    ['valid UTF-8', Buffer.from('Ян'), 'utf-8'],
    ['neither a mark nor valid UTF-8', Buffer.from('dfed', 'hex'), 'windows-1251'],
  ])('uses the stated code page only as a last resort, in a file with %s', (_, bytes, encoding) => {
    expect(decodeText(bytes, 'a.csv', 'windows-1251')).toEqual({ text: 'Ян', encoding })
  })

  it('reads a multi-byte code page', () => {
    expect(decodeText(Buffer.from('8e529363', 'hex'), 'a.csv', 'shift_jis').text).toBe('山田')
  })

  it.each(['id,name\n', 'Zoë,Ash\n', 'Фамилия,id\n'])('refuses %j in UTF-16 without a byte order mark', (text) => {
    const bytes = Buffer.from(text, 'utf16le')
    for (const each of [bytes, swapped(bytes)])
      expect(() => decodeText(each, 'a.csv')).toThrow('a.csv is UTF-16 without a byte order mark.')
  })

  it("doesn't take a few zero bytes for UTF-16", () => {
    for (const text of ['a\0b\0\0cd\0', '{}\n\0\0\0\0\0\0']) expect(decodeText(Buffer.from(text), 'a').text).toBe(text)
  })
})

it('sweep results in UTF-16 without a byte order mark are refused', async () => {
  writeFileSync(path, results, 'utf16le')
  await expect(new SweepResults().read(path)).rejects.toThrow('is UTF-16 without a byte order mark')
})
