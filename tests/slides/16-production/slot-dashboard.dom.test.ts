import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { nextTick, ref } from 'vue'
import SlotDashboard from '../../../slides/16-production/views/SlotDashboard.vue'
import type { Player } from '../../../ui/player/use-player.ts'
import { sampleTelemetry } from '../../support/telemetry.ts'

function open() {
  const readout = ref(0)
  const recording = ref({ data: { history: { telemetry: sampleTelemetry } } })
  const player = { readout, end: ref(sampleTelemetry.durationMs), recording } as unknown as Player
  const board = mount(SlotDashboard, { props: { player } })
  return async (time: number) => {
    readout.value = time
    await nextTick()
    const panel = board.get('[aria-label=Latency]')
    return {
      status: board.get('.alert-status').text(),
      p99: panel.findAll('.line-labels span')[1]!.text(),
      points: panel.findAll('.curve')[0]?.attributes('d')!.match(/[ML]/g)!.length ?? 0,
      markers: board.findAll('.flag').map((marker) => marker.text()),
      axisTop: panel.findAll('.y-tick')[1]!.text(),
    }
  }
}

const wholeRun = { status: 'Firing', p99: 'max 2.5 s', points: 20, markers: ['Deployed v2', 'alert'], axisTop: '2.5 s' }

test("the slot's dashboard shows only what has happened by the playhead, on axes that don't move", async () => {
  const seek = open()
  expect(await seek(0)).toEqual({ status: 'No alert', p99: 'no data', points: 0, markers: [], axisTop: '2.5 s' })
  expect(await seek(12_000)).toEqual({ ...wholeRun, points: 12 })
  expect(await seek(20_000)).toEqual(wholeRun)
  expect(await seek(7500)).toEqual({
    status: 'No alert',
    p99: 'max 80 ms',
    points: 7,
    markers: ['Deployed v2'],
    axisTop: '2.5 s',
  })
})
