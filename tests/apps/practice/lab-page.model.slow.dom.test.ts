/** Takes random steps through two labs, and compares the page with a model after each step. */
import { mount, type VueWrapper } from '@vue/test-utils'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { click, pass } from '../../ui/support/page.ts'
import { editorText, finishCheck, labs, mockPracticeSite, typeCode } from '../../ui/support/practice.ts'

interface Work {
  readonly lab: (typeof labs)[number]
  text: string
  points: number
  /** The text that earned the points. */
  checkedText?: string
  /** The text that Results found not to compile. */
  brokenText?: string
}

/** What the page forgets when the student leaves the lab. */
interface Visit {
  place: 'send' | 'receive' | 'results' | 'search'
  check?: { state: 'running' | 'passed' | 'failed'; text: string }
  search?: { state: keyof typeof searchTitles; text: string; seed: number }
  isRefused?: boolean
}

interface Model {
  work: Work
  otherWork: Work
  visit: Visit
}

interface Step {
  readonly when: (model: Model) => boolean
  readonly run: (model: Model) => Promise<unknown>
}

const counts = { runs: 1840, budget: 2000, tried: { delay: 7, drop: 0 }, skipped: [] }
const searchTitles = {
  running: 'Run 1,840 of 2,000',
  stopped: 'Stopped at run 1,840',
  survived: 'Survived 1,840 runs',
  failed: 'Run 1,840 broke your code',
}

let page: VueWrapper
let workers: ReturnType<typeof mockPracticeSite>
let editCount = 0

const running = (kind: string) => workers.filter(({ order, isTerminated }) => order.kind === kind && !isTerminated)
const compiles = ({ work }: Model): boolean => work.text.startsWith('//')
const hasEditor = ({ visit }: Model): boolean => visit.place !== 'results'
const isChecking = ({ visit }: Model): boolean => visit.check?.state === 'running'
const isSearching = ({ visit }: Model): boolean => visit.search?.state === 'running'
const showsSearch = ({ visit, work }: Model): boolean =>
  visit.place === 'search' || (visit.place === 'results' && work.points === 10 && work.brokenText !== work.text)

function stopSearch(model: Model): void {
  if (isSearching(model)) model.visit.search!.state = 'stopped'
}

async function open({ lab }: Work): Promise<void> {
  const { default: LabPage } = await import('../../../apps/practice/LabPage.vue')
  page = mount(LabPage, { props: { lab, linked: 'receive' } })
  await pass(0)
}

async function edit(model: Model, prefix: string): Promise<void> {
  editCount++
  model.work.text = `${prefix} edit ${editCount}`
  model.visit.isRefused = false
  stopSearch(model)
  await typeCode(page, model.work.text)
}

const goTo = (place: Visit['place']): Step => ({
  when: ({ visit }) => visit.place !== place,
  async run(model) {
    if (place !== 'results') stopSearch(model)
    else if (model.visit.place === 'search') await click(page, 'Back to results')
    model.visit.place = place
    await page.setProps({ linked: place })
  },
})

const endCheck = (state: 'passed' | 'failed'): Step => ({
  when: isChecking,
  async run({ visit, work }) {
    visit.check!.state = state
    work.checkedText = visit.check!.text
    work.points = state === 'passed' ? 10 : 3
    await finishCheck(running('judge')[0]!, { send: 'passed', receive: state })
  },
})

const endSearch = (state: 'survived' | 'failed'): Step => ({
  when: isSearching,
  async run({ visit }) {
    visit.search!.state = state
    if (state === 'failed') visit.place = 'search'
    await finishCheck(running('search')[0]!, { survive: state === 'failed' ? state : 'passed' }, counts)
  },
})

