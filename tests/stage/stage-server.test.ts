/** Who gets which page, and in which words. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { answerInstall } from '../../stage/install-page.ts'
import { installPath } from '../../stage/messages.ts'
import { isOwnAddress } from '../../stage/own-address.ts'
import { isOwnPage } from '../../stage/room.ts'
import { readLine } from '../../stage/said.ts'
import type { ProgressNews } from '../../stage/lab-progress.ts'
import type { Room } from '../../stage/room.ts'
import { openRoom } from './support/room.ts'

const request = (url: string, headers: IncomingMessage['headers'] = {}) => ({ url, headers }) as IncomingMessage

test('only a page of the same address, or a program, may say something', () => {
  const host = '192.168.1.5:3030'
  const isOwn = (origin?: string): boolean => isOwnPage(request('/', { host, ...(origin !== undefined && { origin }) }))
  expect(isOwn(), 'no Origin header').toBe(true)
  expect(isOwn(`http://${host}`), 'the same origin').toBe(true)
  for (const origin of ['http://192.168.1.5', `http://${host}.example`, 'null', '', 'file://']) {
    expect(isOwn(origin), `Origin: ${origin}`).toBe(false)
  }
})

test('a connection is from this computer when it comes from a loopback address', () => {
  const own = ['127.0.0.1', '127.8.0.9', '::1', '::ffff:127.0.0.1']
  const others = ['192.168.1.27', '10.127.0.1', '::ffff:10.0.0.127', 'fe80::1', '::11', '1270::1', '', undefined]
  expect([...own, ...others].filter(isOwnAddress)).toEqual(own)
})

test('the page for installing has commands that work in the terminal of who reads it', () => {
  const page = (headers: IncomingMessage['headers'], file: string | undefined = import.meta.filename): string => {
    let text = ''
    const response = {
      writeHead: (status: number) => ((text = `${status} `), response),
      end: (more: string) => (text += more),
    }
    expect(answerInstall(file, request(installPath, headers), response as unknown as ServerResponse)).toBe(true)
    return text
  }
  expect(page({ host: 'ann.local:3030' })).toMatch(/^200 [^]*\nnpx peerlab init[^]*PowerShell/)
  expect(page({ host: 'ann.local:3030' })).toContain(' http://ann.local:3030/peerlab.tgz\n')
  expect(page({ host: 'a', 'user-agent': 'Mozilla/5.0 (Windows NT 10.0)' })).toMatch(/\nnpx\.cmd peerlab init/)
  expect(page({ host: '"><script>' })).toContain(' http://localhost/peerlab.tgz\n')
  expect(page({}, join(import.meta.dirname, 'nothing'))).toMatch(/^404 /)
  expect(answerInstall('', request('/else'), {} as ServerResponse)).toBe(false)
})

test('what somebody types becomes one line of so many letters, whatever is in it', () => {
  const room = { get: () => ['Rude'] } as unknown as Room
  expect(readLine(room, ' a \u0000\n\t b\u202e ', 24)).toBe('a b')
  expect(readLine(room, '🦉🦉🦉', 2)).toBe('🦉🦉')
  expect(() => readLine(room, ' rude\n', 24)).toThrow('removed')
})

test('the slides say to a browser on this computer which file they are made from', async () => {
  const room = await openRoom()
  try {
    expect(await (await fetch(room.url)).text()).toContain('<meta property="slidev:entry" content="slides.md">')
  } finally {
    await room.close()
  }
})

test('a part of the site is found with and without a slash behind its name', async () => {
  const room = await openRoom()
  try {
    for (const part of ['read', 'practice', 'embed']) {
      const { status, url } = await fetch(`${room.url}/${part}`)
      expect(status, part).toBe(200)
      expect(url).toBe(`${room.url}/${part}/`)
    }
    expect((await fetch(`${room.url}/reading`)).status).toBe(404)
  } finally {
    await room.close()
  }
})

test('a part of the site is built when somebody wants it, once, and says why it cannot be', async () => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())
  let built = 0
  const fails = async (): Promise<string> => {
    throw new Error('no space on the disk')
  }
  const room = await openRoom({ practice: async () => (built++, import.meta.dirname), read: fails })
  try {
    expect(built).toBe(0)
    for (const file of ['room', 'store']) expect((await fetch(`${room.url}/practice/${file}.test.ts`)).status).toBe(200)
    expect(built).toBe(1)
    const answer = await fetch(`${room.url}/read/`)
    expect(answer.status).toBe(500)
    expect(await answer.text()).toBe('no space on the disk')
  } finally {
    await room.close()
  }
})

test('the progress of this computer is for its own browser', async () => {
  const room = await openRoom({ labs: ['03-gossip'] })
  try {
    const { labs } = (await (await fetch(`${room.url}/lab-progress.json`)).json()) as ProgressNews
    expect(labs['03-gossip']).toMatchObject({ passed: 0, maxPoints: 100 })
  } finally {
    await room.close()
  }
})
