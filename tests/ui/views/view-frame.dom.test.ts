import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import { beatRunsKey } from '../../../ui/player/beat-runs.ts'
import ViewFrame from '../../../ui/views/ViewFrame.vue'
import { mockSize, settle, textsOf } from '../support/page.ts'

const legend = [
  { tone: 'good', text: 'received the block in time' },
  { tone: 'bad', text: 'late or never' },
]

test.each([
  [800, { head: 'Blocks', legend }, ['Blocks', 'received the block in time late or never'], '772 by 378'],
  [
    300,
    { head: 'Half of the validators have the block', legend },
    ['Half of the validators have the', 'block', 'received the block in time', 'late or never'],
    '272 by 330',
  ],
  [300, { head: 'Blocks' }, ['Blocks'], '272 by 382'],
  [800, {}, [], '796 by 486'],
])('at %i px, wraps %j and gives the view the rest', async (width, props, lines, size) => {
  mockSize(width, 500)
  const frame = mount(ViewFrame, {
    props: { label: '', layout: (...sides) => sides.join(' by '), ...props },
    slots: { default: ({ plan }) => plan },
    global: { provide: { [beatRunsKey]: ref([]) } },
  })
  await settle()
  expect(textsOf(frame, 'text').filter(Boolean)).toEqual(lines)
  expect(frame.get('g').text()).toBe(size)
})
