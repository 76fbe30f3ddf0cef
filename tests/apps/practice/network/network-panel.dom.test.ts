import { flushPromises, mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { textOf } from '../../../ui/support/page.ts'

const status = {
  isOnline: true,
  name: 'Ada',
  peers: ['Bo', 'Cy'],
  head: { id: 'ab', height: 7 },
  targetHeight: 90,
  posts: [],
}

/** Mounts the panel with fake workers and clients, and joins as Ada. */
async function joinedPanel() {
  const clients = []
  const workers = []
  function NodeClient(options: object) {
    const client = {
      ...options,
      isRunning: false,
      post: vi.fn(),
      start: () => (client.isRunning = true),
      stop: () => (client.isRunning = false),
    }
    clients.push(client)
    return client
  }
  function workerFor({ code }) {
    const worker = { code, isRunning: true, terminate: () => (worker.isRunning = false) }
    workers.push(worker)
    return worker
  }
  vi.resetModules()
  mockModules({ '/network/node/node-client.ts': { NodeClient }, '/apps/practice/run-place.ts': { workerFor } })
  const codeNow = vi.fn(async () => `version ${workers.length + 1}`)
  const panel = mount((await import('../../../../apps/practice/network/NetworkPanel.vue')).default, {
    props: { codeNow },
  })
  async function submit(form: number, text: string) {
    await panel.findAll('input')[form]!.setValue(text)
    await panel.findAll('form')[form]!.trigger('submit')
    await flushPromises()
  }
  await submit(0, 'Ada')
  clients[0].onStatus(status)
  await flushPromises()
  const running = () =>
    [...clients, ...workers].filter(({ isRunning }) => isRunning).map(({ name, code }) => name ?? code)
  return { panel, clients, codeNow, submit, running }
}

test('a restart replaces the node with the new code and name, but keeps its key, chains, and posts', async () => {
  const { panel, clients, submit, running } = await joinedPanel()
  clients[0].onWarning('old output')
  await submit(0, 'Ann')
  const [first, second] = clients
  expect(running()).toEqual(['Ann', 'version 2'])
  expect(textOf(panel)).toBe('Restart with my changes Leave Connecting…')
  expect(second.secretKey).toEqual(first.secretKey)
  expect(second.outboxStore).toBe(first.outboxStore)
  expect(second.openStore('a')).toBe(first.openStore('a'))
  expect(second.openStore('b')).not.toBe(first.openStore('a'))
})

test("the old node keeps running if the new code doesn't compile", async () => {
  const { panel, codeNow, submit, running } = await joinedPanel()
  codeNow.mockResolvedValueOnce(undefined)
  await submit(0, 'Ann')
  expect(running()).toEqual(['Ada', 'version 1'])
  expect(panel.find('[role=alert]').exists()).toBe(true)
  await submit(0, 'Ann')
  expect(panel.find('[role=alert]').exists()).toBe(false)
})

test('Leave stops the node and its worker', async () => {
  const { panel, running } = await joinedPanel()
  await panel.get('button[type=button]').trigger('click')
  expect(running()).toEqual([])
  expect(textOf(panel)).toBe(
    'Run your node on the workshop’s network. Your code stays in this tab, and the others see only its messages. Join',
  )
})

test('nothing keeps running if the panel closes while a restart is compiling', async () => {
  const { panel, running } = await joinedPanel()
  void panel.get('form').trigger('submit')
  panel.unmount()
  await flushPromises()
  expect(running()).toEqual([])
})

test('a crash stops the worker and shows the error', async () => {
  const { panel, clients, running } = await joinedPanel()
  clients[0].onFailure(new Error('no such block'))
  await flushPromises()
  expect(running()).toEqual([])
  expect(panel.get('[role=alert]').text()).toContain('no such block')
})

test('a refused post stays in the field with the reason, and an accepted one clears both', async () => {
  const { panel, clients, submit } = await joinedPanel()
  const draft = () => panel.findAll('input')[1]!.element.value
  clients[0].post.mockReturnValueOnce('it is too long')
  await submit(1, 'first')
  expect(draft()).toBe('first')
  expect(panel.text()).toContain('too long')
  await submit(1, ' second ')
  expect(clients[0].post).toHaveBeenLastCalledWith('second')
  expect(draft()).toBe('')
  expect(panel.text()).not.toContain('too long')
})

test('shows the target height, the notices, and the last 50 lines of output', async () => {
  const { panel, clients } = await joinedPanel()
  const lines = Array.from({ length: 51 }, (_, i) => `line ${i}`)
  for (const line of lines) clients[0].onWarning(line)
  clients[0].onNotice('2 blocks undone')
  await flushPromises()
  expect(textOf(panel).replace(textOf(panel.get('pre')), '…')).toBe(
    'Restart with my changes Leave Joined as Ada. Head ab at height 7 of 90 Peers Bo, Cy Post A post appears ' +
      'here once your node’s chain confirms it. 2 blocks undone Console output …',
  )
  expect(panel.get('pre').text()).toBe(lines.slice(1).join('\n'))
})
