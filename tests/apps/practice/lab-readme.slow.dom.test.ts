import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { describeCommands } from '../../../ui/labs/code/commands.ts'
import { hostApiPlugin } from '../../../apps/practice/build/host-api-plugin.ts'
import LabReadme from '../../../apps/practice/LabReadme.vue'
import { readmeActionsKey } from '../../../apps/practice/readme-actions.ts'
import { renderReadme } from '../../../ui/labs/code/readme-plugin.ts'

let actions

function show(readme: string) {
  actions = { run: vi.fn(), open: vi.fn() }
  const props = { lab: 'alpha', html: renderReadme(readme, '.') }
  return mount(LabReadme, { props, global: { provide: { [readmeActionsKey]: actions } } })
}

test.each(readManifests())(
  'the README of $id never mentions a terminal on the practice site, and all of its simulations can be started',
  async ({ id, tasks }) => {
    const page = show(readFileSync(join(foldersOf(id).source, 'README.md'), 'utf8'))
    for (const text of [page.text(), ...tasks.flatMap(({ hints }) => hints.map(describeCommands))])
      expect(text).not.toMatch(/npx|\bterminal\b|command line|\W--[a-z]|labs\/\d|`replay` line|time you save/)
    const buttons = page.findAll('button')
    for (const button of buttons) await button.trigger('click')
    expect(actions.run.mock.calls).toHaveLength(buttons.length)
  },
)

test('drops the sentences, list items, and sections that need a terminal', () => {
  const page = show(
    'Keep. Try `npx peerlab doctor`. This too.\n\n- Open a terminal.\n\n## Arena\n```\nnpx peerlab arena a\n```\nGone.',
  )
  expect(page.get('div').text()).toBe('Keep. This too.')
  expect(page.find('li').exists()).toBe(false)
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
  const page = show('See `labs/00-hello/README.md` for the `this.#host` API.')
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
  const page = show('See `labs/00-hello/README.md` for the `this.#host` API.')
  await page.get('a[href="#alpha/api"]').trigger('click', { ctrlKey: true })
  expect(actions.open).not.toHaveBeenCalled()
})
