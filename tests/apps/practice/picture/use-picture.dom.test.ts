import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { servePictures } from '../../../../ui/labs/code/serve-pictures.ts'
import { loadLab } from '../../../../ui/player/lab-files.ts'
import { compileFiles } from '../../../support/compile-lab.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { mountComposable, pass, settle, stopTime } from '../../../ui/support/page.ts'
import { FakeWorker } from '../../../ui/support/workers.ts'

const hangs = 'for (;;) {}'
const sendsOnce = "this.host.send(this.host.neighbors[0], { type: 'ping' })"

/** Runs the real worker code, but only pretends to enter an infinite loop. */
class InlineWorker extends FakeWorker {
  override postMessage(order): void {
    const send = (data) => this.onmessage({ data })
    if (order.code.source.includes(hangs)) send({ kind: 'alive' })
    else servePictures({ listen: (listener) => listener(order), send }, loadLab)
  }
}

async function open() {
  stopTime()
  const workers: InlineWorker[] = []
  const workerFor = () => workers[workers.push(new InlineWorker()) - 1]
  mockModules({ '/apps/practice/run-place.ts': { workerFor, runWith: vi.fn() } })
  const { usePicture } = await import('../../../../apps/practice/picture/use-picture.ts')
  const code = shallowRef()
  const scene = shallowRef({ seed: 1, parameters: { size: 3, topology: 'ring' }, maxEvents: 100 })
  const compileProblem = ref<string>()
  const isTyping = ref(false)
  const lab = { id: '03-gossip', scenario: 'gossip' }
  const { result: picture } = mountComposable(() => usePicture(lab, scene, code, compileProblem, isTyping))
  async function edit(body: string): Promise<void> {
    const source = `export class Node {
      constructor(host) { this.host = host }
      onCommand() { ${body} }
      onTimer() { this.onCommand() }
      onMessage() {}
    }
    export const example = () => new Node().onCommand() ?? 0`
    const { scripts, faults } = await compileFiles({ 'node.ts': source })
    compileProblem.value = faults.length > 0 ? 'syntax error' : undefined
    if (faults.length === 0) code.value = { ...scripts, className: 'Node', source }
    await settle()
  }
  await edit(sendsOnce)
  return { picture, scene, edit, workers, isTyping }
}

test('compares with the run before the last edit that had an effect, and reuses the worker', async () => {
  const { picture, edit, workers } = await open()
  await edit('')
  await edit('/* only a comment */')
  expect(picture.before.value.metric('messages')).toBe(1)
  expect(picture.run.value.metric('messages')).toBe(0)
  expect(workers).toHaveLength(1)
})

test("doesn't compare runs of different scenes", async () => {
  const { picture, scene, edit } = await open()
  await edit('')
  scene.value = { ...scene.value, seed: 2 }
  await settle()
  expect(picture.before.value).toBeUndefined()
})

test.each([
  ["throw new Error('oops')", 'at node.ts:3: oops'],
  ["this.host.setTimer('again', 0)", 'after 100 events'],
  [hangs, 'infinite loop'],
])('keeps the last picture and says why after the edit `%s`', async (body, reason) => {
  const { picture, edit } = await open()
  await edit(body)
  await pass(8000)
  expect(picture.problem.value).toContain(reason)
  expect(picture.run.value.metric('messages')).toBe(1)
})

test('while the student types, only code that works changes the picture or its caption', async () => {
  const { picture, edit, isTyping } = await open()
  await edit('(')
  isTyping.value = true
  const screens = []
  for (const body of ['thi', '', 'if (', 'thi', sendsOnce]) {
    await edit(body)
    screens.push([picture.problem.value, picture.run.value.metric('messages')])
  }
  expect(screens).toEqual([
    ['syntax error', 1],
    [undefined, 0],
    [undefined, 0],
    [undefined, 0],
    [undefined, 1],
  ])
})

test("an example shows a function's new error only once the student stops typing", async () => {
  const { picture, scene, edit, isTyping } = await open()
  scene.value = { ...scene.value, builtIn: true, calls: [['example']] }
  await edit('')
  isTyping.value = true
  await edit('thi')
  expect(picture.run.value.replies[0].ok).toBe(true)
  isTyping.value = false
  await settle()
  expect(picture.run.value.replies[0].error.message).toBe('thi is not defined')
})

test("fixing an infinite loop redraws the picture without waiting for the loop's timeout", async () => {
  const { picture, edit, workers } = await open()
  await edit(hangs)
  await edit('')
  await pass(400)
  expect(workers[0].isTerminated).toBe(true)
  expect(picture.run.value.metric('messages')).toBe(0)
})
