/** What shows demos on other people's pages: the code of a frame, an element's attributes, and the simulator that both load. */
import { fileURLToPath } from 'node:url'
import { createContext, runInContext } from 'node:vm'
import { findScenario, readLink, Run, scenarios, type RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { scenario as ownScenario } from '../../cli/setup/init/new-module/scenarios/new-module.ts'
import { bundleScenario } from '../../course/scenarios/bundle-scenario.ts'
import { bundleSimulator } from '../../course/simulator/bundle-simulator.ts'
import { readAttributes, scenarioOf } from '../../slides/embed/attributes.ts'
import { readRun } from '../../slides/embed/read-run.ts'
import type { SimulatorNews } from '../../slides/embed/simulator-news.ts'
import { embedCode } from '../../slides/theme/player/link-of.ts'
import type { Answer, Request } from '../../slides/theme/player/messages.ts'

const spec: RunSpec = { scenario: 'gossip', seed: 7, parameters: { size: 12 }, actions: [] }

test('the code of a frame leads to the run, and a title in quotes stays a title', () => {
  const scenario = { ...findScenario('gossip'), title: '"Who" & <whom>' }
  const shown = { playhead: { value: 120 }, recording: { value: undefined }, isCurrent: { value: false } }
  const code = embedCode(
    { ...shown, spec: { value: spec }, scenario: { value: scenario } },
    'https://example.org/embed',
  )
  const [, run, title] = /^<iframe src="https:\/\/example\.org\/embed\/gossip\/\?([^"]+)" title="([^"]+)" /.exec(code)!
  expect(readLink(`peerlab:gossip?${run}`)).toEqual({ spec, playhead: 120 })
  expect(code).toContain(' allow="clipboard-write" ')
  expect(title).toBe('&#34;Who&#34; &#38; &#60;whom&#62;')
})

test.each<Record<string, string>>([
  { scenario: ' gossip\n', seed: ' 7 ', set: 'size = 12; ', run: '' },
  { scenario: '“gossip”', seed: '”7″', set: '‘size=12&amp;’' },
  { run: '“peerlab:gossip?seed=7&amp;size=12”' },
  { run: 'https://example.org/embed/course/#/playground/gossip?seed=7;size=12' },
  { run: 'https://example.org/embed/gossip/?seed=7;size=12' },
])('an element reads the same run from the attributes %j', (written) => {
  const attributes = readAttributes({ getAttribute: (name: string) => written[name] ?? null })
  expect(scenarioOf(attributes)).toBe('gossip')
  expect(readRun(attributes).spec).toEqual(spec)
})

test('the seed defaults to 1', () => {
  expect(readRun({ scenario: 'gossip' }).spec.seed).toBe(1)
  expect(readRun({ run: 'peerlab:gossip' }).spec.seed).toBe(1)
})

test.each([
  [{}, 'has no scenario'],
  [{ scenario: 'gosip' }, 'there is no scenario "gosip"'],
  [{ scenario: 'gossip', seed: '-1' }, 'seed is "-1"; it must be a whole number from 0'],
  [{ scenario: 'gossip', set: '“size=12;' }, 'Replace its curly quotes'],
  [{ scenario: 'gossip', set: 'fanuot=3' }, 'fanuot'],
  [{ scenario: 'gossip', set: 'size=many' }, 'size'],
  [{ scenario: 'gossip', set: '[object Object]' }, 'write it as text'],
])('an element with the attributes %j says what is wrong', (attributes, problem) => {
  expect(() => readRun(attributes)).toThrow(problem)
})

test('a simulator with some scenarios has no other, is small, and makes the same runs', async () => {
  const code = await bundleSimulator([findScenario('gossip')])
  expect(code.length).toBeLessThan(200_000)
  expect(code).not.toMatch(/\bimport\b/) // Slidev's server would make a module of it
  const { told, scope } = start(code)
  expect(told[0]).toMatchObject({ kind: 'scenarios', scenarios: [{ id: 'gossip' }] })
  scope.onmessage!({ data: { kind: 'run', id: 1, spec } })
  await expect.poll(() => told.find(({ kind }) => kind === 'recording')).toBeDefined()
  const run = new Run(spec)
  run.finish()
  expect(told.at(-1)).toMatchObject({ recording: { fingerprint: run.session.simulation.fingerprint } })
  scope.onmessage!({ data: { kind: 'run', id: 2, spec: { ...spec, scenario: scenarios.at(-1)!.id } } })
  await expect
    .poll(() => told.at(-1))
    .toMatchObject({ kind: 'refused', message: expect.stringContaining('gossip') as string })
})

test('a simulator cannot have a scenario that no file begins', async () => {
  const unknown = { ...findScenario('gossip'), id: 'unknown' }
  await expect(bundleSimulator([unknown])).rejects.toThrow('begins the scenario "unknown"')
})

test("a simulator has a scenario from somebody's own file", async () => {
  const file = fileURLToPath(import.meta.resolve('../../cli/setup/init/new-module/scenarios/new-module.ts'))
  const { told, scope } = start(await bundleSimulator([ownScenario], () => file))
  expect(told[0]).toMatchObject({ kind: 'scenarios', scenarios: [{ id: 'new-module' }] })
  scope.onmessage!({ data: { kind: 'run', id: 1, spec: { ...spec, scenario: 'new-module', parameters: {} } } })
  await expect.poll(() => told.find(({ kind }) => kind === 'recording')).toBeDefined()
})

test("somebody's own scenario has the engine in it for a page, and shares it with a process", async () => {
  const file = fileURLToPath(import.meta.resolve('../../cli/setup/init/new-module/scenarios/new-module.ts'))
  const importsFor = async (place: Parameters<typeof bundleScenario>[1]): Promise<readonly string[]> => {
    const { code, files } = await bundleScenario(file, place)
    expect(files).toContain(file)
    return Array.from(
      code.matchAll(/^(?:import|\} from) .*"([^"]+)";$|^\} from "([^"]+)";$/gm),
      (found) => found[1] ?? found[2]!,
    )
  }
  expect(await importsFor('browser')).toEqual([])
  const own = await importsFor((specifier) => `http://elsewhere.example/${specifier}`)
  expect(new Set(own.map((path) => path.startsWith('http://elsewhere.example/@peerlab/engine')))).toEqual(
    new Set([true]),
  )
})

/** Runs the simulator's script as a worker does. */
function start(code: string) {
  const told: (Answer | SimulatorNews)[] = []
  const scope: { onmessage?: (event: { readonly data: Request }) => void } = {}
  const postMessage = (news: Answer | SimulatorNews): void => void told.push(news)
  runInContext(code, createContext(Object.assign(scope, { postMessage, TextEncoder, TextDecoder })))
  return { told, scope }
}
