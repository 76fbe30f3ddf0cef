import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { attributesOf, settle, stylesOf, textsOf } from '../../../ui/support/page.ts'
import { stubComponents } from '../../../ui/support/stub.ts'

const tasks = ['send', 'relay', 'tune'].map((id) => ({ id, title: id, tier: id === 'tune' ? 'stretch' : 'core' }))
const labs = [['01-a'], ['01-a-challenge', '01-a'], ['02-b'], ['02-b-challenge', '02-b'], ['03-c']].map(
  ([id, challengeOf]) => ({ id, challengeOf, title: `Lab ${id}`, tasks, text: {} }),
)
const scene = { columns: [{ value: 'copies', limit: 4 }], title: () => 'It spreads' }
const pictureOf = (number: number) => ({
  scene: shallowRef(scene),
  problem: ref(),
  run: shallowRef({
    scene,
    spec: { scenario: 'hello' },
    goalTone: vi.fn(),
    read: () => ({ number, text: `${number}` }),
  }),
})

async function open(passed: string[]) {
  const picture = pictureOf(8)
  const builtIn = pictureOf(2)
  mockModules({
    '/ui/labs/code/labs.ts': { labs },
    '/apps/practice/picture/scene-of.ts': { postmortemOf: vi.fn() },
    '/apps/practice/picture/use-picture.ts': { usePicture: (_lab, { value }) => (value.builtIn ? builtIn : picture) },
    '/apps/practice/run-place.ts': {},
  })
  stubComponents({
    '/apps/practice/picture/LiveCaption.vue': [],
    '/ui/pictures/PictureView.vue': [],
    '/ui/dashboard/DebriefPanel.vue': [],
  })
  const props = { lab: labs[2], labWork: { work: ref({ passed }) }, checks: {}, picture, drawer: {} }
  return {
    picture,
    builtIn,
    page: mount((await import('../../../../apps/practice/results/ResultsStep.vue')).default, { props }),
  }
}

test.each([
  [['send'], ['#02-b/relay']],
  [
    ['send', 'relay'],
    ['#03-c', '#02-b/tune', '#02-b-challenge'],
  ],
])('after passing %j, links to %j', async (passed, links) => {
  expect(attributesOf((await open(passed)).page, 'a', 'href')).toEqual(links)
})

test('compares the student with the built-in protocol and the limit, but never with a failed or outdated run', async () => {
  const { page, picture, builtIn } = await open(['send', 'relay', 'renamed'])
  expect(textsOf(page, '.summary, h2, .row')).toEqual(['2 of 3 tasks pass', 'It spreads', 'Yours 8', 'Built-in 2'])
  expect(stylesOf(page, '.bar', 'width')).toEqual(['100%', '25%'])
  expect(stylesOf(page, '.is-yours .mark', 'left')).toEqual(['50%'])
  builtIn.problem.value = 'crashed'
  await settle()
  expect(textsOf(page, '.row')).toEqual(['Yours 8'])
  for ([picture.problem.value, picture.scene.value] of [
    ['crashed', scene],
    [undefined, { ...scene }],
  ]) {
    await settle()
    expect(textsOf(page, 'h2, .row')).toEqual(['Lab 02-b'])
  }
})
