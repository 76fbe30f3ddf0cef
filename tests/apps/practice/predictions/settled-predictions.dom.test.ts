import { mount } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { ref } from 'vue'
import { textsOf } from '../../../ui/support/page.ts'
import { mockPracticeSite } from '../../../ui/support/practice.ts'

test('shows an outcome only once the student has guessed it', async () => {
  const graders = mockPracticeSite()
  const { default: SettledPredictions } = await import('../../../../apps/practice/predictions/SettledPredictions.vue')
  const work = ref({ guesses: { 'fanout-1': 50 } })
  const labWork = {
    work,
    code: ref({}),
    compileProblem: ref(),
    change: (part: object) => Object.assign(work.value, part),
  }
  const page = mount(SettledPredictions, { props: { lab: '03-gossip', labWork } })
  await graders[0].say({ kind: 'predictions', outcomes: { 'fanout-1': 95, 'fanout-2': 23 } })
  await page.get('input').setValue('200')
  expect(textsOf(page, 'dd')).toEqual(['50%', '95%'])
  await page.get('input').setValue('2,5')
  expect(textsOf(page, 'dd')).toEqual(['50%', '95%', '2.5%', '23%'])
})
