import { expect, test, vi } from 'vitest'
import { nextTick } from 'vue'
import { pass } from '../support/page.ts'
import { open, set } from './beats/open-demo.ts'

test("a user's publication replaces the slide's, until a control changes the run", async () => {
  const { page, finishRun, tryFanout, caption, results } = await open()
  page.vm.player.perform('publish', { node: 5 })
  await pass(1)
  await finishRun()
  expect([caption(), page.vm.player.spec.value.parameters]).toEqual(['node 5: publish here', { ...set, rumors: 0 }])
  await tryFanout(2)
  expect([caption(), results()[1]]).toEqual(['fanout: 2 instead of 1', '90%'])
})

test('an action at the end of a run plays, even if a frame comes before its run has started', async () => {
  const { page, finishRun, results } = await open()
  const { player } = page.vm
  player.seek(Infinity)
  const frames = []
  const requestFrame = vi.spyOn(globalThis, 'requestAnimationFrame').mockImplementationOnce((draw) => frames.push(draw))
  player.perform('publish', { node: 5 })
  await nextTick()
  requestFrame.mockRestore()
  frames[0](0)
  await pass(1)
  await finishRun()
  await pass(6000)
  expect(player.playhead.value).toBe(player.end.value)
  expect(results()[1]).not.toBe('2%')
})

test('the caption keeps a publication rather than an earlier restart', async () => {
  const { page, caption } = await open()
  for (const [node, action] of ['publish', 'restart', 'crash'].entries()) page.vm.player.perform(action, { node })
  await pass(1)
  expect(caption()).toBe('node 0: publish here, node 2 crashed')
})

test("the caption names a node's latest crash or restart only", async () => {
  const { page, caption } = await open()
  const actions = [
    ['crash', 1],
    ['restart', 1],
    ['crash', 2],
  ]
  for (const [action, node] of actions) page.vm.player.perform(action, { node })
  await pass(1)
  expect(caption()).toBe('node 1 restarted, node 2 crashed')
})
