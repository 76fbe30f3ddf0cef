/** Slides and practice site find labs and views by their folders. */
import { expect, test } from 'vitest'
import type * as Practice from '../../slides/practice/labs.ts'
import type * as Theme from '../../slides/theme/labs.ts'
import { globOf, load } from './support/load.ts'

const manifests = [
  { id: '06b-dht', module: '06', scenario: 'dht', files: ['dht.ts', 'table.ts'], tasks: [{ id: 'find' }] },
  { id: '00-hello', module: '06', scenario: 'hello', files: ['hello.ts'], tasks: [] },
  { id: '07-nat', module: '07', scenario: 'nat', files: ['nat.ts'], tasks: [] },
  { id: '06a-dial', module: '06', scenario: 'dial', files: ['dial.ts'], tasks: [] },
]
const folders = globOf(
  Object.fromEntries(
    manifests.flatMap((manifest) => [
      [`../../labs/${manifest.id}/manifest.json`, { ...manifest, default: manifest }],
      [`../../labs/${manifest.id}/README.md`, { default: `about ${manifest.id}` }],
    ]),
  ),
)

test('a slide finds the labs of its module without the warm-up, and the lab, file and tasks of a scenario', async () => {
  const { labsOf, labFor, fileOf, tasksOf } = await load<typeof Theme>('theme/labs.ts', {
    ...folders,
    '../modules.ts': { warmUpLab: '00-hello' },
  })
  expect(['06', '07', '08'].map(labsOf)).toEqual([['06b-dht', '06a-dial'], ['07-nat'], []])
  expect(['dht', 'nat'].map(labFor).map(fileOf)).toEqual(['labs/06b-dht/dht.ts', 'labs/07-nat/nat.ts'])
  expect(['06b-dht', '07-nat', 'none'].map(tasksOf)).toEqual([[{ id: 'find' }], [], []])
  expect(() => labFor('chord')).toThrow('no lab runs in the scenario "chord"')
  expect(() => fileOf('none')).toThrow('there is no lab "none"')
})

test('the practice site lists all labs in order, each with its own starter and README', async () => {
  const starters = Object.fromEntries(manifests.map(({ id }) => [id, { 'a.ts': id }]))
  const { labs } = await load<typeof Practice>('practice/labs.ts', {
    ...folders,
    'virtual:starters': { default: starters },
  })
  expect(labs).toMatchObject(
    ['00-hello', '06a-dial', '06b-dht', '07-nat'].map((id) => ({ id, starter: { 'a.ts': id }, readme: `about ${id}` })),
  )
})

test('a scenario has the views that its module brings, and otherwise the network', async () => {
  type View = { readonly id: string; readonly component: { __asyncLoader(): Promise<unknown> } }
  const [network, map] = [{ name: 'network' }, { name: 'map' }]
  const view = await load<{ readonly world: View }>('theme/views/view.ts', {
    '../components/DemoNetwork.vue': { default: network },
    './WorldMap.vue': { default: map },
  })
  const { viewsOf } = await load<{ viewsOf(scenario: string): View[] }>('theme/views/views.ts', {
    ...globOf({
      '../../03/views/index.ts': { views: { a: [] } },
      '../../04/views/index.ts': { views: { b: [view.world] } },
    }),
    './view.ts': view,
  })
  expect(['a', 'b', 'c'].map(viewsOf)).toMatchObject([[], [{ id: 'world' }], [{ id: 'network', component: network }]])
  expect(await view.world.component.__asyncLoader()).toBe(map)
})
