import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { nextTick, ref } from 'vue'
import CheckBar from '../../../../apps/practice/checks/CheckBar.vue'
import LabHeader from '../../../../apps/practice/LabHeader.vue'
import LabIntro from '../../../../apps/practice/steps/LabIntro.vue'
import LabStepper from '../../../../apps/practice/steps/LabStepper.vue'
import { stepAfter } from '../../../../apps/practice/steps/steps.ts'
import TaskText from '../../../../apps/practice/steps/TaskText.vue'
import { strings } from '../../../../apps/practice/strings.ts'
import VersionList from '../../../../apps/practice/VersionList.vue'
import { attributesOf, click, textOf, textsOf } from '../../../ui/support/page.ts'
import { readmeActionsKey } from '../../../../apps/practice/readme-actions.ts'

const global = { provide: { [readmeActionsKey]: { run: vi.fn(), check: vi.fn(), open: vi.fn() } } }

const tasks = [
  { id: 'send', title: 'Send', points: 3 },
  { id: 'relay', title: 'Relay', points: 7 },
  { id: 'tune', title: 'Tune', points: 20, tier: 'stretch' },
]
const text = {
  intro: 'Lead<h2>Why</h2>a<h2>What</h2>b<h2>Rules</h2>c',
  tasks: tasks.map(({ id }) => ({
    text: id,
    requirement: 'Within 5 s',
    uses: ['host.now', 'host.send'],
    hints: [{ text: 'Call `send` once' }, { text: 'Skip the sender', isAnswer: true }],
  })),
}
const lab = { id: 'gossip', title: 'Gossip: spread it', graded: true, files: ['a.ts', 'b.ts'], tasks, text }

test('the stepper shows a new failure over an old pass', async () => {
  const stepper = mount(LabStepper, {
    props: { lab, step: 2, passed: ['send', 'relay'], failed: ['relay'], isMenu: false },
  })
  expect(textOf(stepper)).toBe('Intro send relay stretch 3 tune Results')
  expect(attributesOf(stepper, 'a.is-passed', 'href')).toEqual(['#gossip/intro', '#gossip/send'])
  expect(attributesOf(stepper, '[aria-current=step]', 'href')).toEqual(['#gossip/tune'])
  await stepper.setProps({ isMenu: true })
  expect(textsOf(stepper, 'option').slice(1, -1)).toEqual([
    'Task 1 of 3: send ✓',
    'Task 2 of 3: relay ✗',
    'Task 3 of 3: tune',
  ])
  for (const option of stepper.findAll('option')) await option.setValue()
  expect(stepper.emitted('go').flat()).toEqual([-1, 0, 1, 2, 3])
})

test('the stepper marks a stretch task as failed on its own step, but completes the results without it', async () => {
  const stepper = mount(LabStepper, {
    props: { lab, step: 2, passed: ['send', 'relay'], failed: ['tune'], isMenu: false },
  })
  expect(attributesOf(stepper, 'a.is-failed', 'href')).toEqual(['#gossip/tune'])
  await stepper.setProps({ step: 3 })
  expect(attributesOf(stepper, 'a.is-failed', 'href')).toEqual([])
  expect(stepper.get('[aria-current=step]').classes()).toContain('is-passed')
})

test('the intro opens two sections, and leads to the next task', () => {
  const intro = mount(LabIntro, { global, props: { lab, next: 1 } })
  expect(textsOf(intro, 'h3, details')).toEqual(['Why', 'What', 'Rules c'])
  expect(attributesOf(intro, 'a', 'href')).toEqual(['#gossip/relay'])
})

test('a task counts a hint only the first time, and links to the API while the hints are hidden', async () => {
  const task = mount(TaskText, { global, props: { lab, index: 1, hintCount: 1 } })
  expect(textsOf(task, '.position, .hint code, .uses')).toEqual(['Task 2 of 3 · 7 points', 'send'])
  for (const label of ['Show the answer', strings.steps.hideHints, 'host.send', 'hint 1']) await click(task, label)
  expect(task.emitted('hint')).toHaveLength(1)
  expect(task.emitted('api')).toEqual([['host.send']])
})

test('a hint opens in its target, and closes without revealing the answer', async () => {
  const hintTarget = document.createElement('div')
  const task = mount(TaskText, { global, props: { lab, index: 1, hintCount: 1 } })
  await task.setProps({ hintTarget })
  expect(hintTarget.textContent).toContain('Call send once')
  hintTarget.querySelector('button')!.click()
  await nextTick()
  expect(hintTarget.textContent).toBe('')
  expect(task.emitted('hint')).toBeUndefined()
})

