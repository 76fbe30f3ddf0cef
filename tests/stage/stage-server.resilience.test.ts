/** Whatever clients send or drop: the server goes on for all others. */
import { rmSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { once } from 'node:events'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  ownPath,
  phonePath,
  placeEntry,
  questionEntry,
  roomPath,
  turnoutEntry,
  answeredEntry,
} from '../../stage/messages.ts'
import { openRoom } from './support/room.ts'

let room: Awaited<ReturnType<typeof openRoom>>

beforeAll(async () => (room = await openRoom()))
afterAll(() => room.close())

const upgrade = (path: string, origin: string) =>
  `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1\r\nOrigin: ${origin}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n` +
  'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n'

test('a client that breaks off at any moment takes nobody with it', async () => {
  const texts = [
    upgrade(roomPath, 'http://elsewhere.example'),
    upgrade(roomPath, 'http://127.0.0.1'),
    upgrade('/else', 'http://127.0.0.1'),
    `POST ${ownPath} HTTP/1.1\r\nHost: a\r\nContent-Length: 500\r\n\r\n{`,
    `GET ${phonePath} HTTP/1.1\r\nHost: a\r\n\r\n`,
    'rubbish\r\n\r\n',
    '\u0016\u0003\u0001',
  ]
  const port = Number(new URL(room.url).port)
  for (const text of texts)
    for (const isAnswered of [false, true]) {
      const socket = connect(port, '127.0.0.1').on('error', () => {})
      await once(socket, 'connect')
      socket.write(text)
      if (isAnswered && !text.startsWith('POST') && !text.startsWith('\u0016')) await once(socket, 'data')
      socket.resetAndDestroy()
    }
  expect((await fetch(room.url + phonePath)).status).toBe(200)
  expect((await room.window()).known.size).toBeGreaterThan(0)
})

test('a file that vanishes while the slides are shown costs one answer', async () => {
  const other = await openRoom()
  rmSync(join(other.folder, 'index.html'))
  await fetch(other.url + phonePath)
    .then((response) => response.text())
    .catch(() => '')
  expect((await fetch(other.url + ownPath)).status).toBe(200)
  await other.close()
})

test('what a leading window says and makes no sense is answered with what holds, and told to nobody', async () => {
  const [leader, other] = [await room.leader(), await room.window()]
  leader.say(placeEntry, { slide: 3, clicks: 0 })
  await other.until((place) => place?.slide === 3, placeEntry)
  const rubbish: [string, unknown][] = [
    ...[7, 'x', [], {}, { slide: 0, clicks: 0 }, { slide: 1.5, clicks: 0 }, { slide: '4' }].map(
      (value): [string, unknown] => [placeEntry, value],
    ),
    [questionEntry, { id: 'x' }],
    ['.stories', { slide: 3, size: 0, acts: {} }],
    ['.stories', 7],
    ['shown code', 'x'],
    ['.removed', 'x'],
    ['demo 3', { isPlaying: true }],
    [turnoutEntry, { phones: 999, asked: 0, best: [] }],
    ['anything', 'x'.repeat(2_000_000)],
  ]
  for (const [name, value] of rubbish) leader.say(name, value)
  leader.say('last', 1)
  await other.until((last) => last === 1, 'last')
  for (const window of [leader, other]) expect(window.known.get(placeEntry)).toEqual({ slide: 3, clicks: 0 })
  // Each has an answer, also the first and the last, which count.
  const said = [placeEntry, ...rubbish.map(([name]) => name), 'last']
  await expect.poll(() => leader.answered).toEqual(said)
  expect(leader.known.has('last')).toBe(false)
  for (const name of [questionEntry, 'shown code', 'demo 3', 'anything']) expect(other.known.has(name)).toBe(false)
  expect(other.known.get(turnoutEntry)).toMatchObject({ phones: 0 })
  expect(leader.isOpen()).toBe(true)
})

test('a browser is one phone, and only once it has sent its cookie back', async () => {
  const leader = await room.leader()
  leader.say(placeEntry, { slide: 7, clicks: 0 })
  leader.say(questionEntry, { id: 'q', slide: 7, title: '', text: '?', options: ['a', 'b'] })
  await leader.until((answers) => answers === 0, answeredEntry('q'))
  const body = JSON.stringify({ vote: { question: 'q', option: 0 } })
  for (let i = 0; i < 5; i++) {
    const answer = await fetch(room.url + ownPath, { method: 'POST', body })
    expect(answer.status).toBe(409)
    expect(await answer.text()).toContain('cookies')
    expect(await (await fetch(room.url + ownPath)).json()).toMatchObject({ number: 0 })
  }
  const phone = room.phone()
  expect(await phone.me()).toMatchObject({ number: 1 })
  const again = await fetch(room.url + phonePath, { headers: { cookie: phone.cookie() } })
  expect(again.headers.get('set-cookie')).toBeNull()
  await phone.open()
  await phone.open()
  await leader.until(({ phones }) => phones === 1, turnoutEntry)
  expect(leader.known.get(answeredEntry('q'))).toBe(0)
})

test('a link that begins with the room’s address stays in the room', async () => {
  for (const path of [
    '//elsewhere.example/',
    '/.//elsewhere.example',
    '/\\elsewhere.example',
    '/x/..//elsewhere.example',
  ]) {
    const answer = await fetch(`${room.url}${path}?key=the-leaders-key`, { redirect: 'manual' })
    const location = answer.headers.get('location') ?? '/'
    expect(new URL(location, room.url).origin, path).toBe(room.url)
  }
})
