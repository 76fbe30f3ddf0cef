import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { strings } from '../../../apps/practice/strings.ts'
import { mockModules } from '../../ui/support/mock-modules.ts'
import { attributesOf, chooseFile, click, pass, resizeWindow, settle, textOf } from '../../ui/support/page.ts'
import {
  editorText,
  finishCheck,
  InlineCompiler,
  labs,
  mockPracticeSite,
  proceed,
  typeCode,
} from '../../ui/support/practice.ts'

async function open(linked = 'send') {
  const graders = mockPracticeSite()
  // These labs aren't incidents, and every test would import the whole dashboard again.
  mockModules({ '/ui/dashboard/IncidentBoard.vue': { default: { render: () => null } } })
  const { default: LabPage } = await import('../../../apps/practice/LabPage.vue')
  return { graders, page: mount(LabPage, { props: { lab: labs[0], linked } }) }
}

test('a student fails a task, reads its hints, fixes it, and moves on', async () => {
  const { page, graders } = await open()
  const screens = []
  async function note(step: string, action?: Promise<unknown>): Promise<void> {
    await action
    await pass(300)
    const parts = ['header', '.task-pane', '.hint-area', '.check-bar', '.task-column > :last-child']
    screens.push([`# ${step}`, ...parts.map((part) => textOf(page.get(part))).filter(Boolean)])
  }
  await note('Opens the first task')
  await proceed(page)
  await note('It fails', finishCheck(graders[0], { send: 'failed' }))
  await click(page, 'Show hint 1 of 2')
  await note('Reads both hints', click(page, 'Show hint 2 of 2'))
  await click(page, strings.steps.previousHint)
  await note('Goes back to the first, and edits the code', typeCode(page, '// almost'))
  await typeCode(page, '// fixed')
  await proceed(page)
  await note('It passes', finishCheck(graders[1], { send: 'passed' }))
  await note('Moves on', proceed(page))
  await proceed(page)
  await expect(`${screens.flat().join('\n')}\n`).toMatchFileSnapshot('snapshots/lab-page.txt')

  expect(graders.map(({ order }) => [order.tasks.join(), order.code.source])).toEqual([
    ['send', '// alpha starter\n// alpha helper'],
    ['send', '// fixed\n// alpha helper'],
    ['send,receive', '// fixed\n// alpha helper'],
  ])
  const { workStore } = await import('../../../ui/labs/code/work-store.ts')
  expect(workStore.read('alpha')).toMatchObject({ passed: ['send'], hints: { send: 2 } })
})

test('each failure collapses the task, until the student reopens it or moves to another task', async () => {
  const { page, graders } = await open('receive')
  const isCollapsed = (): boolean => page.get('.task-text').classes('is-collapsed')
  await proceed(page)
  await finishCheck(graders[0], { send: 'failed', receive: 'failed' })
  expect(isCollapsed()).toBe(true)
  await click(page, strings.steps.expand)
  await typeCode(page, '// edited')
  expect(isCollapsed()).toBe(false)
  await proceed(page)
  await finishCheck(graders[1], { send: 'failed', receive: 'failed' })
  expect(isCollapsed()).toBe(true)
  await page.setProps({ linked: 'send' })
  expect(isCollapsed()).toBe(false)
})

test('the caption reports a compile error only after a second without typing', async () => {
  const { page } = await open()
  const hasProblem = []
  for (const [code, pauseMs] of [
    ['if (', 900],
    ['if (a', 900],
    ['if (a)', 1000],
  ]) {
    await typeCode(page, code)
    await pass(pauseMs)
    hasProblem.push(page.get('.picture-pane').classes('is-dimmed'))
  }
  expect(hasProblem).toEqual([false, false, true])
})

