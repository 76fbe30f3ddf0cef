import { mount } from '@vue/test-utils'
import { vi } from 'vitest'
import { ref } from 'vue'
import { record } from '../../../../recording/record.ts'
import { mockSlide } from '../../support/host.ts'
import { mockModules } from '../../support/mock-modules.ts'
import { pass, pressKey } from '../../support/page.ts'
import { joinRoom } from '../../support/room.ts'
import { pageWithWorkers } from '../../support/workers.ts'

export const fanouts = [
  { label: 'One', caption: '**Fanout {fanout}.** It reaches {coverage}.' },
  { label: 'Two', set: { fanout: 2 }, caption: '**Fanout {fanout}.** Up from {coverage@1} to [{coverage}](good).' },
]
export const set = { style: 'push', fanout: 1, size: 60 }

/** Mounts a gossip demo with beats, in a session whose presenter is the test. */
export async function open({
  beats = fanouts,
  renderContext = 'slide',
  isComputed = true,
  frontmatter = {},
  ...overrides
} = {}) {
  const session = await joinRoom()
  const { workers } = await pageWithWorkers()
  mockSlide({ renderContext: ref(renderContext), frontmatter })
  // A stub would still import all of the picture's views for every test.
  mockModules({ '/ui/demo/DemoPicture.vue': { default: { render: () => null } } })
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  vi.stubGlobal('requestAnimationFrame', (draw) => setTimeout(() => draw((now += 100)), 100))
  vi.stubGlobal('cancelAnimationFrame', (frame) => clearTimeout(frame))
  const { default: Demo } = await import('../../../../ui/demo/Demo.vue')
  const { nextStep, pendingRun, previousStep } = await import('../../../../ui/room/clicker.ts')
  const props = { scenario: 'gossip', seed: 7, set, beats, controls: ['fanout'], results: [{ value: 'coverage' }] }
  const page = mount(Demo, {
    props: { ...props, ...overrides, ...(overrides.steps && { beats: undefined }) },
    attachTo: document.body,
  })
  const deck = {
    currentSlideNo: ref(1),
    clicks: ref(0),
    clicksTotal: ref(0),
    next: vi.fn<() => void>(),
    prev: vi.fn<() => void>(),
  }
  const finishRun = () =>
    workers
      .at(-1)
      .answer({ kind: 'recording', recording: record({ ...workers.at(-1).asked.at(-1).spec, lab: undefined }) })
  if (isComputed) for (const _ of beats) await finishRun()
  const press =
    (stepOf) =>
    async (times = 1) => {
      for (let i = 0; i < times; i++) {
        stepOf(deck).run()
        await pass(1)
      }
    }
  async function tryFanout(fanout) {
    pressKey('c')
    await pass(1)
    await page.get('.demo-control input').setValue(fanout)
    await pass(60)
    await finishRun()
    await pass(6000)
  }
  return {
    ...session,
    page,
    deck,
    workers,
    finishRun,
    tryFanout,
    pendingRun,
    next: press(nextStep),
    previous: press(previousStep),
    caption: () => page.get('.beat-caption').text(),
    results: () => page.findAll('.amount').map((each) => each.text()),
  }
}
