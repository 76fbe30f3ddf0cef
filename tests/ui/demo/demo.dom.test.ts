/** Tests the player's controls and panels, with workers that respond only when the test tells them to. */
import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { h, ref } from 'vue'
import { record } from '../../../recording/record.ts'
import DemoPicture from '../../../ui/demo/DemoPicture.vue'
import { clock, strings } from '../../../ui/player/strings.ts'
import { button, click, pass, pressKey, settle } from '../support/page.ts'
import { pageWithWorkers } from '../support/workers.ts'
import { mockViews } from '../support/host.ts'
import { speeds } from '../../../ui/player/player-state.ts'

/** happy-dom has no canvas, so each view is a button that inspects node 2. */
const views = ['first', 'second'].map((id) => ({
  id,
  label: `${id} view`,
  component: {
    emits: ['why'],
    render: ({ $emit }) => h('button', { onClick: () => $emit('why', 2, true) }, `${id} node`),
  },
}))

async function open(overrides = {}) {
  const { workers } = await pageWithWorkers()
  mockViews(views)
  vi.stubGlobal('requestAnimationFrame', () => 0)
  vi.stubGlobal('cancelAnimationFrame', () => {})
  const { default: Demo } = await import('../../../ui/demo/Demo.vue')
  const props = { scenario: 'hello', standalone: true, controls: ['size'], ...overrides }
  const page = mount(Demo, { props, attachTo: document.body })
  const lastRequest = () => workers.at(-1).asked.at(-1)
  const respond = (response: object) => workers.at(-1).answer(response)
  const finishRun = () => respond({ kind: 'recording', recording: record(lastRequest().spec) })
  await finishRun()
  return { page, lastRequest, respond, finishRun }
}

test("a formula's predicted value is hidden until the run has started, so that it can't give away the result", async () => {
  const { page } = await open({ scenario: 'escrow', controls: [], costs: ['expected'] })
  expect(page.get('.demo-costs dd').text()).not.toContain('%')
  await page.get('.scrubber').setValue(4000)
  expect(page.get('.demo-costs dd').text()).toContain('%')
})

test.each([
  ['the built-in code', undefined, ['first view', 'second view', 'built-in view']],
  ['a lab', '00-hello', ['first view', 'second view']],
])('a run of %s offers only the views that describe it', (_, lab, labels) => {
  mockViews([...views, { ...views[0], id: 'built-in', label: 'built-in view', isBuiltInOnly: true }])
  const player = { spec: ref({ scenario: 'hello', lab }) }
  const picture = mount(DemoPicture, { props: { player, active: true } })
  expect(picture.findAll('.views button').map((each) => each.text())).toEqual(labels)
})

test('a new seed keeps the changed parameters and rewinds the timeline', async () => {
  const { page, lastRequest, finishRun } = await open()
  await page.get('.demo-control input').setValue(5)
  await pass(60)
  await finishRun()
  await page.get('.scrubber').setValue(40)
  expect(page.get('.demo-bar .time').text()).toBe(clock(40))
  await click(page, strings.newSeed)
  await pass(60)
  expect(lastRequest().spec).toMatchObject({ seed: 2, parameters: { size: 5 } })
  expect(page.get('.demo-bar .time').text()).toBe(clock(0))
})

test('shows why a run failed until a retry succeeds', async () => {
  const { page, respond, finishRun } = await open()
  await click(page, strings.newSeed)
  await pass(60)
  await respond({ kind: 'refused', message: 'Out of memory' })
  expect(page.get('[role=alert]').text()).toContain('Out of memory')
  await click(page, strings.tryAgain)
  await finishRun()
  expect(page.findAll('[role=alert]')).toHaveLength(0)
})

test('the event log follows the playhead, and Escape closes the drawer and restores the focus', async () => {
  const { page } = await open()
  const more = button(page, strings.more).element
  more.focus()
  await click(page, strings.more)
  await click(page, strings.tabs.log)
  const rowsAtStart = page.findAll('aside tbody tr').length
  await page.get('.scrubber').setValue(1000)
  expect(page.findAll('aside tbody tr').length).toBeGreaterThan(rowsAtStart)
  pressKey('Escape')
  await settle()
  expect(page.findAll('aside')).toHaveLength(0)
  expect(document.activeElement).toBe(more)
})

