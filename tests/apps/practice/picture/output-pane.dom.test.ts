import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { strings as failureStrings } from '../../../../apps/practice/failure/strings.ts'
import { strings } from '../../../../apps/practice/picture/strings.ts'
import { click, settle, textsOf } from '../../../ui/support/page.ts'
import { stubComponents } from '../../../ui/support/stub.ts'

const scene = { columns: [{}], controls: ['fanout', 'size'] }
const spec = { scenario: 'gossip', lab: 'gossip' }
const packets = { to: [1, 0, 0], arrival: Float64Array.of(5, 100, 20) }
const run = { scene, spec, replies: [], recording: { data: { size: 2, packets } }, parameter: () => 4 }

async function open() {
  stubComponents({
    '/apps/practice/failure/FailurePane.vue': [],
    '/apps/practice/picture/LiveCaption.vue': [],
    '/ui/pictures/PictureView.vue': [],
    '/ui/pictures/PictureTable.vue': ['rows'],
    '/ui/demo/DemoControl.vue': ['value'],
  })
  const picture = { scene: ref(scene), run: shallowRef(run), before: ref('earlier'), problem: ref(), overrides: ref() }
  const debug = vi.fn()
  const page = mount((await import('../../../../apps/practice/picture/OutputPane.vue')).default, {
    props: { picture, failure: undefined, isOutdated: false, source: '', drawer: { debug } },
  })
  return { page, picture, debug, part: (name: string) => page.findComponent({ name }) }
}

test.each([
  ['stays over a picture', scene, true],
  ['gives way to a dashboard', undefined, false],
])('after an edit, a failure %s', async (_, shown, isKept) => {
  const { page, picture, part } = await open()
  picture.scene.value = shown
  await page.setProps({ failure: { message: 'late' } })
  await page.setProps({ source: 'edited' })
  expect(part('FailurePane').exists()).toBe(isKept)
})

test('each new failure replaces the picture, unless the picture already explains it', async () => {
  const { page, picture, part, debug } = await open()
  picture.problem.value = 'syntax'
  for (const message of ['late', 'lost']) {
    await page.setProps({ failure: { message, code: 'checked code' } })
    part('FailurePane').vm.$emit('debug', message)
    expect(debug).toHaveBeenLastCalledWith(message, 'checked code')
    await click(page, failureStrings.picture)
    expect(textsOf(page, '.toggle')).toEqual([failureStrings.back])
  }
  await page.setProps({ failure: { message: 'syntax' } })
  expect(textsOf(page, '.toggle')).toEqual([])
})

test("a node opens the debugger at its first message, and only the student's run has numbers or events", async () => {
  const { picture, part, debug } = await open()
  expect(part('PictureTable').props('rows')).toEqual([
    { label: strings.before, run: 'earlier' },
    { label: strings.now, run },
  ])
  part('PictureView').vm.$emit('node', 0)
  picture.run.value = { ...run, spec: { scenario: 'gossip' } }
  await settle()
  part('PictureView').vm.$emit('node', 1)
  expect(debug).toHaveBeenCalledExactlyOnceWith({ spec, node: 0, playhead: 20 })
  expect(part('PictureTable').exists()).toBe(false)
})

test('settings add up until the student resets them', async () => {
  const { page, picture } = await open()
  await click(page, strings.settings)
  const controls = page.findAllComponents({ name: 'DemoControl' })
  for (const [i, control] of controls.entries()) control.vm.$emit('change', i)
  await settle()
  expect(controls.map((control) => control.props('value'))).toEqual([0, 1])
  await click(page, strings.resetSettings)
  expect(picture.overrides.value).toBeUndefined()
})