/** A lab with a hint for each block of code, by task. */
function labWithCode(...blocks: string[][]) {
  const toHint = (code: string) => ({ text: `Add this:\n\`\`\`\n${code}\n\`\`\``, edits: [] })
  return { ...lab, text: { tasks: blocks.map((codes, i) => ({ ...text.tasks[i], hints: codes.map(toHint) })) } }
}

test("a hint that uses an earlier task's code offers the hints that declare it, until the next hint", async () => {
  const hinted = labWithCode(['#seen = []', '#unused = 0', '#accept() { this.#seen }'], ['this.#accept()', 'return'])
  const task = mount(TaskText, { global, props: { lab: hinted, index: 1, hintCount: 1 } })
  await click(task, 'Needs #accept from task 1')
  expect(textsOf(task, '.hint code')).toEqual(['#seen = []', '#accept() { this.#seen }'])
  await click(task, 'Back to hint 1')
  expect(textsOf(task, '.hint code')).toEqual(['this.#accept()'])
  for (const label of ['Needs #accept', 'hint 2']) await click(task, label)
  expect(textsOf(task, '.hint code')).toEqual(['return'])
  expect(task.text()).not.toContain('Needs')
})

test("a hint says what the student's code lacks, until they declare it", async () => {
  const task = mount(TaskText, {
    global,
    props: { lab: labWithCode(['#accept() {}'], ['this.#accept()']), index: 1, hintCount: 1, source: 'this.#accept()' },
  })
  expect(task.text()).toContain('Your code has no #accept')
  await task.setProps({ source: '#accept() {}' })
  expect(task.text()).not.toContain('Your code has no')
})

test.each([
  [{}, /^23 points/],
  [{ graded: false }, /^2 of 3/],
  [{ challengeOf: 'other', tasks: [{ id: 'bronze' }] }, /bronze/i],
])('the header of a lab with %j scores it as %s', async (changes, score) => {
  const drawer = { name: ref('api'), toggle: vi.fn() }
  const header = mount(LabHeader, {
    props: { lab: { ...lab, ...changes }, passed: ['send', 'tune', 'bronze'], drawer, drawers: ['chapter', 'api'] },
  })
  expect(header.get('.score').text()).toMatch(score)
  expect(textsOf(header, 'h1, [aria-expanded=true]')).toEqual(['Gossip', 'API'])
  await click(header, 'Chapter')
  expect(drawer.toggle).toHaveBeenCalledWith('chapter')
})

test.each([
  [false, false, true, 'Saved', ['Check']],
  [true, false, false, 'Checking send…', ['Stop', 'Check']],
  [false, true, false, 'Task 2 passes copies: 3 (limit: 4)', ['Next task']],
  [false, true, true, 'Task 2 passes copies: 3 (limit: 4)', ['See results']],
])('running: %s, passing: %s, last: %s shows "%s" and offers %j', (isRunning, passes, isLast, status, buttons) => {
  const checks = {
    isRunning: ref(isRunning),
    passes: ref(passes),
    current: ref('send'),
    measured: ref([{ name: 'copies', value: 3, limit: 4 }]),
    unstarted: ref([]),
  }
  const bar = mount(CheckBar, { props: { checks, index: 1, isLast }, slots: { default: () => 'Saved' } })
  expect(textOf(bar.get('.status'))).toBe(status)
  expect(textsOf(bar, '.quiet, .is-main span')).toEqual(buttons)
})

test("restores an earlier version that has any of the lab's files", async () => {
  const versions = [{ files: { 'saved.json': '{' } }, { files: { 'b.ts': 'one\ntwo\n' } }]
  const list = mount(VersionList, { props: { lab, versions } })
  expect(textsOf(list, 'li span')).toEqual(['saved.json', 'Undated · 2 lines'])
  await click(list, 'Restore')
  expect(list.emitted('restore')).toEqual([[versions[1]]])
})

test('the last core task and the last stretch task both lead to the results', () => {
  const tiers = ['core', 'core', 'stretch', 'stretch'] as const
  const outline = { id: 'lab', tasks: tiers.map((tier, i) => ({ id: `task-${i}`, title: '', points: 25, tier })) }
  expect(tiers.map((_, step) => stepAfter(outline, step))).toEqual([1, 4, 3, 4])
})