test.each(['body', '.scrubber'])('Escape on %s closes one panel at a time, newest first', async (target) => {
  const { page } = await open()
  await click(page, 'first node')
  await click(page, strings.more)
  for (const remaining of [['demo-why'], []]) {
    document.querySelector<HTMLElement>(target)!.focus()
    pressKey('Escape')
    await settle()
    expect(page.findAll('aside').flatMap((panel) => panel.classes())).toEqual(remaining)
  }
})

test('inspecting a node again replaces the old explanation with one for the current time', async () => {
  const { page, lastRequest, respond } = await open()
  await click(page, 'first node')
  await respond({ kind: 'inspected', data: { state: 'silent' } })
  expect(page.get('[role=dialog]').text()).toContain('silent')
  await page.get('.scrubber').setValue(40)
  await click(page, 'first node')
  expect(lastRequest()).toMatchObject({ kind: 'inspect', node: 2, time: 40 })
  expect(page.get('[role=dialog]').text()).not.toContain('silent')
})

test('a demo switches views when the user clicks a view or the slide selects a different view', async () => {
  const { page } = await open()
  await click(page, 'second view')
  expect(page.text()).toContain('second node')
  await page.setProps({ view: 'first' })
  expect(page.text()).toContain('first node')
})

test('copying a link shows a brief confirmation, or shows the link itself if the browser blocks clipboard access', async () => {
  const { page } = await open()
  const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue()
  await click(page, strings.copyLink)
  expect(page.text()).toContain(strings.copied)
  await pass(1500)
  writeText.mockRejectedValue(new Error('denied'))
  document.execCommand = () => false
  await click(page, strings.copyLink)
  expect(page.text()).not.toContain(strings.copied)
  expect(page.text()).toContain(strings.copyManually)
})

test('the step buttons move to the next event and back', async () => {
  const { page } = await open()
  const times = []
  for (const label of [strings.stepForward, strings.stepForward, strings.stepBack]) {
    await click(page, label)
    times.push(Number(page.get('.scrubber').element.value))
  }
  expect(times[1]).toBeGreaterThan(times[0])
  expect(times[2]).toBe(times[0])
})

test('the speed button goes through every speed and returns to the first', async () => {
  const { page } = await open()
  const seen = []
  for (const _ of speeds) {
    await click(page, strings.speed)
    seen.push(Number.parseFloat(button(page, strings.speed).text()))
  }
  expect(new Set(seen)).toEqual(new Set(speeds))
  expect(seen.at(-1)).toBe(1)
})

test('a control in the drawer changes its own parameter and keeps the others', async () => {
  const { page, lastRequest } = await open({ scenario: 'gossip', set: { size: 12 } })
  await click(page, strings.more)
  const fanout = page.findAll('aside .demo-control').find((control) => control.get('label').text() === 'fanout')
  await fanout.get('input').setValue(2)
  await pass(60)
  expect(lastRequest().spec.parameters).toEqual({ size: 12, fanout: 2 })
})

test('the chart and the table of metrics follow the playhead', async () => {
  const { page } = await open({ scenario: 'gossip', set: { size: 10, style: 'flood' } })
  await click(page, strings.more)
  await click(page, strings.tabs.table)
  const coverage = () =>
    page
      .findAll('aside tbody td')
      .slice(0, 2)
      .map((cell) => cell.text())
  expect(coverage()).toEqual(['10%', '100%'])
  expect(page.get('.demo-chart .count').text()).toBe('1 of 10')
  expect(page.get('.demo-chart .window').element.style.transform).toBe('translateX(-100%)')
  await page.get('.scrubber').setValue(1e9)
  expect(coverage()).toEqual(['100%', '100%'])
  expect(page.get('.demo-chart .count').text()).toBe('10 of 10')
  expect(page.get('.demo-chart .head').element.style.top).toBe('0%')
})

test('the sequence diagram lists the messages so far in order, and explains the one that is clicked', async () => {
  const { page } = await open({ scenario: 'gossip', set: { size: 10, style: 'flood' } })
  await click(page, strings.more)
  await click(page, strings.tabs.sequence)
  const times = () => page.findAll('.arrow').map((arrow) => Number.parseFloat(arrow.text()))
  expect(Math.max(...times())).toBe(0)
  await page.get('.scrubber').setValue(1e9)
  expect(times().at(-1)).toBeGreaterThan(times()[0])
  const arrow = page.findAll('.arrow').at(-1)
  await arrow.trigger('click')
  expect(page.get('[role=dialog]').text()).toContain(arrow.attributes('aria-label').split('. ')[1])
})
