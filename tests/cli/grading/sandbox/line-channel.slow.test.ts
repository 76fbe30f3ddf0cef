import { execFileSync } from 'node:child_process'
import fs, { closeSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { receiveMessageOnPort } from 'node:worker_threads'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createBridge } from '../../../../cli/grading/sandbox/bridge.ts'
import { createSandboxCaller } from '../../../../cli/grading/sandbox/connection.ts'
import { LineChannel, maxLineBytes } from '../../../../cli/grading/sandbox/line-channel.ts'
import { hasNamedPipes } from '../../../../cli/grading/sandbox/sandbox.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { replaceBuiltin } from '../../support/replace-builtin.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const dir = createTempDir()
const file = join(dir, 'data')

/** Reads a line from a channel that contains this text. Returns the error's name if the read throws. */
function readLineFrom(text: string): string | undefined {
  writeFileSync(file, text)
  const input = openSync(file, 'r')
  try {
    return new LineChannel({ input, output: -1 }).read()
  } catch (error) {
    return (error as Error).name
  } finally {
    closeSync(input)
  }
}

/** Generates lines that are long enough to split multibyte characters across reads. */
const line = fc
  .tuple(fc.string({ unit: 'grapheme', minLength: 1 }), fc.constantFrom(1, 20_000))
  .map(([text, times]) => text.replaceAll('\n', '').repeat(times))

test('the channel transfers a line of any length intact, and rejects extra data after the line', async () => {
  await fc.assert(
    fc.property(line, (text) => {
      expect(readLineFrom(`${text}\n`) === text).toBe(true)
      expect(readLineFrom(text)).toBeUndefined()
      expect(readLineFrom(`${text}\n\n`)).toBe('SubjectGone')
      const output = openSync(file, 'w')
      expect(new LineChannel({ input: -1, output }).write(text)).toBe(true)
      closeSync(output)
      expect(readFileSync(file, 'utf8') === `${text}\n`).toBe(true)
    }),
    cases(20),
  )
})

test('ignores a stale newline left in the buffer by an earlier read', () => {
  const parts = ['a long line\n', 'sh', 'ort\n']
  const read = (_: number, into: Buffer): number => into.write(parts.shift()!)
  onTestFinished(replaceBuiltin(fs, 'readSync', read))
  const channel = new LineChannel({ input: -1, output: -1 })
  expect(channel.read()).toBe('a long line')
  expect(channel.read()).toBe('short')
})

test('writes the whole line even if each system call accepts only one byte', () => {
  const taken: number[] = []
  const write = (_: number, data: string | Buffer, at = 0): number => (taken.push(Buffer.from(data)[at]!), 1)
  const undo = replaceBuiltin(fs, 'writeSync', write)
  const isWritten = new LineChannel({ input: -1, output: -1 }).write('äb')
  undo()
  expect(isWritten).toBe(true)
  expect(Buffer.from(taken).toString()).toBe('äb\n')
})

test('an empty line is read as an empty response rather than as the end of the stream', () => {
  expect(readLineFrom('\n')).toBe('')
  expect(readLineFrom('')).toBeUndefined()
  expect(readLineFrom('\n\n')).toBe('SubjectGone')
})

test.skipIf(!hasNamedPipes())('write() returns false once the reader has closed the pipe', () => {
  const pipe = join(dir, 'pipe')
  execFileSync('mkfifo', [pipe])
  const both = openSync(pipe, 'r+')
  const output = openSync(pipe, 'w')
  const channel = new LineChannel({ input: -1, output })
  expect(channel.write('still there?')).toBe(true)
  closeSync(both)
  expect(channel.write('still there?')).toBe(false)
  closeSync(output)
})

test('throws on an invalid file descriptor instead of treating it as a closed pipe', () => {
  const channel = new LineChannel({ input: 2 ** 30, output: 2 ** 30 })
  for (const act of [() => channel.read(), () => channel.write('')]) expect(act).toThrow('EBADF')
})

test("the channel accepts a line of the maximum length and rejects a line that's one byte longer", () => {
  expect(readLineFrom(`${'x'.repeat(maxLineBytes - 1)}\n`)?.length).toBe(maxLineBytes - 1)
  expect(readLineFrom(`${'x'.repeat(maxLineBytes)}\n`)?.slice(0, 20)).toBe('SubjectGone')
})

/**
 * Sends the requests `a`, `b`, and so on, and responds to each with the given chunks. `early` is written before the
 * first request.
 */
async function repliesTo(responses: readonly (readonly string[] | 'gone' | 'reset')[], early = ''): Promise<unknown[]> {
  const requests = new PassThrough()
  const responseStream = new PassThrough()
  const { connection, close } = createBridge(requests, responseStream)
  if (connection.kind !== 'bridge') throw new Error('no bridge')
  const { port, responseCounter } = connection
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
  const replies: unknown[] = []
  if (early !== '') responseStream.write(early)
  await turn()
  for (const [i, chunks] of responses.entries()) {
    const before = Atomics.load(responseCounter, 0)
    port.postMessage(String.fromCharCode(97 + i))
    for (
      let turns = 0;
      turns < 20 && Atomics.load(responseCounter, 0) === before && requests.readableLength === 0;
      turns++
    ) {
      await turn()
    }
    const request = requests.read() as Buffer | null
    if (request !== null) {
      expect(request.toString()).toBe(`${String.fromCharCode(97 + i)}\n`)
      if (chunks === 'gone') responseStream.destroy()
      else if (chunks === 'reset') responseStream.destroy(new Error('ECONNRESET'))
      else for (const part of chunks) responseStream.write(part)
    }
    for (let turns = 0; turns < 20 && Atomics.load(responseCounter, 0) === before; turns++) await turn()
    expect(Atomics.load(responseCounter, 0)).toBe(before + 1)
    replies.push((receiveMessageOnPort(port) as { readonly message: unknown }).message)
  }
  close()
  return replies
}

test('the sandbox bridge reassembles chunked responses, and detects both protocol violations and a closed stream', async () => {
  expect(await repliesTo([['1\n'], ['2', '3\n'], ['4\n5'], ['6\n']])).toEqual(['1', '23', null, '6'])
  expect(await repliesTo([['1\n'], 'gone', ['2\n']])).toEqual(['1', undefined, undefined])
  expect(await repliesTo(['reset', ['1\n']])).toEqual([undefined, undefined])
  expect(await repliesTo([['1\n']], 'early')).toEqual([null])
  expect(await repliesTo([['1\n']], 'early\n')).toEqual([null])
  expect(await repliesTo([['\n1']])).toEqual([null])
  const longest = 'x'.repeat(maxLineBytes)
  const [atLimit, overLimit] = await repliesTo([
    [longest, '\n'],
    [longest, 'x'],
  ])
  expect(atLimit).toBe(longest)
  expect(overLimit).toBeNull()
})

test("a call over the bridge keeps waiting if it's woken before its response is ready", () => {
  const { port1: relay, port2: port } = new MessageChannel()
  const responseCounter = new Int32Array(1)
  const wait = vi.spyOn(Atomics, 'wait')
  onTestFinished(() => wait.mockRestore())
  wait.mockReturnValueOnce('ok').mockImplementationOnce(() => {
    relay.postMessage('pong')
    responseCounter[0]++
    return 'ok'
  })
  expect(createSandboxCaller({ kind: 'bridge', port, responseCounter })('ping')).toBe('pong')
})
