import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { strings } from '../../../../slides/theme/strings.ts'
import { click, pass, settle } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'
import { mockSlidev } from '../../../ui/support/slidev.ts'

/** Without a workshop, the slide is a 15-minute break. */
async function open() {
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  await joinRoom()
  const slide = mockSlidev()
  const page = mount((await import('../../../../slides/theme/components/AgendaStep.vue')).default)
  return { slide, page, timer: () => page.get('[role=timer]').text() }
}

test('the timer keeps running when the presenter leaves the slide and returns', async () => {
  const { slide, timer } = await open()
  slide.isActive.value = false
  await pass(60_000)
  slide.isActive.value = true
  await settle()
  expect(timer()).toBe('14:00')
})

test('extending a break after its timer has expired sets the timer to five minutes', async () => {
  const { page, timer } = await open()
  await pass(17 * 60_000)
  expect(timer()).toBe('0:00')
  expect(page.text()).toContain(strings.agenda.timeUp)
  await click(page, strings.agenda.more)
  expect(timer()).toBe('5:00')
})

test('Restart sets the timer back to its full length', async () => {
  const { page, timer } = await open()
  await pass(4 * 60_000)
  await click(page, strings.agenda.restart)
  expect(timer()).toBe('15:00')
})

test.each([
  ['an earlier slide', 1, '15:00'],
  ['a later slide', 50, '11:00'],
])('after the schedule is reset on %s (%i), the timer shows %s', async (_, from, expected) => {
  const { slide, timer } = await open()
  const { scheduleClock } = await import('../../../../slides/theme/presenter/schedule-clock.ts')
  slide.isActive.value = false
  scheduleClock.clearCountdowns(from, Array.from({ length: 50 }))
  await pass(4 * 60_000)
  slide.isActive.value = true
  await settle()
  expect(timer()).toBe(expected)
})
