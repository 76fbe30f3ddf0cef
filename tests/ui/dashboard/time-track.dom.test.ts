import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import TimeTrack from '../../../ui/dashboard/TimeTrack.vue'
import { stylesOf } from '../support/page.ts'

const timeline = {
  stepMs: 10,
  durationMs: 1000,
  range: [200, 400],
  now: 350,
  markers: [{ time: 220 }, { time: 240, isAlert: true }],
  downtimes: [{ from: 100, to: 250 }],
}

/** The track starts at 50 px, and one pixel is one millisecond. */
function open(view = {}) {
  const track = mount(TimeTrack, { props: { timeline, view }, attachTo: document.body })
  track.element.getBoundingClientRect = () => new DOMRect(50, 0, 200, 10)
  const point = (type: string, time: number, options = {}) =>
    track.trigger(`pointer${type}`, { clientX: time - 150, button: 0, ...options })
  return { track, point, changes: () => track.emitted('change')?.flat() ?? [] }
}

test.each([
  ['a shaky click pins', 307, {}, [{ pinnedTime: 310 }]],
  ['a short drag zooms to four steps', 308, {}, [{ zoom: [300, 340] }]],
  ['a drag past the left edge zooms', 0, {}, [{ zoom: [200, 300] }]],
  ['a drag past the right edge zooms', 900, {}, [{ zoom: [300, 400] }]],
  ['a swipe pins', 382, { pointerType: 'touch' }, [{ pinnedTime: 380 }]],
  ['the right button does nothing', 380, { button: 2 }, []],
])('%s', async (_title, to, options, expected) => {
  const { track, point, changes } = open()
  await point('down', 300, options)
  await point('up', to, options)
  expect(changes()).toEqual(expected)
  expect(track.findAll('.band')).toHaveLength(1)
})

test('reports the pointer only when it enters another step or leaves', async () => {
  const { point, changes } = open({ hoveredTime: 300 })
  for (const time of [304, 306]) await point('move', time)
  await point('leave', 0)
  expect(changes()).toStrictEqual([{ hoveredTime: 310 }, { hoveredTime: undefined }])
})

test('draws the downtime, the events, the present, and a drag until it is canceled', async () => {
  const { track, point } = open({ hoveredTime: 300, pinnedTime: 210 })
  await point('down', 400)
  expect(stylesOf(track, 'i', 'left')).toEqual(['0%', '10%', '20%', '75%', '50%', '50%'])
  expect(stylesOf(track, '.band', 'width')).toEqual(['25%', '50%'])
  expect(stylesOf(track, '.is-alert', 'left')).toEqual(['20%'])
  await point('cancel', 400)
  expect(stylesOf(track, '.band', 'width')).toEqual(['25%'])
})

test.each([
  [{ key: 'ArrowRight' }, { pinnedTime: 360 }],
  [{ key: 'ArrowDown' }, { pinnedTime: 250 }],
  [{ key: 'End' }, { pinnedTime: 400 }],
  [{ key: '+' }, { zoom: [300, 400] }],
  [{ key: '-' }, { zoom: [150, 550] }],
  [{ key: 'Escape' }, {}],
  [{ key: '+', ctrlKey: true }, undefined],
  [{ key: '+', metaKey: true }, undefined],
  [{ key: 'ArrowLeft', altKey: true }, undefined],
  [{ key: 'PageDown' }, undefined],
])('%j changes %j, and reaches the page only if it changes nothing', async (key, change) => {
  const { track, changes } = open({ pinnedTime: 350 })
  const onKey = vi.fn()
  addEventListener('keydown', onKey)
  await track.trigger('keydown', key)
  expect(changes()[0]).toEqual(change)
  expect(onKey).toHaveBeenCalledTimes(change ? 0 : 1)
})
