import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { strings } from '../../../../apps/practice/strings.ts'
import { mockModules } from '../../../ui/support/mock-modules.ts'
import { attributesOf, click, settle, stylesOf, textsOf } from '../../../ui/support/page.ts'
import { mockCompiler } from '../../../ui/support/practice.ts'
import { stubComponents } from '../../../ui/support/stub.ts'

const tasks = ['send', 'relay', 'tune'].map((id) => ({ id, title: id, tier: id === 'tune' ? 'stretch' : 'core' }))
const labs = [['01-a'], ['01-a-challenge', '01-a'], ['02-b'], ['02-b-challenge', '02-b'], ['03-c']].map(
  ([id, challengeOf]) => ({ id, challengeOf, title: `Lab ${id}`, tasks, files: ['a.ts'], text: { outro: 'Try this' } }),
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

async function open(
  passed: string[],
  { lab = labs[2], predictions = [], failure = ref(), outdated = undefined, code = '', hasQuiz = false } = {},
) {
  const picture = pictureOf(8)
  const builtIn = pictureOf(2)
  mockCompiler()
  mockModules({
    '/ui/labs/code/labs.ts': { labs },
    '/apps/practice/picture/scene-of.ts': { postmortemOf: vi.fn() },
    '/apps/practice/picture/use-picture.ts': { usePicture: (_lab, { value }) => (value.builtIn ? builtIn : picture) },
    '/apps/practice/run-place.ts': {},
    '/apps/practice/checks/use-worker-answer.ts': { useWorkerAnswer: () => ({ answer: ref(), problem: ref() }) },
    '/ui/labs/code/lab-predictions.ts': { labPredictions: () => predictions },
  })
  stubComponents({
    '/apps/practice/picture/LiveCaption.vue': [],
    '/ui/pictures/PictureView.vue': [],
    '/ui/dashboard/DebriefPanel.vue': [],
  })
  const labWork = {
    work: ref({ passed, files: { 'a.ts': code } }),
    compileProblem: ref(),
    outdated: ref(outdated),
    digest: ref(''),
    results: ref({ passed, failed: tasks.map(({ id }) => id).filter((id) => !passed.includes(id)), unchecked: [] }),
  }
  const props = {
    lab,
    labWork,
    checks: { failure, isCompiling: ref(false), isRunning: ref(false), isOutdated: ref(outdated !== undefined) },
    sharing: { reporter: ref() },
    picture,
    drawer: {},
    hasQuiz,
  }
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

test.each([
  ['a stretch task after the core', ['send', 'relay'], 'tune', []],
  ['a core task', ['send'], 'relay', ['Failed. Why']],
  ['code that no longer compiles', ['send', 'relay'], undefined, ['Failed. Why']],
])('shows an alert only for a real problem: %s', async (_, passed, task, alerts) => {
  const { page } = await open(passed, { failure: ref({ heading: 'Failed', message: 'Why', task }) })
  expect(textsOf(page, '[role=alert]')).toEqual(alerts)
})

test('compares the student with the built-in protocol and the limit, but never with a failed or outdated run', async () => {
  const { page, picture, builtIn } = await open(['send', 'relay', 'renamed'])
  expect(textsOf(page, '.summary b, h2, .row')).toEqual(['2 of 3 tasks pass', 'It spreads', 'Yours 8', 'Built-in 2'])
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

test("hides the run's numbers until the open prediction is revealed", async () => {
  const { page } = await open(['send', 'relay'], { predictions: [{ id: 'copies', text: 'How many?', unit: 'copies' }] })
  expect(textsOf(page, 'h2, .row')).toEqual(['Lab 02-b'])
  await click(page, strings.predictions.reveal)
  expect(textsOf(page, 'h2, .row')).toEqual(['It spreads', 'Yours 8', 'Built-in 2'])
})

test("makes the wire lab's live run the next step", async () => {
  const { page } = await open(['send', 'relay'], { lab: { ...labs[2], id: '06c-wire' } })
  expect(page.get('.live-run code').text()).toBe('npx peerlab live 06c-wire --with libp2p')
  expect(page.get('.live-run p').text()).toBe(
    'A browser can’t open TCP connections. With Peerlab installed, back up any work in labs/06c-wire, download your code into that directory, and run:',
  )
})

test.each([true, false])('offers questions only if the graded lab has some (%s)', async (hasQuiz) => {
  const { page } = await open(['send', 'relay'], { lab: { ...labs[2], graded: true }, hasQuiz })
  expect(page.text().includes(strings.results.questions)).toBe(hasQuiz)
})

const changed = { tasks: ['relay', 'tune'], reason: 'changed' }

test("renders the code in a failure's banner as code", async () => {
  const { page } = await open(['send'], { failure: ref({ heading: 'Failed', message: '`tried` is empty' }) })
  expect(textsOf(page, '[role=alert], [role=alert] code')).toEqual(['Failed. tried is empty', 'tried'])
})

test('drops a failure once the code has changed', async () => {
  const { page } = await open(['send'], { failure: ref({ heading: 'Failed', message: 'Why' }), outdated: changed })
  expect(textsOf(page, '[role=alert]')).toEqual([])
})

test('the download and Explore stay reachable while a core task fails', async () => {
  expect(textsOf((await open(['send'])).page, 'button')).toEqual(['Check again', 'Download to submit', 'Explore'])
})

test('names the seed behind the score, and an imported file that the download lacks', async () => {
  const code = "import './lost.ts'\nconst answers = { seed: 123456 }"
  const { page } = await open(['send', 'relay'], { lab: { ...labs[2], assignsSeed: true }, code })
  await settle()
  expect(textsOf(page, '.headline .note, .trouble')).toEqual([
    `${strings.results.hiddenTests} This score is for seed 123456. A class may require the seed that it assigned to you.`,
    strings.files.missing('02-b', ['./lost.ts']),
  ])
})
