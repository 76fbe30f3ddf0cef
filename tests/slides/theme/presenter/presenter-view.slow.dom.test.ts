import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import {
  addressEntry,
  audienceQuestionsEntry,
  invitationEntry,
  presenterViewEntry,
  shownCodeEntry,
} from '../../../../stage/protocol/messages.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { attributesOf, click, settle, textsOf } from '../../../ui/support/page.ts'
import { joinRoom } from '../../../ui/support/room.ts'
import { stubComponents } from '../../../ui/support/stub.ts'

async function open() {
  const session = await joinRoom()
  const slide = ref(1)
  const demo = shallowRef()
  const isServerDown = ref(false)
  const fontSize = ref(1)
  const deck = { slides: ref([{ no: 1 }, { no: 2 }]), currentSlideNo: slide, clicksContext: ref() }
  const onSharedUpdate = vi.fn()
  mockModules({
    '@slidev/client': { configs: {}, useNav: () => deck, onSharedUpdate },
    '@slidev/client/composables/useClicks.ts': { createFixedClicks: vi.fn() },
    '@slidev/client/composables/useWakeLock.ts': { useWakeLock: vi.fn() },
    '@slidev/client/logic/shortcuts.ts': { registerShortcuts: vi.fn() },
    '@slidev/client/state/index.ts': {
      presenterNotesFontSize: fontSize,
      increasePresenterFontSize: () => fontSize.value++,
      decreasePresenterFontSize: () => fontSize.value--,
    },
    '/ui/room/connect-to-stage.ts': { isServerDown },
    '/ui/demo/presented/use-presented-demo.ts': { currentDemo: demo },
  })
  stubComponents({ '@slidev/addon-drawing/client/DrawingControls.vue': [] })
  for (const name of 'Goto QuickOverview SlideContainer SlidesShow SlideWrapper'.split(' '))
    stubComponents({ [`@slidev/client/internals/${name}.vue`]: ['no', 'route', 'style'] })
  for (const name of ['PresenterNotes', 'PresenterTools', 'ScheduleStatus', 'StepControls'])
    stubComponents({ [`/slides/theme/presenter/${name}.vue`]: ['no'] })
  const page = mount((await import('../../../../slides/theme/presenter/PresenterView.vue')).default)
  return { ...session, page, slide, demo, isServerDown, onSharedUpdate }
}

test("shows this slide's notes and the next slide, and returns to the notes for a new slide or the QR code", async () => {
  const { page, slide, tell } = await open()
  expect(page.getComponent({ name: 'PresenterNotes' }).props('no')).toBe(1)
  expect(page.getComponent({ name: 'SlideWrapper' }).props('route')).toEqual({ no: 2 })
  for (const change of [async () => slide.value++, () => tell(invitationEntry, true)]) {
    await click(page, 'Audience')
    expect(textsOf(page, '[aria-pressed=true]')).toEqual(['Audience'])
    await change()
    expect(textsOf(page, '[aria-pressed=true]')).toEqual(['Notes'])
  }
  expect(page.get('.presenter-next').text()).toBe('')
})

test('announces itself to the other windows for as long as it’s open', async () => {
  const { page, room, tell } = await open()
  await tell(presenterViewEntry, null)
  expect(room.get(presenterViewEntry)).toBeTypeOf('number')
  page.unmount()
  expect(room.get(presenterViewEntry)).toBeUndefined()
})

test('counts the open questions, and warns while the session is unshared or its server is down', async () => {
  const { page, tell, isServerDown } = await open()
  expect(attributesOf(page, '.presenter-hint, [role=alert], .presenter-tabs b', 'class')).toEqual(['presenter-hint'])
  isServerDown.value = true
  await tell(addressEntry, 'http://localhost:3030/')
  await tell(
    audienceQuestionsEntry,
    [false, true, false].map((isAnswered) => ({ isAnswered })),
  )
  expect(attributesOf(page, '.presenter-hint, [role=alert]', 'class')).toEqual(['presenter-alert'])
  expect(textsOf(page, '.presenter-tabs button')).toEqual(['Notes', 'Slide', 'Audience 2'])
})

test('says on any slide that a lab file is shared, until the presenter stops sharing it', async () => {
  const { page, room, tell } = await open()
  await tell(shownCodeEntry, { '03-gossip': 'own 1', '07-nat': 4 })
  expect(page.get('.presenter-alert span').text()).toBe('The audience can download your lab file for 03-gossip.')
  await click(page, 'Stop sharing')
  expect(room.get(shownCodeEntry)).toEqual({ '07-nat': 4 })
  expect(page.find('.presenter-alert').exists()).toBe(false)
})

test.each(['beats', 'player'])(
  'the remote takes over the demo, and sets a parameter through its %s',
  async (target) => {
    const { page, demo } = await open()
    const player = {
      spec: ref({ scenario: 'eclipse', parameters: { feelers: true } }),
      setParameter: vi.fn(),
    }
    demo.value = {
      player,
      touch: vi.fn(),
      controls: ref(['feelers', 'anchors'].map((name) => ({ name, parameter: { type: 'boolean' } }))),
      ...(target === 'beats' && { beats: { setParameter: vi.fn() } }),
    }
    await click(page, 'Slide')
    expect(page.findAll('input').map(({ element }) => element.checked)).toEqual([true, false])
    await page.findAll('input')[1].setValue(true)
    expect(demo.value[target].setParameter).toHaveBeenCalledExactlyOnceWith('anchors', true)
    expect(demo.value.touch).toHaveBeenCalledOnce()
  },
)

test('shares the pointer as a position on the slide, only while that tool is on', async () => {
  const { page, onSharedUpdate } = await open()
  document.body.append(
    Object.assign(document.createElement('div'), {
      id: 'slide-content',
      getBoundingClientRect: () => new DOMRect(10, 20, 400, 200),
    }),
  )
  for (const isPointing of [false, true]) {
    page.getComponent({ name: 'PresenterTools' }).vm.$emit('update:isPointing', isPointing)
    await settle()
    for (const type of ['pointermove', 'pointerleave'])
      await page.get('.presenter-slide').trigger(type, { clientX: 110, clientY: 120 })
  }
  expect(onSharedUpdate.mock.calls.flat()).toEqual([{}, { cursor: { x: 25, y: 50, style: 'laser' } }, {}])
})
