/**
 * A seeded fuzz test of every route and message type. It reads the routes and message types from the server's own
 * definitions, so new ones are covered automatically.
 */
import { once } from 'node:events'
import { connect } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { writeReport } from '../../cli/present/room/report-room.ts'
import { participantInputSchema } from '../../stage/audience/audience.ts'
import { boardCommandSchema } from '../../stage/board/commands.ts'
import { labBoardPath } from '../../stage/protocol/lab-board.ts'
import { labWorkSchema } from '../../stage/labs/session-labs.ts'
import * as messages from '../../stage/protocol/messages.ts'
import { routes } from '../../stage/http/routes.ts'
import { Store } from '../../stage/session/store.ts'
import { schemaOfEntry } from '../../stage/protocol/valid-entry.ts'
import { cases, fc } from '../support/fast-check.ts'
import { anyJson, jsonLike } from './support/fuzz-json.ts'
import { openRoom } from './support/room.ts'
import { createTempDir } from '../support/temp-dir.ts'

const lab = '00-hello'

/**
 * Returns the values of all exports with this suffix. Exports that take an ID are called with the IDs that the fuzzed
 * values use.
 */
function exported(suffix: string): string[] {
  return Object.entries(messages)
    .filter(([name]) => name.endsWith(suffix))
    .flatMap(([, value]): unknown[] =>
      typeof value === 'function' ? [1, lab].map((id) => value(id as never)) : [value],
    )
    .map(String)
}

const entryNames = [...exported('Entry'), 'cursor', 'a name that a deck made up', '__proto__']
const paths = new Set([
  messages.roomPath,
  ...routes.flatMap(({ path }) => ['', lab].map((text) => path.replaceAll('*', text).replace(':number', '1'))),
])

interface Request {
  readonly method: string
  readonly path: string
  readonly headers: readonly string[]
  readonly body: string
  readonly sender: 'presenter' | 'phone 1' | 'phone 2' | 'stranger'
  /** The client resets the connection instead of waiting for the response. */
  readonly isDropped: boolean
}
type Step = string | Request

const upgrade =
  'Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=='
const header = fc.constantFrom(
  ...[upgrade, 'Connection: Upgrade\r\nUpgrade: other', 'Origin: null', 'Origin: http://[', 'Cookie: ;=;%'],
  ...['Range: bytes=5-2', 'Range: bytes=-', 'Range: x', 'Accept-Encoding: gzip', 'User-Agent: Mobi'],
  ...['Transfer-Encoding: chunked', 'Expect: 100-continue'],
)

const change = (name: string): fc.Arbitrary<Step> =>
  fc
    .tuple(jsonLike(schemaOfEntry(name)), fc.constantFrom('', '', ',"goesOn":true'))
    .map(([value, rest]) => `{"entry":[${JSON.stringify(name)},${value}]${rest}}`)

const anyRequest = (path: string): fc.Arbitrary<Step> =>
  fc.record({
    method: fc.constantFrom('GET', 'GET', 'GET', 'POST', 'POST', 'HEAD', 'PUT', 'CONNECT'),
    path: fc.constantFrom('', '', '', '', '?key=%00', '%', '/..', '//', '\\', '?', '#', 'é').map((end) => path + end),
    headers: fc.array(header, { maxLength: 2 }),
    body: fc.oneof(fc.constant(''), anyJson),
    sender: fc.constantFrom('presenter', 'phone 1', 'stranger'),
    isDropped: fc.constantFrom(false, false, true),
  })

const post = (
  path: string,
  body: fc.Arbitrary<string>,
  senders: Request['sender'][] = ['phone 1', 'phone 2'],
): fc.Arbitrary<Step> =>
  fc
    .record({ body, sender: fc.constantFrom(...senders) })
    .map((request) => ({ ...request, method: 'POST', path, headers: [], isDropped: false }))

/** Every type of input appears in every round, in random order. */
const round: fc.Arbitrary<Step[]> = fc
  .tuple(
    ...entryNames.map(change),
    ...Array.from(paths, anyRequest),
    ...Array.from({ length: 12 }, () => post(messages.participantPath, jsonLike(participantInputSchema))),
    ...Array.from({ length: 6 }, () => post(messages.labWorkPath, jsonLike(labWorkSchema))),
    ...boardCommandSchema.options.map((schema) => post(labBoardPath, jsonLike(schema), ['presenter'])),
    anyJson,
    fc.string(),
  )
  .chain((steps) => fc.shuffledSubarray(steps, { minLength: steps.length }))

async function startServer(file: string) {
  return await openRoom({
    labs: [lab],
    store: () => new Store(file),
    packed: import.meta.filename,
    scenario: () => Promise.reject(new Error('broken scenario')),
    labFiles: async () => ({ labs: [lab], files: {} }),
    arena: { labs: [lab], play: async () => '{}' },
  })
}

/** Uses a raw socket, because `fetch` refuses to send most of these requests. */
async function send(url: string, cookie: string, { method, path, headers, body, isDropped }: Request): Promise<void> {
  const socket = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => {})
  await once(socket, 'connect')
  const head = [`${method} ${path} HTTP/1.1`, 'Host: 127.0.0.1', `Cookie: ${cookie}`, ...headers]
  socket.write(`${head.join('\r\n')}\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`)
  if (!isDropped) await new Promise((resolve) => socket.once('data', resolve).once('close', resolve))
  socket.resetAndDestroy()
}

test('no sequence of messages and requests breaks the server, the saved session, a restart, or the report', async () => {
  const directory = createTempDir()
  const file = join(directory, 'room.jsonl')
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())

  // Each round restarts the server on the file that the earlier rounds left behind.
  for (const [i, steps] of (await fc.sample(round, cases(20))).entries()) {
    const room = await startServer(file)
    try {
      const phones = [room.phone(), room.phone()]
      for (const phone of phones) await phone.me()
      const cookies = {
        presenter: room.presenterCookie,
        'phone 1': phones[0]!.cookie(),
        'phone 2': phones[1]!.cookie(),
        stranger: '',
      }
      let presenter = await room.presenter()
      for (const step of steps) {
        if (typeof step !== 'string') await send(room.url, cookies[step.sender], step)
        // Only starting a new session may disconnect the presenter.
        else if (!(await presenter.sendRaw(step))) presenter = await room.presenter()
      }

      const next = await room.presenter()
      next.send(messages.slidePositionEntry, { slide: 1, clicks: i })
      await (await room.window()).until((place) => place?.clicks === i, messages.slidePositionEntry)
      for (const path of [messages.participantPath, messages.summaryPath, `/${messages.labCodePath(lab)}`]) {
        const response = await fetch(room.url + path, { headers: { cookie: cookies['phone 1'] } })
        expect(response.status, `${path} after round ${i}: ${await response.text()}`).toBeLessThan(500)
      }
    } finally {
      await room.close()
    }
    expect(new Store(file).skippedLines, `lines that round ${i} saved but we can't load`).toEqual([])
    writeReport(file, join(directory, `report ${i}`))
  }

  // A bad message may fail on its own, but it must not make a later broadcast, connection, or timer fail.
  const failures = logged.mock.calls.map(([line]) => String(line))
  expect(failures.filter((line) => !/^Couldn't (?:handle a message|answer a request)/.test(line))).toEqual([])
}, 60_000)
