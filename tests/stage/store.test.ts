import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Store } from '../../stage/store.ts'
import { unusual } from '../support/unusual.ts'

function newFile() {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-store-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return join(folder, 'rooms', 'one.jsonl')
}

test('what was set is there after a crash, and what was deleted is not', () => {
  const file = newFile()
  const store = new Store(file)
  const votes = store.table('votes')
  votes.set('ann', 1).set('bo', 2).set('ann', 3)
  votes.delete('bo')
  store.table('names').set('1', { name: 'Zoë\n"' })
  // Nothing closes the store: each change is in the file already.
  const after = new Store(file)
  expect([...after.table('votes')]).toEqual([['ann', 3]])
  expect([...after.table('names')]).toEqual([['1', { name: 'Zoë\n"' }]])
  expect(after.header).toEqual(store.header)
})

test('a line that was cut off or is none of ours is lost alone, and the next one counts', () => {
  const file = newFile()
  new Store(file).table('votes').set('ann', 1)
  appendFileSync(file, '\n["votes",7,1]\n[7,"bo",1]\n["votes","bo"]\n{"votes":"bo"}\n7\n["votes","bo"')
  new Store(file).table('votes').set('cem', 3)
  expect([...new Store(file).table('votes')]).toEqual([
    ['ann', 1],
    ['cem', 3],
  ])
})

test('a file does not grow for ever with one value that changes', () => {
  const file = newFile()
  const store = new Store(file)
  store.table('names').set('1', 'Ann')
  for (let i = 0; i < 50; i++) store.table('demo').set('1', 'x'.repeat(200_000) + i)
  expect(readFileSync(file, 'utf8').length).toBeLessThan(5_000_000)
  const after = new Store(file)
  expect(after.table('names').get('1')).toBe('Ann')
  expect(after.table('demo').get('1')).toMatch(/x49$/)
})

test('where nothing can be written, the room goes on and its leader hears of it once', () => {
  const file = newFile()
  mkdirSync(join(file, '..', '..'), { recursive: true })
  writeFileSync(join(file, '..'), 'a file where a folder should be')
  const troubles: Error[] = []
  const store = new Store(file, (error) => troubles.push(error))
  store.table('votes').set('ann', 1).set('bo', 2)
  expect(store.table('votes').size).toBe(2)
  expect(troubles).toHaveLength(1)
})

test('a file is a room only if its first line is whole, and any other is never overwritten', () => {
  const file = newFile()
  mkdirSync(join(file, '..'), { recursive: true })
  const header = { peerlab: 'room', version: 1, id: 'a', began: '2026-12-21' }
  const lacking = Object.keys(header).map((name) => ({ ...header, [name]: undefined }))
  const others = [null, 7, { ...header, version: 2 }, { ...header, peerlab: 'sweep' }, ...unusual(header), ...lacking]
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
  for (const other of others) expect(votesOf(other), `votes loaded with the header ${JSON.stringify(other)}`).toBe(0)
})

test('a row of the wrong shape is skipped, and stays in the file when the file is rewritten', () => {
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

test('saves the whole room again if its file is deleted during the session', () => {
  const file = newFile()
  const votes = new Store(file).table('votes').set('ann', 1)
  rmSync(file)
  votes.set('bo', 2)
  expect([...new Store(file).table('votes').keys()]).toEqual(['ann', 'bo'])
})

test('a change is added to the file, which is not written anew for it', () => {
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