test('names an earlier task that an edit broke, and removes its points', async () => {
  const { page, graders } = await open('receive')
  await proceed(page)
  await finishCheck(graders[0], { send: 'passed', receive: 'failed' })
  expect(page.get('.score').text()).toBe('3 points')
  await proceed(page)
  await finishCheck(graders[1], { send: 'failed', receive: 'failed' })
  expect(page.get('.score').text()).toBe('0 points')
  expect(page.get('[role=status]').text()).toBe('Task 1 (send) fails. Node 0 should send, but it did nothing.')
})

test('Results checks the tasks that have no result on this code, and goes on after one that hangs', async () => {
  const { page, graders } = await open()
  await proceed(page)
  await finishCheck(graders[0], { send: 'passed' })
  await typeCode(page, '// edited')
  expect(attributesOf(page, '.lab-stepper a[title]', 'aria-label')).toEqual([
    'send, passed earlier',
    'receive, not checked',
  ])
  await page.setProps({ linked: 'results' })
  await settle()
  const judged = () => graders.filter(({ order }) => order.kind === 'judge')
  await judged()[1].say({ kind: 'begin', task: 'send' })
  await pass(8000)
  await finishCheck(judged()[2], { receive: 'passed' })
  expect(judged().map(({ order }) => order.tasks.join())).toEqual(['send', 'send,receive', 'receive'])
  expect(textOf(page.get('.summary'))).toBe('1 of 2 tasks pass 7 of 10 points')
})

test.each([
  ['unloadable', '0 points', 'code/compile'],
  ['broken', 'No score yet not checked', 'code/checker'],
])('if the worker answers "%s", Results shows "%s" and the board gets %s', async (kind, score, rule) => {
  const { page, graders } = await open('results')
  await settle()
  await graders.find(({ order }) => order.kind === 'judge').say({ kind, message: 'An error' })
  await settle()
  expect(page.get('.score').text()).toBe(score)
  expect(page.getComponent({ name: 'CheckBar' }).props('checks').outcome.value.failure.rule).toBe(rule)
})

test("a compiler that can't start establishes no score, and isn't reported as the student's error", async () => {
  vi.spyOn(InlineCompiler.prototype, 'postMessage').mockImplementation(function () {
    queueMicrotask(() => this.onerror({}))
  })
  localStorage.setItem('peerlab.practice.alpha', JSON.stringify({ files: { 'alpha.ts': '// mine' } }))
  const { page } = await open('results')
  await settle()
  expect(page.get('.score').text()).toBe('No score yet not checked')
  expect(page.getComponent({ name: 'CheckBar' }).props('checks').outcome.value.failure.rule).toBe('code/checker')
})

test('clears a failure once newer code passes the task elsewhere', async () => {
  const { page, graders } = await open()
  await proceed(page)
  await finishCheck(graders[0], { send: 'failed' })
  await typeCode(page, '// fixed')
  await pass(1000)
  expect(page.find('.failure-pane').exists()).toBe(true)
  const { workStore } = await import('../../../ui/labs/code/work-store.ts')
  workStore.write('alpha', { ...workStore.read('alpha'), passed: ['send'] })
  await settle()
  expect(page.find('.failure-pane').exists()).toBe(false)
})

test("marks the current task's failure in the editor, even if the student skipped an earlier task", async () => {
  const { page, graders } = await open('receive')
  await proceed(page)
  await finishCheck(graders[0], { send: 'failed', receive: 'failed' })
  expect(page.get('.cm-event-error').attributes('data-note')).toBe('Forgot to receive')
})

test("offers the next step, and names a skipped task that isn't started", async () => {
  const { page, graders } = await open('receive')
  await proceed(page)
  await graders[0].say({ kind: 'verdict', verdict: { task: 'send', status: 'failed', finding: { isUnstarted: true } } })
  await finishCheck(graders[0], { receive: 'passed' })
  expect(textOf(page.get('.check-bar'))).toMatch(/send isn’t started.*results/is)
})

