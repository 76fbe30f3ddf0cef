/** Tests that a misbehaving client can't disrupt the server for other clients. */
import { rmSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { once } from 'node:events'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  participantPath,
  phonePath,
  slidePositionEntry,
  questionEntry,
  roomPath,
  turnoutEntry,
  answeredEntry,
} from '../../stage/protocol/messages.ts'
import { openRoom } from './support/room.ts'

let room: Awaited<ReturnType<typeof openRoom>>

beforeAll(async () => (room = await openRoom()))
afterAll(() => room.close())

const upgrade = (path: string, origin: string) =>
  `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1\r\nOrigin: ${origin}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n` +
  'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n'

test('keeps serving after clients reset their connections mid-request or mid-upgrade', async () => {
  const texts = [
    upgrade(roomPath, 'http://elsewhere.example'),
    upgrade(roomPath, 'http://127.0.0.1'),
    upgrade('/else', 'http://127.0.0.1'),
    `POST ${participantPath} HTTP/1.1\r\nHost: a\r\nContent-Length: 500\r\n\r\n{`,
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
  expect((await room.window()).state.size).toBeGreaterThan(0)
})

test('keeps serving after a site file is deleted during the session', async () => {
  const other = await openRoom()
  rmSync(join(other.folder, 'index.html'))
  await fetch(other.url + phonePath)
    .then((response) => response.text())
    .catch(() => '')
  expect((await fetch(other.url + participantPath)).status).toBe(200)
  await other.close()
})

test("the server rejects an invalid state update from a presenter, responds with the current value, and doesn't broadcast the update", async () => {
  const presenter = await room.presenter()
  const other = await room.window()
  presenter.send(slidePositionEntry, { slide: 3, clicks: 0 })
  await other.until((place) => place?.slide === 3, slidePositionEntry)
  const invalidEntries: [string, unknown][] = [
    ...[7, 'x', [], {}, { slide: 0, clicks: 0 }, { slide: 1.5, clicks: 0 }, { slide: '4' }].map(
      (value): [string, unknown] => [slidePositionEntry, value],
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
  for (const [name, value] of invalidEntries) presenter.send(name, value)
  presenter.send('last', 1)
  await other.until((last) => last === 1, 'last')
  for (const window of [presenter, other]) expect(window.state.get(slidePositionEntry)).toEqual({ slide: 3, clicks: 0 })
  // The server acknowledges every change, including the first and last changes, which are valid.
  const sentNames = [slidePositionEntry, ...invalidEntries.map(([name]) => name), 'last']
  await expect.poll(() => presenter.acknowledged).toEqual(sentNames)
  expect(presenter.state.has('last')).toBe(false)
  for (const name of [questionEntry, 'shown code', 'demo 3', 'anything']) expect(other.state.has(name)).toBe(false)
  expect(other.state.get(turnoutEntry)).toMatchObject({ phones: 0 })
  expect(presenter.isOpen()).toBe(true)
})

test('the server registers a browser only after the browser sends its cookie back, and counts multiple tabs as one participant', async () => {
  const presenter = await room.presenter()
  presenter.send(slidePositionEntry, { slide: 7, clicks: 0 })
  presenter.send(questionEntry, { id: 'q', slide: 7, title: '', text: '?', kind: 'choice', options: ['a', 'b'] })
  await presenter.until((answers) => answers === 0, answeredEntry('q'))
  const body = JSON.stringify({ vote: { question: 'q', option: 0 } })
  for (let i = 0; i < 5; i++) {
    const response = await fetch(room.url + participantPath, { method: 'POST', body })
    expect(response.status).toBe(409)
    expect(await response.text()).toContain('cookies')
    expect(await (await fetch(room.url + participantPath)).json()).toMatchObject({ number: 0 })
  }
  const phone = room.phone()
  expect(await phone.me()).toMatchObject({ number: 1 })
  const again = await fetch(room.url + phonePath, { headers: { cookie: phone.cookie() } })
  expect(again.headers.get('set-cookie')).toBeNull()
  await phone.open()
  await phone.open()
  await presenter.until(({ phones }) => phones === 1, turnoutEntry)
  expect(presenter.state.get(answeredEntry('q'))).toBe(0)
})

test('never redirects a sign-in link to another origin', async () => {
  for (const path of [
    '//elsewhere.example/',
    '/.//elsewhere.example',
    '/\\elsewhere.example',
    '/x/..//elsewhere.example',
  ]) {
    const response = await fetch(`${room.url}${path}?key=the-leaders-key`, { redirect: 'manual' })
    const location = response.headers.get('location') ?? '/'
    expect(new URL(location, room.url).origin, path).toBe(room.url)
  }
})
