import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { h, ref } from 'vue'
import { strings } from '../../../apps/practice/strings.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { click, pass, settle } from '../../ui/support/page.ts'

const files = { 'alpha.ts': '// mine' }
const failure = { task: 'send', rule: 'alpha/once' }

/** @param checksTag the page's digests, or null if no session served it */
async function open(checksTag: string | null = '{}') {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  location.href = 'http://localhost/practice/'
  document.head.innerHTML = checksTag === null ? '' : `<meta name="peerlab:checks" content='${checksTag}'>`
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
  mockModules({ '/ui/labs/code/labs.ts': { labs: [] } })
  const { default: RoomButton } = await import('../../../apps/practice/RoomButton.vue')
  const { default: SubmitForm } = await import('../../../apps/practice/results/SubmitForm.vue')
  const { useLabSharing } = await import('../../../apps/practice/use-lab-sharing.ts')
  const lab = { id: 'alpha', graded: true, tasks: [{ id: 'send' }] }
  const labWork = {
    work: ref({ files, passed: [] }),
    results: ref({ passed: [] }),
    source: ref(''),
    compileProblem: ref(),
    change: vi.fn(),
  }
  const checks = { outcome: ref(), refusalRule: ref('code/compile'), failure: ref({ message: 'Sent twice' }) }
  let sharing
  const page = mount({
    setup() {
      sharing = useLabSharing(lab, labWork, checks)
      const form = () => sharing.reporter.value && h(SubmitForm, { lab, work: labWork.work.value, sharing })
      return () => h('div', [h(RoomButton, { lab, labWork, sharing }), form()])
    },
  })
  await settle()
  const check = async () => {
    checks.outcome.value = { failure }
    await settle()
  }
  return { page, requests, server, labWork, check, sharing }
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

test('hears that the presenter has other checks than the page, even after an outage', async () => {
  const { server, sharing } = await open('{"alpha":"v1","beta":"v2"}')
  const states = []
  for (const [checks, isUp] of [
    ['v1', true],
    ['v2', true],
    ['v2', false],
  ]) {
    Object.assign(server, { isUp, receipt: { checks } })
    await pass(5000)
    states.push(sharing.hasOldChecks.value)
  }
  expect(states).toEqual([false, true, true])
})

test("results from the presenter's earlier checks count as unchecked after a reload", async () => {
  localStorage.clear()
  const changes = []
  for (const digest of ['v1', 'v1', 'v2']) changes.push((await open(`{"alpha":"${digest}"}`)).labWork.change.mock.calls)
  expect(changes).toEqual([[], [], [[{ digests: {}, failures: {} }]]])
})

test('outside a workshop session, the button is hidden and makes no requests', async () => {
  const { page, requests, check } = await open(null)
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

const receipt = { version: 1, submittedAt: '2027-01-09T10:00:00.000Z' }
const receiptWith = (score?: object) => ({ submitted: { name: 'Ada', id: '', receipts: [{ ...receipt, score }] } })

test('a submission asks for the name once, and shows the receipt and then the score', async () => {
  const { page, requests, server } = await open()
  const form = page.get('.submit-form')
  await form.get('[name=name]').setValue('Ada')
  server.receipt = { version: 1, ...receiptWith() }
  await form.trigger('submit')
  await settle()
  expect(requests.at(-1)).toEqual({ submission: { name: 'Ada', id: '', files: { alpha: files } } })
  expect([form.find('input').exists(), form.text()]).toEqual([false, expect.stringContaining(strings.submit.scoring)])
  server.receipt = receiptWith({ points: 40, maxPoints: 100, tasksPassed: 1 })
  await pass(5000)
  server.isUp = false
  await pass(5000)
  expect(form.text(), 'also during an outage').toContain('Score: 40 of 100 points.')
})

test('a server that ignores submissions gives no receipt, so the form offers a download', async () => {
  const { page } = await open()
  await page.get('.submit-form').trigger('submit')
  await settle()
  expect(page.get('.submit-form [role=alert]').text()).toMatch(/^Not submitted\..*download your code/)
})

test('a submission without a response is sent again once the server answers, and then has only its receipt', async () => {
  const { page, requests, server } = await open()
  server.isUp = false
  await page.get('.submit-form').trigger('submit')
  await settle()
  expect(page.get('.submit-form [role=alert]').text()).toMatch(/^No receipt yet\..*download your code/)
  Object.assign(server, { isUp: true, receipt: { version: 1, ...receiptWith() } })
  await pass(10_000)
  expect(requests.filter(({ submission }) => submission)).toHaveLength(1)
  expect([page.find('[role=alert]').exists(), page.text()]).toEqual([false, expect.stringContaining('Version 1')])
})

test.each([
  ['correction', 's1'],
  ['someone-else', ''],
])('Change asks who is there, and a new name for a %s goes with the ID "%s"', async (change, id) => {
  const { page, requests, server } = await open()
  server.receipt = { version: 1, submitted: { name: 'Ada', id: 's1', receipts: [] } }
  await pass(5000)
  await click(page, strings.submit.edit)
  await click(page, strings.submit.changes[change])
  await page.get('.submit-form [name=name]').setValue('Bob')
  await page.get('.submit-form').trigger('submit')
  await settle()
  expect(requests.at(-1)).toEqual({ submission: { name: 'Bob', id, change, files: { alpha: files } } })
})

test('a tab takes the ID that another tab, or the same host on another port, has saved', async () => {
  await open()
  const post = vi.spyOn(globalThis, 'fetch')
  document.cookie = 'peerlab.room.from=other; path=/practice'
  await pass(5000)
  expect(JSON.parse(post.mock.lastCall[1].body).from).toBe('other')
})

test('says when the code passes more tasks than any submitted version', async () => {
  const { page, server, labWork } = await open()
  server.receipt = receiptWith({ points: 40, maxPoints: 100, tasksPassed: 1 })
  labWork.results.value = { passed: ['send'] }
  await pass(5000)
  expect(page.text()).not.toContain(strings.submit.reminder)
  labWork.results.value = { passed: ['send', 'repair'] }
  await settle()
  expect(page.text()).toContain(strings.submit.reminder)
  expect(page.get('.submit-form').text()).toContain('(2 instead of 1)')
})

test("the starter code isn't submitted", async () => {
  const { page, requests, labWork } = await open()
  labWork.work.value.isUntouched = true
  await page.get('.submit-form').trigger('submit')
  await settle()
  expect([page.get('.submit-form [role=alert]').text(), requests.length]).toEqual([
    strings.submit.failed(strings.submit.untouched),
    1,
  ])
})
