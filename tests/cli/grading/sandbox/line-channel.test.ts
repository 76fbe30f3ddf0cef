/** One question and one answer at a time: whoever says more, or goes on without end, is told from who is gone. */
import { execFileSync } from 'node:child_process'
import fs, { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { receiveMessageOnPort } from 'node:worker_threads'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { bridgeTo } from '../../../../cli/grading/sandbox/bridge.ts'
import { LineChannel, maxLength } from '../../../../cli/grading/sandbox/line-channel.ts'
import { hasNamedPipes } from '../../../../cli/grading/sandbox/sandbox.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { replaceBuiltin } from '../../support/replace-builtin.ts'

const folder = mkdtempSync(join(tmpdir(), 'peerlab-channel-'))
const file = join(folder, 'said')
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** What is read where the other side has said this; the error's name where that is refused. */
function readOf(said: string): string | undefined {
  writeFileSync(file, said)
  const input = openSync(file, 'r')
  try {
    return new LineChannel({ input, output: -1 }).read()
  } catch (error) {
    return (error as Error).name
  } finally {
    closeSync(input)
  }
}

/** Long enough for several reads, with letters of several bytes across their borders. */
const line = fc
  .tuple(fc.string({ unit: 'grapheme', minLength: 1 }), fc.constantFrom(1, 20_000))
  .map(([text, times]) => text.replaceAll('\n', '').repeat(times))

test('a line over a pipe comes as it was written, however long, and nothing may follow it', () => {
  fc.assert(
    fc.property(line, (text) => {
      expect(readOf(`${text}\n`) === text).toBe(true)
      expect(readOf(text)).toBeUndefined()
      expect(readOf(`${text}\n\n`)).toBe('ChannelAbused')
      const output = openSync(file, 'w')
      expect(new LineChannel({ input: -1, output }).write(text)).toBe(true)
      closeSync(output)
      expect(readFileSync(file, 'utf8') === `${text}\n`).toBe(true)
    }),
    cases(20),
  )
})

test('a line end that is left from an earlier line does not end the next one', () => {
  const parts = ['a long line\n', 'sh', 'ort\n']
  const read = (_: number, into: Buffer): number => into.write(parts.shift()!)
  onTestFinished(replaceBuiltin(fs, 'readSync', read))
  const channel = new LineChannel({ input: -1, output: -1 })
  expect(channel.read()).toBe('a long line')
  expect(channel.read()).toBe('short')
})

test('a line is written whole where each call takes only some of its bytes', () => {
  const taken: number[] = []
  const write = (_: number, data: string | Buffer, at = 0): number => (taken.push(Buffer.from(data)[at]!), 1)
  const undo = replaceBuiltin(fs, 'writeSync', write)
  const isWritten = new LineChannel({ input: -1, output: -1 }).write('äb')
  undo()
  expect(isWritten).toBe(true)
  expect(Buffer.from(taken).toString()).toBe('äb\n')
})

test('an answer may be an empty line', () => {
  expect(readOf('\n')).toBe('')
  expect(readOf('')).toBeUndefined()
  expect(readOf('\n\n')).toBe('ChannelAbused')
})

test.skipIf(!hasNamedPipes())('nothing can be said to somebody who is gone', () => {
  const pipe = join(folder, 'pipe')
  execFileSync('mkfifo', [pipe])
  const both = openSync(pipe, 'r+')
  const output = openSync(pipe, 'w')
  const channel = new LineChannel({ input: -1, output })
  expect(channel.write('still there?')).toBe(true)
  closeSync(both)
  expect(channel.write('still there?')).toBe(false)
  closeSync(output)
})

test('a pipe that is not open is a mistake of ours, and does not count as a side that is gone', () => {
  const channel = new LineChannel({ input: 2 ** 30, output: 2 ** 30 })
  for (const act of [() => channel.read(), () => channel.write('')]) expect(act).toThrow('EBADF')
})

test('an answer has a longest length, and one byte more is refused', () => {
  expect(readOf(`${'x'.repeat(maxLength - 1)}\n`)?.length).toBe(maxLength - 1)
  expect(readOf(`${'x'.repeat(maxLength)}\n`)?.slice(0, 20)).toBe('ChannelAbused')
})

/** The replies to the questions `a`, `b`, …, each answered with these parts; before the first question somebody says `early`. */
async function repliesTo(answers: readonly (readonly string[] | 'gone')[], early = ''): Promise<unknown[]> {
  const [questions, heard] = [new PassThrough(), new PassThrough()]
  const { connection, close } = bridgeTo(questions, heard)
  if (connection.kind !== 'bridge') throw new Error('no bridge')
  const { port, bell } = connection
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
  const replies: unknown[] = []
  if (early !== '') heard.write(early)
  await turn()
  for (const [i, answer] of answers.entries()) {
    const before = Atomics.load(bell, 0)
    port.postMessage(String.fromCharCode(97 + i))
    for (let turns = 0; turns < 20 && Atomics.load(bell, 0) === before && questions.readableLength === 0; turns++) {
      await turn()
    }
    const asked = questions.read() as Buffer | null
    if (asked !== null) {
      expect(asked.toString()).toBe(`${String.fromCharCode(97 + i)}\n`)
      if (answer === 'gone') heard.destroy()
      else for (const part of answer) heard.write(part)
    }
    for (let turns = 0; turns < 20 && Atomics.load(bell, 0) === before; turns++) await turn()
    expect(Atomics.load(bell, 0)).toBe(before + 1)
    replies.push((receiveMessageOnPort(port) as { readonly message: unknown }).message)
  }
  close()
  return replies
}

test('a bridge carries one answer for each question, in any parts, and says who spoke out of turn or is gone', async () => {
  expect(await repliesTo([['1\n'], ['2', '3\n'], ['4\n5'], ['6\n']])).toEqual(['1', '23', null, '6'])
  expect(await repliesTo([['1\n'], 'gone', ['2\n']])).toEqual(['1', undefined, undefined])
  expect(await repliesTo([['1\n']], 'early')).toEqual([null])
  expect(await repliesTo([['1\n']], 'early\n')).toEqual([null])
  expect(await repliesTo([['\n1']])).toEqual([null])
  const most = 'x'.repeat(maxLength)
  const [whole, more] = await repliesTo([
    [most, '\n'],
    [most, 'x'],
  ])
  expect(whole).toBe(most)
  expect(more).toBeNull()
})
