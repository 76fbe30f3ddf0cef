import { expect, test } from 'vitest'
import { failureHtml, figureHtml } from '../../../course/failures/failure-html.ts'
import { sampleFigures } from './figures.ts'

function parse({ text }) {
  const root = document.createElement('div')
  root.innerHTML = text
  const all = (selector: string) => [...root.querySelectorAll(selector)]
  return {
    all,
    texts: (selector: string) => all(selector).map((each) => each.textContent.replaceAll(/\s+/g, ' ').trim()),
  }
}
const draw = (figure) => parse(figureHtml(figure, { width: 560 }))
const figures = sampleFigures()

test.each(Object.values(sampleFigures('"><u>')))(
  "a student's markup stays text in a figure of kind $kind",
  (figure) => {
    const page = draw(figure)
    expect(page.all('u')).toEqual([])
    expect(page.texts('figure')[0]).toContain('"><u>')
  },
)

test("an author's headline replaces the sentence, and is followed by the earlier change", () => {
  const diagram = { sentence: { should: 'A', but: 'b' }, headline: 'Close, but <no>', earlier: { text: '`f` ran.' } }
  expect(
    parse(failureHtml(diagram))
      .all('p')
      .map((each) => each.textContent),
  ).toEqual(['Close, but <no>', 'f ran.'])
})

test('without a width, a chart is drawn for both a page and a phone', () => {
  expect(
    parse(figureHtml(figures.level))
      .all('svg')
      .map((svg) => svg.getAttribute('width')),
  ).toEqual(['560', '340'])
})

test('a sequence shows downtime, a neglected node, the earlier change, and a pending timer', () => {
  const page = draw(figures.sequence)
  expect(page.texts('.ff-small')).toEqual(['down', 'never dialed'])
  expect(page.all('.ff-outage, .ff-change, .ff-clock')).toHaveLength(3)
  expect(page.texts('text')).toEqual(expect.arrayContaining(['removes x', '9000 ms', 'too late']))
  expect(page.texts('text').join(' ')).toContain('x, receiver down')
})

test('a message that was lost after its receiver restarted counts as packet loss', () => {
  const nodes = figures.sequence.nodes.with(0, { node: 0, label: 'node 0', downtime: [{ from: 0, until: 1500 }] })
  expect(draw({ ...figures.sequence, nodes }).texts('text')).toContain('x, lost')
})

test('a level marks only the event at the time of its fault', () => {
  expect(
    draw(figures.level)
      .all('.ff-dot')
      .map((dot) => dot.matches('.ff-wrong')),
  ).toEqual([false, true])
})

test('a ranking has proportional bars, and its cutoff follows the given number of rows', () => {
  const page = draw(figures.ranking)
  expect(page.all('.ff-bar').map((bar) => bar.style.width)).toEqual(['100%', '75%', '50%', '25%'])
  expect(page.texts('.ff-cutoff + .ff-rank')).toEqual(['node 4 3'])
})

test('a failed call highlights the difference between its results', () => {
  expect(draw(figures.calls).texts('mark')).toEqual(['2', 'x'])
})

test.each([
  [14, 'td'],
  [15, 'dd'],
])('a result of %i characters goes in a <%s>', (length, cell) => {
  const failed = { call: 'f(2)', expected: '4', actual: 'x'.repeat(length), passed: false }
  const calls = [{ call: 'f(1)', expected: '1', actual: '1', passed: true }, failed]
  expect(draw({ kind: 'calls', calls }).texts(cell).slice(-2)).toEqual([failed.expected, failed.actual])
})

test.each([
  [16, 19, '101', ['19 shared bits']],
  [0, 0, '', ['0 shared bits']],
  [0, undefined, '101100001', []],
])('from bit %i, with the first difference at %s, marks "%s" as shared', (offset, firstDifference, shared, count) => {
  const page = draw({ ...figures.calls, bits: { offset, firstDifference, rows: [{ label: 'a', bits: '101100001' }] } })
  expect(page.texts('.ff-bit.ff-right').join('')).toBe(shared)
  expect(page.texts('.ff-large')).toEqual(count)
  expect(page.texts('svg > text')).toEqual([`byte ${offset / 8}`, `byte ${offset / 8 + 1}`])
})

test.each([
  [{ value: 8, limit: 2, bound: 'max' }, 'at most 2 yours 8', '--value: 80%; --limit: 20%'],
  [{ value: 0, limit: 0, bound: 'min' }, 'at least 0 yours 0', '--value: 0%; --limit: 0%'],
])('charts %j on a scale that fits both numbers', (numbers, text, style) => {
  const page = draw({ ...figures.measurement, ...numbers })
  expect(page.texts('.ff-measurement')).toEqual([text])
  expect(page.all('.ff-measurement')[0].getAttribute('style')).toBe(style)
})

test('a missing or empty slot says so when its neighbors have labels', () => {
  const slots = [{ label: 'node 1' }, { label: 'node 2', emphasis: 'missing' }, { isEmpty: true }]
  const page = draw({ kind: 'slots', name: 'Peers', rows: [{ label: 'unchoked', slots }] })
  expect(page.texts('.ff-box')).toEqual(['node 1', 'node 2 missing', 'empty'])
})

test("a comparison's labels replace expected and yours", () => {
  const comparison = { expected: '1', actual: '2', labels: { expected: 'original', actual: 'reordered' } }
  const page = parse(failureHtml({ sentence: { should: 'A', but: 'b' }, comparison }))
  expect(page.texts('dt, dd')).toEqual(['original', '1', 'reordered', '2'])
})

test('the labels of two close thresholds keep the order of their lines', () => {
  const thresholds = [
    { value: -40, label: 'upper' },
    { value: -45.6, label: 'lower' },
  ]
  const fault = { time: 100, value: -56, label: 'wrong' }
  const page = draw({ kind: 'level', name: 'Score', points: [{ time: 0, value: 0 }, fault], thresholds, fault })
  const [upper, lower] = page
    .all('.ff-label')
    .map((label) => Number.parseFloat(label.getAttribute('transform').split(' ')[1]))
  expect(page.texts('.ff-label')).toEqual(['upper', 'lower (-45.6)'])
  expect(lower - upper).toBeGreaterThan(24)
  expect(lower - upper).toBeLessThan(50)
})
