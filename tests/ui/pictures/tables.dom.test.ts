import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { h } from 'vue'
import ExampleTable from '../../../ui/pictures/ExampleTable.vue'
import MarkGrid from '../../../ui/pictures/MarkGrid.vue'
import PictureTable from '../../../ui/pictures/PictureTable.vue'
import { attributesOf, mockSize, settle, stylesOf, textsOf } from '../support/page.ts'

test.each([
  ['correct wrong wrong', '1'],
  ['correct correct correct', '2'],
])('of the examples "%s", draws number %s, and compares results before shortening them', (verdicts, drawn) => {
  const long = 'x'.repeat(90)
  const examplesOf = () =>
    verdicts.split(' ').map((verdict, label) => ({ label, expected: `${long}correct`, actual: long + verdict }))
  const figure = ({ index }) => h('figure', index)
  const table = mount(ExampleTable, { props: { run: {}, heading: '', examplesOf, figure } })
  expect(attributesOf(table, 'svg', 'aria-label').join(' ')).toBe(verdicts)
  expect(textsOf(table, 'figure, .is-drawn th')).toEqual([drawn, drawn])
  expect(textsOf(table, '.is-drawn .value')).toEqual([`${long}correct`, `${long}…`])
})

test('a grid puts each mark under its column, and describes it', async () => {
  mockSize(400, 300)
  const rows = [
    { label: 'Ada', cells: [undefined, 'good'] },
    { label: 'Bo', cells: ['bad'] },
  ]
  const gridOf = () => ({ heading: 'Rounds', columns: ['1st', '2nd'], rows, key: { good: 'served', bad: 'refused' } })
  const grid = mount(MarkGrid, { props: { run: {}, gridOf } })
  await settle()
  const [first, second] = attributesOf(grid, '.bold-text', 'x').map(Number)
  expect(grid.attributes('aria-label')).toBe('Rounds. Ada: 2nd served. Bo: 1st refused')
  expect(
    grid
      .findAllComponents({ name: 'FigureNode' })
      .slice(0, 2)
      .map((mark) => mark.props()),
  ).toMatchObject([
    { x: second, tone: 'good' },
    { x: first, tone: 'bad' },
  ])
})

test('a table scales each column to its limit, or else to its largest value, and marks a missed goal', () => {
  const scene = { columns: [{ value: 'sent' }, { value: 'lost', limit: 10 }] }
  const rowOf = (label: string, values: object) => ({
    label,
    run: {
      scene,
      spec: { scenario: 'hello' },
      goalTone: (value) => (value === 'lost' && values[value] > 0 ? 'bad' : undefined),
      read: ({ value }) => ({ number: values[value], text: `${values[value]}` }),
    },
  })
  const table = mount(PictureTable, {
    props: { rows: [rowOf('Before', { sent: 2, lost: 5 }), rowOf('Now', { sent: 8, lost: 0 })] },
  })
  expect(textsOf(table, 'tbody tr')).toEqual(['Before 2 5', 'Now 8 0'])
  expect(stylesOf(table, '.bar', '--share')).toEqual(['25%', '50%', '100%'])
  expect(textsOf(table, 'td[style*=tone-bad]')).toEqual(['5'])
})