const steps: Record<string, Step> = {
  edit: { when: hasEditor, run: (model) => edit(model, '//') },
  breakSyntax: { when: ({ visit }) => visit.place === 'receive', run: (model) => edit(model, 'class {') },
  openFirstTask: goTo('send'),
  openSecondTask: goTo('receive'),
  openResults: goTo('results'),
  switchLab: {
    when: ({ visit }) => visit.check !== undefined || visit.search !== undefined,
    async run(model) {
      Object.assign(model, { work: model.otherWork, otherWork: model.work, visit: { place: 'receive' } })
      page.unmount()
      await open(model.work)
    },
  },
  check: {
    when: ({ visit }) => visit.place === 'receive',
    async run(model) {
      model.visit.isRefused = !compiles(model)
      if (compiles(model)) model.visit.check = { state: 'running', text: model.work.text }
      else if (isChecking(model)) model.visit.check = undefined
      dispatchEvent(new KeyboardEvent('keydown', { key: 's', ctrlKey: true }))
    },
  },
  passCheck: endCheck('passed'),
  failCheck: endCheck('failed'),
  cancelCheck: {
    when: (model) => isChecking(model) && model.visit.place === 'receive',
    async run({ visit }) {
      visit.check = undefined
      const [worker] = running('judge')
      await click(page, 'Stop')
      await finishCheck(worker!, { send: 'failed' })
    },
  },
  search: {
    when: (model) => showsSearch(model) && compiles(model) && !isSearching(model),
    async run({ visit, work }) {
      const hasSurvived = visit.search?.state === 'survived' && visit.search.text === work.text
      const seed = (visit.search?.seed ?? 1) + (hasSurvived ? 1 : 0)
      visit.search = { state: 'running', text: work.text, seed }
      await page.get('.search-button').trigger('click')
      await pass(0)
      const [worker] = running('search')
      expect(worker!.order).toMatchObject({ seed, code: { source: expect.stringContaining(work.text) } })
      await worker!.say({ kind: 'progress', progress: counts })
    },
  },
  survive: endSearch('survived'),
  findBug: endSearch('failed'),
  cancelSearch: {
    when: (model) => isSearching(model) && showsSearch(model),
    async run(model) {
      stopSearch(model)
      const [worker] = running('search')
      await click(page, 'Stop')
      await finishCheck(worker!, { survive: 'failed' }, counts)
    },
  },
}

/** Results checks any code that has no score yet. */
function scoreOnResults(model: Model): void {
  const { visit, work } = model
  if (visit.place !== 'results' || isChecking(model) || [work.checkedText, work.brokenText].includes(work.text)) return
  visit.isRefused = !compiles(model)
  if (compiles(model)) visit.check = { state: 'running', text: work.text }
  else work.brokenText = work.text
}

async function expectPage(model: Model): Promise<void> {
  const { text, points, checkedText, brokenText, lab } = model.work
  const { place, check, search, isRefused } = model.visit
  const noScore = `No score yet ${checkedText === undefined ? 'not checked' : 'code changed'}`
  expect(page.get('.score').text()).toBe(
    text === checkedText ? `${points} points` : text === brokenText ? '0 points' : noScore,
  )
  expect(await editorText(page)).toBe(text)
  expect(running('judge')).toHaveLength(isChecking(model) ? 1 : 0)
  expect(running('search')).toHaveLength(isSearching(model) ? 1 : 0)
  expect(page.find('.search-pane').exists()).toBe(place === 'search')
  if (search !== undefined && showsSearch(model)) {
    expect(page.text()).toContain(searchTitles[search.state])
    expect(page.text().includes('before your last edit')).toBe(search.text !== text)
  }
  if (place === 'send' || place === 'receive') {
    const passes = check?.state === 'passed' || (check?.state === 'failed' && place === 'send')
    expect(page.find('.check-bar .passes').exists()).toBe(passes && check.text === text)
    const fails = isRefused === true || (check?.state === 'failed' && place === 'receive')
    expect(page.find('.check-bar [role=status] .unseen').exists()).toBe(fails)
  }
  // The fake findings point into the first lab's file.
  if (lab === labs[0] && hasEditor(model)) {
    const shown = place === 'search' ? search : place === 'receive' ? check : undefined
    expect(page.find('.cm-event-error').exists()).toBe(shown?.state === 'failed' && shown.text === text)
  }
}

function toCommand(name: string): fc.AsyncCommand<Model, undefined> {
  return {
    check: steps[name]!.when,
    async run(model) {
      await steps[name]!.run(model)
      scoreOnResults(model)
      await pass(200)
      for (const worker of running('extras')) await worker.say({ kind: 'extras', hasSearch: true, hasQuiz: true })
      await expectPage(model)
    },
    toString: () => name,
  }
}

// A random walk rarely gets far, so each one starts after one of these openings.
test.each([
  'check failCheck breakSyntax check edit check cancelCheck',
  'check passCheck openResults search findBug edit search survive search cancelSearch search',
])('the page matches its model after "%s" and any further steps', async (opening) => {
  workers = mockPracticeSite()
  mockModules({ '/ui/dashboard/IncidentBoard.vue': { default: { render: () => null } } })
  const command = fc.constantFrom(...Object.keys(steps)).map(toCommand)
  const property = fc.property(fc.commands([command], { maxCommands: 60, size: 'max' }), async (commands) => {
    localStorage.clear()
    const [work, otherWork] = labs.map((lab) => ({ lab, text: `// ${lab.id} starter`, points: 0 }))
    const model: Model = { work, otherWork, visit: { place: 'receive' } }
    await open(work)
    const walk = [...opening.split(' ').map(toCommand), ...commands]
    await fc.asyncModelRun(() => ({ model, real: undefined }), walk).finally(() => page.unmount())
  })
  await fc.assert(property, { seed: 1, numRuns: 4, endOnFailure: true })
})
