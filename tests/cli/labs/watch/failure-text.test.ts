import { expect, test } from 'vitest'
import { figureLines, handlerStateLines } from '../../../../cli/labs/watch/failure-text.ts'
import { heightOf } from '../../../../cli/labs/watch/terminal-text.ts'
import { sampleFigures } from '../../../course/failures/figures.ts'
import { terminal } from '../../support/terminal.ts'

const { out } = terminal({ isTTY: true })
const figures = sampleFigures()
const draw = (figure, maxLines?: number): string[] => figureLines({ figure }, out, maxLines)

test.each(Object.values(sampleFigures('\u001b[2J long '.repeat(30))))(
  'a figure of kind $kind fits the width and has no control characters',
  (figure) => {
    for (const columns of [50, 80]) {
      const lines = figureLines({ figure }, terminal({ isTTY: true, columns }).out)
      expect(heightOf(lines, columns)).toBe(lines.length)
      expect(lines.join('')).not.toContain('\u001b')
    }
  },
)

test('a sequence that is too tall keeps the earlier change and the fault', () => {
  expect(draw(figures.sequence, 4)).toEqual([
    '          node 0               node 2                    node 1',
    '          down                                           never dialed',
    '   1000 ms  ┊                    ■ removes x               │',
    '   9000 ms  ┊                    ◷ retry is due ✗ too late │',
  ])
})

function drawMessage(message: object, label = ''): string[] {
  return draw({
    kind: 'sequence',
    nodes: [0, 1, 2].map((node) => ({ node, label: `node ${node}` })),
    events: [{ time: 5, node: 0, kind: 'command', label, skipped: 0 }],
    messages: [{ from: 0, to: 1, label: 'walk s1', sentAt: 0, status: 'sent', ...message }],
  })
}

test('the lifelines move apart for the fields of a message', () => {
  expect(drawMessage({ detail: 'asker 7, steps 4' })[1]).toContain('├─ walk s1, asker 7, steps 4 ─>│')
})

test('a message to its own sender keeps its fields', () => {
  expect(drawMessage({ to: 0, detail: 'steps 4' })[1]).toContain('↻ to itself: walk s1, steps 4')
})

test('a long label wraps between the lifelines', () => {
  const lines = drawMessage({}, 'word '.repeat(14).trim()).slice(1, -1)
  expect(lines.join('').match(/word/g)).toHaveLength(14)
  for (const line of lines) expect(line).toMatch(/[●│][ a-z]+│ +│$/)
})

/** A bucket of eight tokens that loses one to each request. */
function drawBucket(times: number[], maxLines?: number): string[] {
  const points = times.flatMap((time, i) => [8 - i, 7 - i].map((value) => ({ time, value })))
  const fault = { ...points.at(-2), label: 'wrong' }
  const tracks = [{ label: 'admitted', times }]
  return draw(
    { kind: 'level', name: 'Tokens', points, tracks, thresholds: [{ value: 1, label: 'needed' }], fault },
    maxLines,
  )
}

test('a level draws equal steps equally, and counts simultaneous events together', () => {
  expect(drawBucket([10, 20, 30, 30, 30]).slice(1)).toEqual([
    '       10 ms  8 ████████████████ 1 admitted',
    '       20 ms  7 ██████████████   1 admitted',
    '       30 ms  6 ████████████     2 admitted',
    '       30 ms  4 ████████         ✗ wrong',
    '      needed  1 ░░',
  ])
})

test('a level that shrinks to fit still counts every event', () => {
  const lines = drawBucket([10, 20, 30, 40, 50, 60, 70, 80], 6)
  expect(lines).toHaveLength(6)
  expect(lines.join('').match(/\d(?= admitted)/g)).toEqual(['3', '3', '1'])
})

test('adjacent missing slots share one list', () => {
  const slots = ['1', '2', '3', '4'].map((label) => ({ label, emphasis: label === '3' ? undefined : 'missing' }))
  const lines = draw({ kind: 'slots', name: 'Nodes', rows: [{ label: 'expected', slots }] })
  expect(lines[1]).toBe('  expected  (missing: 1, 2) [3] (missing: 4)')
})

test('a fault points at its slot if others follow it', () => {
  const slots = [{ label: 'a' }, { label: 'b', emphasis: 'wrong' }, { label: 'c' }]
  const lines = draw({ kind: 'slots', name: 'Bucket', rows: [{ label: 'after', slots, fault: 'dead' }] })
  expect(lines.slice(1)).toEqual(['  after  [a] [✗ b] [c]', '             ^ dead'])
})

test('a state that is too tall loses its last rows, and the width of their names', () => {
  const rows = [
    { name: '#known', value: 'peer '.repeat(20) },
    { name: '#connections', value: '{}' },
  ]
  const state = { event: 0, title: 'Node 0', rows }
  expect(handlerStateLines(state, out, 3)[1]).toMatch(/^ {2}#known {2}peer/)
  expect(handlerStateLines(state, out, 2)).toEqual([])
})

test('wrong and missing slots can be told apart without color', () => {
  expect(draw(figures.slots).slice(1)).toEqual([
    '  before  [node 4] [empty] +2 more',
    '  after   [✗ x]    (missing: node 4) ✗ evicted',
  ])
})

test('a ranking that is too tall keeps the chosen and the wrong rows, and counts the others', () => {
  expect(draw(figures.ranking, 5)).toEqual([
    '  Pieces',
    '  node 3  4 ████████████████████ unchoked',
    '  ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌ ↑ best',
    '  node 8  1 █████                ✗ x',
    '  +2 more',
  ])
})

test('draws bytes as boxes, and a measurement beside its limit', () => {
  expect([...draw(figures.bytes), ...draw({ ...figures.measurement, value: 8 })]).toEqual([
    '  Cell',
    '  yours  [key, 32 B] [✗ nonce, 12 B: x]',
    '  x',
    '  yours     ███████████████████████████ 8',
    '  at most   ░░░░░░░░░░░░░░░░░ 5',
  ])
})

test('carets point at the part of a result that differs', () => {
  expect(draw(figures.calls).slice(-2)).toEqual(['    yours     [1, x, 3]', '                  ^'])
})

const drawCall = (expected: string, actual: string): string[] =>
  draw({ kind: 'calls', calls: [{ call: 'f()', expected, actual, passed: false }] })

test('carets point at the part that a result lacks', () => {
  expect(drawCall('[1, 2]', '[1]').slice(1)).toEqual([
    '    expected  [1, 2]',
    '                ^^^',
    '    yours     [1]',
  ])
})

test('carets follow a result that wraps', () => {
  const shared = 'word '.repeat(15)
  const [value, carets] = drawCall(`${shared}1`, `${shared}2`).slice(-2)
  expect(carets).toBe('^'.padStart(value.indexOf('2') + 1))
})

test('a message that arrives after a later event says when it was sent', () => {
  const lines = draw({
    kind: 'sequence',
    nodes: [0, 1].map((node) => ({ node, label: `node ${node}` })),
    events: [
      { time: 5, node: 0, kind: 'command', label: '', skipped: 0 },
      { time: 7, node: 1, kind: 'timer', label: 'tick', skipped: 0 },
      { time: 9, node: 1, kind: 'message', label: 'reports', skipped: 0 },
    ],
    messages: [{ from: 0, to: 1, label: 'ping', sentAt: 0, receivedAt: 2, status: 'sent' }],
  })
  expect(lines.at(-1)).toMatch(/9 ms .* gets ping \(sent at 5 ms\), reports$/)
})
