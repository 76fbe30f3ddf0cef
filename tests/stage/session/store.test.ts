import { appendFileSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Store } from '../../../stage/session/store.ts'
import { wrongTypeVariants } from '../../support/wrong-type-variants.ts'
import { createTempDir } from '../../support/temp-dir.ts'

function newFile() {
  const folder = createTempDir()
  return join(folder, 'rooms', 'one.jsonl')
}

test("the store persists writes and deletions even if it's never closed", () => {
  const file = newFile()
  const store = new Store(file)
  const votes = store.table('votes')
  votes.set('ann', 1).set('bo', 2).set('ann', 3)
  votes.delete('bo')
  store.table('names').set('1', { name: 'Zoë\n"' })
  // We never close the store, which simulates a crash.
  const after = new Store(file)
  expect([...after.table('votes')]).toEqual([['ann', 3]])
  expect([...after.table('names')]).toEqual([['1', { name: 'Zoë\n"' }]])
  expect(after.header).toEqual(store.header)
})

test('skips truncated or malformed lines, and loads the lines after them', () => {
  const file = newFile()
  new Store(file).table('votes').set('ann', 1)
  appendFileSync(file, '\n["votes",7,1]\n[7,"bo",1]\n["votes","bo"]\n{"votes":"bo"}\n7\n["votes","bo"')
  new Store(file).table('votes').set('cem', 3)
  expect([...new Store(file).table('votes')]).toEqual([
    ['ann', 1],
    ['cem', 3],
  ])
})

test('compacts the log when one value is overwritten many times', () => {
  const file = newFile()
  const store = new Store(file)
  store.table('names').set('1', 'Ann')
  for (let i = 0; i < 50; i++) store.table('demo').set('1', 'x'.repeat(200_000) + i)
  expect(readFileSync(file, 'utf8').length).toBeLessThan(5_000_000)
  const after = new Store(file)
  expect(after.table('names').get('1')).toBe('Ann')
  expect(after.table('demo').get('1')).toMatch(/x49$/)
})

test("keeps working in memory if the file can't be written, and reports the error once", () => {
  const file = newFile()
  mkdirSync(join(file, '..', '..'), { recursive: true })
  writeFileSync(join(file, '..'), 'a file where a folder should be')
  const writeErrors: Error[] = []
  const store = new Store(file, (error) => writeErrors.push(error))
  store.table('votes').set('ann', 1).set('bo', 2)
  expect(store.table('votes').size).toBe(2)
  expect(writeErrors).toHaveLength(1)
})

test('the store loads a file only if its header is valid, and never overwrites a file with an invalid header', () => {
  const file = newFile()
  mkdirSync(join(file, '..'), { recursive: true })
  const header = { peerlab: 'room', version: 1, id: 'a', began: '2026-12-21' }
  const incomplete = Object.keys(header).map((name) => ({ ...header, [name]: undefined }))
  const invalidHeaders = [
    null,
    7,
    { ...header, version: 2 },
    { ...header, version: 4, slides: [] },
    { ...header, peerlab: 'sweep' },
    ...wrongTypeVariants(header),
    ...incomplete,
  ]
  const votesOf = (first: unknown): number => {
    const text = `${JSON.stringify(first)}\n["votes","ann",1]`
    writeFileSync(file, text)
    const store = new Store(file)
    const { size } = store.table('votes')
    if (first !== header) store.table('votes').set('bo', 2)
    expect(readFileSync(file, 'utf8')).toBe(text)
    return size
  }
  expect(votesOf(header), 'votes loaded with a valid header').toBe(1)
  for (const other of invalidHeaders)
    expect(votesOf(other), `votes loaded with the header ${JSON.stringify(other)}`).toBe(0)
})

test('skips a row that fails validation, and preserves it when the log is compacted', () => {
  const file = newFile()
  new Store(file).table('votes').set('ann', 1)
  const damaged = [
    '["phones","a",7]',
    '["entries",".removed",[7]]',
    `["entries","x",${'['.repeat(5000)}${']'.repeat(5000)}]`,
  ]
  appendFileSync(file, `\n${damaged.join('\n')}`)
  const store = new Store(file)
  expect([...store.table('phones')], 'phones').toEqual([])
  expect([...store.table('entries')], 'entries').toEqual([])
  store.table('large').set('1', 'x'.repeat(5_000_000))
  expect(new Store(file).skippedLines).toEqual(damaged)
})

test('rewrites the whole session if its file is deleted while in use', () => {
  const file = newFile()
  const votes = new Store(file).table('votes').set('ann', 1)
  rmSync(file)
  votes.set('bo', 2)
  expect([...new Store(file).table('votes').keys()]).toEqual(['ann', 'bo'])
})

test('appends changes to the log instead of rewriting the file', () => {
  const file = newFile()
  const votes = new Store(file).table('votes')
  votes.set('ann', 1)
  const { ino, size } = statSync(file)
  votes.set('bo', 2)
  expect(statSync(file).ino).toBe(ino)
  expect(statSync(file).size).toBeGreaterThan(size)
  const text = readFileSync(file, 'utf8')
  votes.delete('nobody')
  expect(readFileSync(file, 'utf8')).toBe(text)
  votes.clear()
  expect(new Store(file).table('votes').size).toBe(0)
})
