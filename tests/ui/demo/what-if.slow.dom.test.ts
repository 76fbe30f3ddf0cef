import { expect, test } from 'vitest'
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

test("the caption names a node's latest crash or restart, and the two latest kinds of action", async () => {
  const { page, caption } = await open()
  const actions = [
    ['publish', 9],
    ['crash', 1],
    ['restart', 1],
    ['crash', 2],
  ]
  for (const [action, node] of actions) page.vm.player.perform(action, { node })
  await pass(1)
  expect(caption()).toBe('node 1 restarted, node 2 crashed')
})
