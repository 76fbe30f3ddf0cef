import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { describeCommands } from '../../../ui/labs/code/commands.ts'
import { hostApiPlugin } from '../../../apps/practice/build/host-api-plugin.ts'
import LabReadme from '../../../apps/practice/LabReadme.vue'
import { readmeActionsKey } from '../../../apps/practice/readme-actions.ts'
import { renderReadme, readBrowserText } from '../../../ui/labs/code/readme-plugin.ts'

let actions

function show(readme: string) {
  actions = { run: vi.fn(), open: vi.fn() }
  const props = { lab: 'alpha', html: renderReadme(readme, '.') }
  return mount(LabReadme, { props, global: { provide: { [readmeActionsKey]: actions } } })
}

test.each(readManifests())(
  'the README of $id never mentions a terminal on the practice site, and all of its simulations can be started',
  async ({ id }) => {
    const { intro, tasks, outro } = readBrowserText(foldersOf(id).source)
    const page = show([intro, ...tasks.map(({ text }) => text), outro].join('\n\n'))
    for (const text of [page.text(), ...tasks.flatMap(({ hints }) => hints.map((hint) => describeCommands(hint.text)))])
      expect(text.match(/.*(?:npx|\bterminal\b|command line|\W--[a-z]|labs\/\d|<!--|time you save).*/g)).toBeNull()
    const buttons = page.findAll('button')
    for (const button of buttons) await button.trigger('click')
    expect(actions.run.mock.calls).toHaveLength(buttons.length)
  },
)

test("keeps an author's sentences and commands, and drops only empty list items", () => {
  const page = show('Open a terminal.\n\n-\n- Kept\n\n```\nnpx peerlab arena a\nnpx peerlab lab check a\n```')
  expect(page.findAll('p, li, pre, a').map((each) => each.text())).toEqual([
    'Open a terminal.',
    'Kept',
    'npx peerlab arena a',
    'Check',
  ])
})

test('a simulation starts with the edited settings, and an invalid setting is reported by name', async () => {
  const page = show('`npx peerlab run gossip --seed 7`')
  for (const settings of ['seed=2 fanout=3', 'seed=2 fanuot=3']) {
    await page.get('textarea').setValue(settings)
    await page.get('button').trigger('click')
  }
  expect(actions.run.mock.calls).toMatchObject([[{ spec: { seed: 2, parameters: { fanout: 3 } } }]])
  expect(page.get('.trouble').text()).toContain('fanuot')
})

test('clicking a mention of the host API in the README opens the API reference', async () => {
  const page = show('See the [API](#tab-api).')
  await page.get('a').trigger('click')
  expect(actions.open.mock.calls).toEqual([['api']])
})

test('the API reference has the signature and documentation of each member', () => {
  const plugin = hostApiPlugin()
  expect(plugin.load(plugin.resolveId('virtual:host-api')!)).toContain(
    '<dt><code>host.cancelTimer(name: string): void</code></dt><dd>Cancels the pending timer',
  )
})

test('a link to a tab is left to the browser when Ctrl is held', async () => {
  const page = show('See the [API](#tab-api).')
  await page.get('a[href="#alpha/api"]').trigger('click', { ctrlKey: true })
  expect(actions.open).not.toHaveBeenCalled()
})