test.each(['Enter', 's'])('Ctrl+%s runs the checks', async (key) => {
  const { graders } = await open()
  dispatchEvent(new KeyboardEvent('keydown', { key, ctrlKey: true }))
  await settle()
  expect(graders).toHaveLength(1)
})

test('reports a syntax error instead of grading, and stops the previous check', async () => {
  const { page, graders } = await open()
  await proceed(page)
  await typeCode(page, 'const = 1')
  await proceed(page)
  expect(page.get('[role=status]').text()).toBe('Check failed. Line 1 of alpha.ts doesn’t compile: Unexpected token')
  expect(graders).toMatchObject([{ isTerminated: true }])
})

test('keeps the edits to each file when switching between files', async () => {
  const { page } = await open()
  await typeCode(page, '// main')
  await click(page, 'alpha-helper.ts')
  expect(await editorText(page)).toBe('// alpha helper')
  await typeCode(page, '// helper')
  await click(page, 'alpha.ts')
  expect(await editorText(page)).toBe('// main')
})

test.each([strings.files.undo, strings.versions.restore])(
  'clicking "%s" restores the student\'s code after a reset to the starter',
  async (label) => {
    const { page } = await open()
    await typeCode(page, '// mine')
    await click(page, strings.files.history)
    await click(page, strings.files.starter)
    await click(page, strings.files.history)
    expect(await editorText(page)).toBe('// alpha starter')
    await click(page, label)
    expect(await editorText(page)).toBe('// mine')
  },
)

test('deletes an earlier version only after confirmation', async () => {
  const { page } = await open()
  await typeCode(page, '// mine')
  await click(page, strings.files.history)
  await click(page, strings.files.starter)
  await click(page, strings.files.history)
  vi.stubGlobal('confirm', vi.fn().mockReturnValueOnce(false).mockReturnValueOnce(true))
  await click(page, strings.versions.delete)
  expect(page.text()).toContain(strings.versions.title(1))
  await click(page, strings.versions.delete)
  expect(page.text()).not.toContain(strings.versions.title(1))
})

test('shows an error for a damaged archive, and checks every task once a file loads', async () => {
  const { page, graders } = await open()
  await chooseFile(page, 'work.zip', 'not an archive')
  expect(page.get('[role=alert]').text()).toBe("Couldn’t load everything: couldn't open work.zip: invalid zip data.")
  await chooseFile(page, 'alpha.ts', '// loaded')
  expect(await editorText(page)).toBe('// loaded')
  expect(page.text()).not.toContain('work.zip')
  await finishCheck(graders[0], { send: 'failed', receive: 'passed' })
  expect(page.get('.score').text()).toBe('7 points')
})

test('a small screen shows the task or the code, and a wide one shows both', async () => {
  const { page } = await open()
  const isHidden = (selector: string): boolean => page.get(selector).element.style.display === 'none'
  resizeWindow(400)
  await settle()
  expect(isHidden('.editor-panel')).toBe(true)
  await click(page, strings.tabs.code)
  expect(isHidden('.task-pane')).toBe(true)
  resizeWindow(1280)
  await settle()
  expect(isHidden('.task-pane')).toBe(false)
  expect(isHidden('.editor-panel')).toBe(false)
})

test.each([
  ['passed', true],
  ['failed', false],
])('offers the next lab only after a pass (%s)', async (status, isOffered) => {
  const { page, graders } = await open()
  await proceed(page)
  await finishCheck(graders[0], { send: status, receive: 'passed' })
  await page.setProps({ linked: 'results' })
  expect(page.find('a[href="#beta"]').exists()).toBe(isOffered)
})

test.each(['[', '\\'])('the editor lets Ctrl+Alt type %s', async (key) => {
  const { page } = await open()
  await typeCode(page, 'class A {\nb = 1\n}')
  const event = new KeyboardEvent('keydown', { key, ctrlKey: true, altKey: true, bubbles: true, cancelable: true })
  page.get('.cm-content').element.dispatchEvent(event)
  expect(event.defaultPrevented).toBe(false)
})
