import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import SequenceDiagram from '../../../../apps/practice/failure/SequenceDiagram.vue'
import { textsOf } from '../../../ui/support/page.ts'

function openSequence() {
  const nodes = [
    { node: 0, label: 'Ada' },
    { node: 4, label: 'Bo', isScripted: true },
    { node: -1, label: 'others' },
  ]
  const events = [5, 99_999, 100_000].map((time, i) => ({
    time,
    node: nodes[i].node,
    label: '',
    skipped: 2 - i,
    ...(i === 2 && { fault: 'late' }),
  }))
  const messages = [{ status: 'sent', receivedAt: 1, fault: 'twice' }, { status: 'lost' }, { status: 'missing' }].map(
    (each) => ({ from: 0, to: 4, sentAt: 0, label: 'ping', ...each }),
  )
  return mount(SequenceDiagram, { props: { figure: { nodes, events, messages }, line: 7, modelValue: 0 } })
}

test('a sequence marks its faults and gaps, and draws each fate differently', () => {
  const diagram = openSequence()
  expect(textsOf(diagram, '[role=img] title')).toEqual(['1 other event'])
  expect(textsOf(diagram, '[role=img] > text')).toEqual(['2 earlier events', '5 ms', '99999 ms', '100 s'])
  expect(diagram.findAll('.ff-diamond')).toHaveLength(2)
  expect(textsOf(diagram, 'button:not([disabled])')).toEqual(['Ada'])
  const ends = diagram.findAll('.ff-head, .ff-cross, .ff-hollow').map((end) => end.attributes('class'))
  expect(ends).toEqual(['ff-head', 'ff-cross', 'ff-hollow'])
})

test('dragging the handle of a scrolled sequence selects the nearest event, but hovering does not', async () => {
  const diagram = openSequence()
  const handle = diagram.get('[role=slider]')
  await handle.trigger('pointermove', { clientY: 900, buttons: 0 })
  expect(handle.attributes('aria-valuenow')).toBe('1')
  diagram.element.scrollTop = 900
  await handle.trigger('pointermove', { clientY: 0, buttons: 1 })
  expect(handle.attributes('aria-valuenow')).toBe('3')
  expect(diagram.findAll('.ff-ring.ff-past')).toHaveLength(2)
})
