import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import ArenaBars from '../../../../slides/theme/components/ArenaBars.vue'
import ArenaDuel from '../../../../slides/theme/components/ArenaDuel.vue'
import { stylesOf, textsOf } from '../../../ui/support/page.ts'

const rowOf = (name: string, score: number | null, ...places: number[]) => ({
  name,
  file: name,
  score,
  places,
  facts: { sent: 10 },
})
const rows = [rowOf('Ada', 80, 1, 2), rowOf('Bo', 20, 1, 2), rowOf('Cy', 0, 3, 3), rowOf('Di', null, 4, 4)]
const table = {
  title: 'Defenders',
  digits: 0,
  score: { label: 'kept', unit: '%' },
  facts: [{ name: 'sent', label: 'copies' }],
  rows,
}

test('highlights everyone who may have won, on a scale that tables with the same unit share', () => {
  const tables = [table, { ...table, rows: [rowOf('Ed', 200)] }, { score: { unit: 's' }, rows: [rowOf('Fay', 900)] }]
  const chart = mount(ArenaBars, { props: { table, tables } })
  expect(textsOf(chart, '.bar-row')).toEqual(['1–2. Ada 80', '1–2. Bo 20', '3. Cy 0', '4. Di out'])
  expect(stylesOf(chart, '.bar', '--share')).toEqual(['0.4', '0.1', '0', '0'])
  expect(
    chart
      .getComponent({ name: 'BarChart' })
      .props('rows')
      .map(({ tone }) => tone),
  ).toEqual(['good', 'good', 'idle', 'idle'])
  expect(textsOf(chart, '.is-large')).toEqual(['80'])
})

test("names a score's terms inside a long bar, and after a short one", () => {
  const summed = {
    ...table,
    rows: rows.slice(0, 2),
    score: { ...table.score, sumOf: { fact: 'sent', penalty: 'misses' } },
  }
  expect(textsOf(mount(ArenaBars, { props: { table: summed, tables: [summed] } }), '.lane')).toEqual([
    '70 for misses 80',
    '20 ≈ 10 for copies + 10 for misses',
  ])
})

test.each([0, 5])('a duel shows what each defender lost, and names an attacker only if it scored (%i)', (score) => {
  const duel = mount(ArenaDuel, {
    props: { defenders: table, attackers: { title: 'Attackers', rows: [rowOf('Eve', score)] } },
  })
  expect(textsOf(duel, '.row')).toEqual([
    '1–2. Ada kept attackers 20% lost',
    '1–2. Bo 80% lost',
    '3. Cy 100% lost',
    '4. Di out',
  ])
  expect(stylesOf(duel, '.kept', 'width')).toEqual(['80%', '20%', '0%'])
  expect(duel.text().includes('Eve')).toBe(score > 0)
})
