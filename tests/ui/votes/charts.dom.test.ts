import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { answeredEntry, turnoutEntry } from '../../../stage/protocol/messages.ts'
import VoteHistogram from '../../../ui/votes/VoteHistogram.vue'
import WordCloud from '../../../ui/votes/WordCloud.vue'
import { attributesOf, textsOf } from '../support/page.ts'
import { joinRoom } from '../support/room.ts'

test('a histogram scales to its tallest column, sets the outliers apart, and marks a result of zero', () => {
  const answers = ['-900', '0', '1', '1', '1', '1', '2', '2', '900']
  const chart = mount(VoteHistogram, { props: { answers, result: 0, unit: 's', width: 628, height: 360 } })
  expect(attributesOf(chart, 'rect', 'height').map(Math.round)).toEqual([50, 50, 202, 101, 50])
  expect(attributesOf(chart, '.count tspan', 'x')).toEqual(['70', '214', '314', '414', '558'])
  expect(chart.findAll('.is-outlier')).toHaveLength(2)
  expect(chart.get('.halo').attributes('d')).toMatch(/^M214 /)
  expect(textsOf(chart, 'text:not(.count)')).toEqual([
    'Result: 0 s',
    '< 0',
    '≥ 3',
    '0',
    '1',
    '2',
    '9 answers, median 1 s',
  ])
})

test("a histogram labels its columns' edges where they fit, and counts only the columns with answers", () => {
  const chart = mount(VoteHistogram, { props: { answers: ['0', '90'], width: 340, height: 360 } })
  expect(textsOf(chart, 'text:not(.caption)').join(' ')).toBe('1 1 0 20 40 60 80 100')
  expect(chart.attributes('aria-label')).toBe('2 answers, median 45. 0–10: 1, 90–100: 1')
})

test('a cloud colors its words by frequency, and counts those that it leaves out', async () => {
  const cloud = mount(WordCloud, {
    props: { answers: 'nat nat nat nat nat dht dht dht tcp tcp udp'.split(' '), width: 900, height: 500 },
  })
  expect(['.is-top', '.is-repeated', '.is-single', '.more'].map((tier) => textsOf(cloud, tier))).toEqual([
    ['nat 5', 'dht 3'],
    ['tcp 2'],
    ['udp'],
    [],
  ])
  await cloud.get('.is-repeated').trigger('dblclick')
  expect(cloud.emitted('select')).toMatchObject([[{ text: 'tcp' }]])
  await cloud.setProps({ width: 130, height: 90 })
  expect(cloud.get('.more').text()).toContain(`and ${4 - cloud.findAll('.word').length} more`)
})

test('the turnout still counts those who answered and then left', async () => {
  const { tell } = await joinRoom()
  const turnout = mount((await import('../../../ui/votes/VoteTurnout.vue')).default, {
    props: { question: 'q', hint: '' },
  })
  const controls = mount((await import('../../../ui/votes/VoteControls.vue')).default, { props: { question: 'q' } })
  await tell(answeredEntry('q'), 2)
  for (const [phones, total] of [
    [3, 3],
    [1, 2],
  ]) {
    await tell(turnoutEntry, { phones })
    expect(turnout.findAll('i')).toHaveLength(total)
    expect(turnout.findAll('.has-answered')).toHaveLength(2)
    expect(controls.text()).toContain(`2 of ${total}`)
  }
})
