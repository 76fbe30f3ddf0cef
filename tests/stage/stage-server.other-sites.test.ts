import { once } from 'node:events'
import { get } from 'node:http'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { networkPath } from '../../network/wire/link.ts'
import { notSharedRefusal } from '../../stage/http/sharing.ts'
import { labCodePath, labWorkPath, notesPath, participantPath } from '../../stage/protocol/messages.ts'
import { planFilesPath } from '../../stage/protocol/presentation.ts'
import { openRoom } from './support/room.ts'
import { linkHeaders, sendRequest, upgradeHeaders } from './support/send-request.ts'

let room: Awaited<ReturnType<typeof openRoom>>

beforeAll(async () => {
  const files = new Map([['logo.svg', { type: 'image/svg+xml', bytes: Buffer.from('') }]])
  const page = { version: '1', files, head: (isPresenter: boolean) => (isPresenter ? 'the notes' : '') }
  room = await openRoom({ shared: undefined, page, labs: ['00-hello'], starterCode: async () => 'starter' as never })
})
afterAll(() => room.close())

test.each([
  ['/presenter/3', "frame-ancestors 'self'", 'same-origin'],
  ['/phone/', "frame-ancestors 'self'", null],
  ['/embed/', null, null],
  ['/read', "frame-ancestors 'self'", null],
  ['/read/', null, null],
  ['/practice/', null, null],
  [`/${planFilesPath}logo.svg`, 'sandbox', null],
])('%s has the content policy %s and the opener policy %s', async (path, contentPolicy, openerPolicy) => {
  const { headers } = await fetch(room.url + path, { redirect: 'manual' })
  expect(headers.get('content-security-policy')).toBe(contentPolicy)
  expect(headers.get('cross-origin-opener-policy')).toBe(openerPolicy)
})

test.each([
  [{ host: '192.0.2.1:3030' }, undefined],
  [{ host: 'talk.example', 'sec-fetch-site': 'none' }, 'same-origin'],
  [{ host: 'talk.example', 'x-forwarded-proto': 'https' }, 'same-origin'],
])('sends an opener policy only where a browser accepts it: %j', async (headers, openerPolicy) => {
  const [response] = await once(get(room.url, { headers }), 'response')
  expect(response.resume().headers['cross-origin-opener-policy']).toBe(openerPolicy)
})

test("another site's link opens the presenter's page, but its script tag gets no notes", async () => {
  const scriptTag = { 'sec-fetch-site': 'same-site' }
  expect(await sendRequest(room.url, linkHeaders)).toContain('the notes')
  expect(await sendRequest(room.url, scriptTag)).not.toContain('the notes')
  expect(await sendRequest(`${room.url}/${notesPath}`, scriptTag)).toBe("404 Cross-origin requests aren't allowed.")
})

test("another site's link to a lab's code gets the starter instead of the presenter's file", async () => {
  expect(await sendRequest(`${room.url}/${labCodePath('00-hello')}`, linkHeaders)).toBe('200 "starter"')
})

test.each([{ host: 'other.example', origin: 'http://other.example' }, { via: 'tunnel' }])(
  'an unshared server accepts no uploads, votes, or nodes with the headers %j',
  async (headers) => {
    expect(await sendRequest(room.url + labWorkPath, headers, 'POST')).toBe(`409 ${notSharedRefusal}`)
    expect(await sendRequest(room.url + participantPath, headers, 'POST')).toBe(`409 ${notSharedRefusal}`)
    expect(await sendRequest(room.url + networkPath, { ...headers, ...upgradeHeaders })).toBe(`403 ${notSharedRefusal}`)
  },
)
