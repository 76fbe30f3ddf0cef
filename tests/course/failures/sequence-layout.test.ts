import { expect, test } from 'vitest'
import { along, around, overlap } from '../../../course/failures/place-labels.ts'
import { layOutSequence } from '../../../course/failures/sequence-layout.ts'

const figure = (status: string) => ({
  nodes: [{ node: 5 }, { node: 0 }, { node: 1 }],
  events: [
    { node: 5, label: 'publish m0', skipped: 0 },
    { node: 0, label: 'reports delivered m0', skipped: 3 },
  ],
  messages: [
    { from: 5, to: 0, label: 'rumor m0', sentAt: 0, receivedAt: 1, status: 'sent' },
    { from: 0, to: 1, label: 'rumor m0', sentAt: 1, status, fault: 'wrong TTL' },
  ],
})

test('a lost message stops between its sender and its receiver', () => {
  const { arrows, lanes } = layOutSequence(figure('lost'), 540, 320)
  expect(arrows[1].end.x).toBeGreaterThan(lanes[1])
  expect(arrows[1].end.x).toBeLessThan(lanes[2])
})

test.each([
  ['sent', 'rumor m0, by line 78'],
  ['missing', 'rumor m0'],
])('a faulty message that is %s reads "%s"', (status, text) => {
  expect(layOutSequence(figure(status), 540, 320, 78).labels[0].lines.join(' ')).toBe(text)
})

test.each([360, 620])('labels stay apart and inside a frame that is %i px wide', (width) => {
  const { labels } = layOutSequence(figure('missing'), width, 320)
  expect(labels.filter((a) => labels.some((b) => a !== b && overlap(a, b) > 0))).toEqual([])
  expect(labels.filter((label) => label.x < 0 || label.x + label.width > width)).toEqual([])
})

test.each([
  ['hello', 30],
  ['reports delivered message-1000000 twice', 48],
])('rows labeled "%s" are %i px apart in a small frame', (label, distance) => {
  const events = Array.from({ length: 8 }, () => ({ node: 0, label, skipped: 0 }))
  const { rows } = layOutSequence({ nodes: [{ node: 0 }], events, messages: [] }, 450, 230)
  expect(rows[1].y - rows[0].y).toBe(distance)
})

test('a long label stays clear of the request and the reply that meet at its event', () => {
  const events = [
    { node: 1, label: 'sent by the test', skipped: 0 },
    { node: 0, label: 'reports refused (sequence 3, code 302)', skipped: 0 },
  ]
  const messages = [
    { from: 1, to: 0, label: 'put', sentAt: 0, receivedAt: 1, status: 'sent' },
    { from: 0, to: 1, label: 'refused', sentAt: 1, status: 'sent', fault: 'wrong message' },
  ]
  const { labels, arrows } = layOutSequence({ nodes: [{ node: 0 }, { node: 1 }], events, messages }, 488, 170)
  const points = arrows.flatMap(({ start, end }) => along(start, end, 60))
  expect(labels.filter((label) => points.some((point) => overlap(label, around(point, 0.5)) > 0))).toEqual([])
})

test("only the student's timers get a label", () => {
  const events = [0, 1].map((node) => ({ node, kind: 'timer', label: `timer ${node}`, skipped: 0 }))
  const { labels } = layOutSequence(
    { nodes: [{ node: 0, isScripted: true }, { node: 1 }], events, messages: [] },
    540,
    320,
  )
  expect(labels.map(({ lines }) => lines)).toEqual([['timer 1']])
})

test.each([
  ['only the node at fault', 'too early', ['timer b']],
  ['both nodes if neither is at fault', undefined, ['timer a', 'timer b']],
])('labels the timers of %s', (_title, fault, expected) => {
  const events = [
    { node: 0, kind: 'timer', label: 'timer a', skipped: 0 },
    { node: 1, kind: 'timer', label: 'timer b', skipped: 0 },
  ]
  const messages = [
    { from: 0, to: 1, label: 'ping', sentAt: 0, status: 'sent' },
    { from: 1, to: 0, label: 'ping', sentAt: 1, status: 'sent', fault },
  ]
  const { labels } = layOutSequence({ nodes: [{ node: 0 }, { node: 1 }], events, messages }, 540, 320)
  expect(labels.filter(({ tone }) => tone === 'ink').flatMap(({ lines }) => lines)).toEqual(expected)
})

test.each([0, 1])('a message from node %i to itself loops toward the other lifeline', (node) => {
  const events = [{ node, label: '', skipped: 0 }]
  const messages = [{ from: node, to: node, label: 'check', sentAt: 0, status: 'sent' }]
  const { arrows, lanes } = layOutSequence({ nodes: [{ node: 0 }, { node: 1 }], events, messages }, 488, 300)
  expect(arrows[0].turnX).toBeGreaterThan(lanes[0])
  expect(arrows[0].turnX).toBeLessThan(lanes[1])
})

test("a fault's label makes way for the label of the event that sent the message", () => {
  const events = [{ node: 0, kind: 'command', label: 'publish m0, reports delivered m0', skipped: 0 }]
  const messages = [
    { from: 0, to: 1, label: 'rumor m0', detail: 'ttl 3', sentAt: 0, status: 'sent', fault: 'sent with ttl 3' },
  ]
  const { labels } = layOutSequence({ nodes: [{ node: 0 }, { node: 1 }], events, messages }, 488, 340, 125)
  expect(overlap(labels[0], labels[1])).toBe(0)
})
