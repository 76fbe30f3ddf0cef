import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { strings } from '../../../../slides/theme/strings.ts'
import { questionEntry } from '../../../../stage/messages.ts'
import { button, click } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'
import { mockSlidev } from '../../support/slidev.ts'

test('closes the poll menu when a poll starts, and offers a new poll after it ends', async () => {
  mockSlidev()
  const { room } = await joinRoom()
  const { default: PhoneRemote } = await import('../../../../slides/theme/components/PhoneRemote.vue')
  const page = mount(PhoneRemote, { global: { stubs: { teleport: true } } })
  await click(page, strings.polls.ask)
  await click(page, strings.polls.yesOrNo)
  expect(room.get(questionEntry)).toMatchObject({ options: [strings.polls.yes, strings.polls.no] })
  expect(page.text()).not.toContain(strings.polls.yesOrNo)
  await click(page, strings.polls.end)
  expect(room.get(questionEntry)).toBeUndefined()
  expect(button(page, strings.polls.ask).attributes('aria-expanded')).toBe('false')
})
