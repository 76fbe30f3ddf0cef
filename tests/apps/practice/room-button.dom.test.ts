import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref } from 'vue'
import { strings } from '../../../apps/practice/strings.ts'
import { click, pass, settle } from '../../ui/support/page.ts'

const files = { 'alpha.ts': '// mine' }
const failure = { task: 'send', rule: 'alpha/once' }

async function open(path = '/practice/') {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  location.href = `http://localhost${path}`
  const requests: object[] = []
  const server = { isUp: true, receipt: {} }
  vi.stubGlobal('fetch', async (_url: string, request?: { body: string }) => {
    if (!server.isUp) throw new TypeError('Offline')
    if (request !== undefined) {
      const { from: _from, lab: _lab, isWatching: _isWatching, ...rest } = JSON.parse(request.body)
      requests.push(rest)
    }
    return Response.json({ number: 4, ...server.receipt })
  })
  const { default: RoomButton } = await import('../../../apps/practice/RoomButton.vue')
  const labWork = { work: ref({ files, passed: [] }), source: ref(''), compileProblem: ref() }
  const checks = { outcome: ref(), refusalRule: ref('code/compile'), failure: ref({ message: 'Sent twice' }) }
  const page = mount(RoomButton, { props: { lab: { id: 'alpha', tasks: [{ id: 'send' }] }, labWork, checks } })
  await settle()
  const check = async () => {
    checks.outcome.value = { failure }
    await settle()
  }
  return { page, requests, server, labWork, check }
}

test('sends only IDs, once per attempt, until the student volunteers their code', async () => {
  const { page, requests, check } = await open()
  await check()
  await check()
  await pass(5000)
  expect(requests).toEqual([{ passed: [] }, { passed: [], failure }, {}])
  await click(page, strings.room.send)
  expect(requests.at(-1)).toEqual({ files })
  expect(page.text()).toContain(strings.room.sent(4))
})

test('sends the error of a failing check while the student is in the help queue', async () => {
  const { requests, server, check } = await open()
  server.receipt = { queuePosition: 1 }
  await pass(5000)
  await check()
  expect(requests.at(-1)).toEqual({ passed: [], failure, error: 'Sent twice' })
})

test('outside a workshop session, the button is hidden and makes no requests', async () => {
  const { page, requests, check } = await open('/course/practice/')
  await check()
  expect(page.text()).toBe('')
  expect(requests).toEqual([])
})

test('sends a result again after an outage, and to a new session', async () => {
  const { requests, server, check } = await open()
  server.isUp = false
  await check()
  server.isUp = true
  await pass(5000)
  server.receipt = { needsResult: true }
  await pass(5000)
  await pass(5000)
  expect(requests.slice(1)).toEqual([{ passed: [], failure }, {}, { passed: [], failure }])
})

test('reports a lasting compile error without a check, and the earlier failure once it’s fixed', async () => {
  const { requests, labWork, check } = await open()
  await check()
  labWork.compileProblem.value = 'Missing brace'
  await settle()
  await pass(20_000)
  labWork.compileProblem.value = undefined
  await settle()
  expect(requests.flatMap((each) => each.failure?.rule ?? [])).toEqual(['alpha/once', 'code/compile', 'alpha/once'])
})

test('a request for help includes the error, and can be sent again if it fails', async () => {
  const { page, requests, server } = await open()
  await page.get('[name=seat]').setValue('Row 2')
  server.isUp = false
  await page.get('form').trigger('submit')
  await settle()
  expect(page.get('[role=alert]').text()).toContain("Couldn't reach")
  server.isUp = true
  server.receipt = { queuePosition: 3 }
  await page.get('form').trigger('submit')
  await settle()
  expect(requests.at(-1)).toEqual({ help: { name: '', seat: 'Row 2', question: '', error: 'Sent twice' } })
  expect(page.text()).toContain(strings.room.waiting(3))
})
