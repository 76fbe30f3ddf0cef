import { execFileSync } from 'node:child_process'
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { fileKinds, megabyte, structureLimits } from '../../shared/file-limits.ts'
import { readText } from '../../shared/read-text.ts'
import { createTempDir } from '../support/temp-dir.ts'

const note = { noun: 'note', maxBytes: megabyte }

test('reads a file at its limit, and refuses one more byte', () => {
  const path = join(createTempDir(), 'a.txt')
  writeFileSync(path, 'a'.repeat(megabyte))
  expect(readText(path, note)).toHaveLength(megabyte)
  writeFileSync(path, 'a', { flag: 'a' })
  expect(() => readText(path, note)).toThrow(`The note ${path} is larger than 1 MB.`)
})

test("refuses a directory, and leaves a missing file's error to the caller", () => {
  const dir = createTempDir()
  expect(() => readText(dir)).toThrow(`The file ${dir} is a directory.`)
  expect(() => readText(join(dir, 'none'))).toThrow(expect.objectContaining({ code: 'ENOENT' }))
})

describe.skipIf(process.platform === 'win32')('special files', () => {
  test('refuses a named pipe that nothing writes to, and a link to an endless device', () => {
    const [pipe, link] = ['pipe', 'link'].map((name) => join(createTempDir(), name))
    execFileSync('mkfifo', [pipe])
    symlinkSync('/dev/zero', link)
    expect(() => readText(pipe)).toThrow('is a named pipe.')
    expect(() => readText(link)).toThrow('is a device.')
  })

  test('reads what a shell pipes in, up to the limit', () => {
    const script = `import { readText } from "${import.meta.resolve('../../shared/read-text.ts')}"
      try { console.log(readText('/dev/stdin', ${JSON.stringify(note)}).length) } catch (e) { console.log(e.message) }`
    const pipeline = 'head -c 200000 /dev/zero | tr "\\0" a | "$@"; yes | "$@"'
    const node = [process.execPath, '--input-type=module', '--eval', script]
    const printed = execFileSync('sh', ['-c', pipeline, 'sh', ...node], { encoding: 'utf8' })
    expect(printed).toBe('200000\nThe note /dev/stdin is larger than 1 MB.\n')
  })
})

test('docs/limits.md states the limit of each kind of file, in the same order', () => {
  const page = readFileSync(new URL('../../docs/limits.md', import.meta.url), 'utf8')
  const stated = Array.from(page.matchAll(/\| ([\d,]+) MB \|$/gm), ([, size]) => Number(size.replace(',', '')))
  expect(stated).toEqual(Object.values(fileKinds).map(({ maxBytes }) => maxBytes / megabyte))
  const { depth, entries, values, lines, slides } = structureLimits
  for (const [unit, limit] of Object.entries({ levels: depth, entries, keys: values, lines, slides }))
    expect(page).toContain(` ${limit.toLocaleString('en-US')} ${unit}`)
})
