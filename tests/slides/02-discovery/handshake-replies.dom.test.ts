import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import HandshakeReplies from '../../../slides/02-discovery/lab/HandshakeReplies.vue'
import { mockSize, settle, textsOf } from '../../ui/support/page.ts'

test('only wrong and missing replies are orange', async () => {
  mockSize(540, 320)
  const receivers = { welcome: [3, 5], full: [7], bye: [] }
  const run = { packets: (type: string) => receivers[type].map((to) => ({ to })) }
  const view = mount(HandshakeReplies, { props: { run, type: 'hello', expected: () => 'welcome' } })
  await settle()
  expect(textsOf(view, '.of-good')).toEqual(['welcome', 'welcome'])
  expect(textsOf(view, '.of-bad')).toEqual(['full instead of welcome', 'no welcome'])
})
