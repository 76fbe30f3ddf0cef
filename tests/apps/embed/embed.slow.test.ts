/** Tests embedded demos: the iframe code, the element's attributes, and the simulator bundle that both load. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createContext, runInContext } from 'node:vm'
import { findScenario, readLink, Run, scenarios, type RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { scenario as ownScenario } from '../../../cli/setup/init/new-module/scenarios/new-module.ts'
import { bundleScenario } from '../../../compiler/scenarios/bundle-scenario.ts'
import { bundleSimulator } from '../../../compiler/scenarios/bundle-simulator.ts'
import { readAttributes, scenarioOf } from '../../../apps/embed/attributes.ts'
import { readRun } from '../../../apps/embed/read-run.ts'
import { withoutFunctions, type SimulatorReadyMessage } from '../../../apps/embed/simulator-messages.ts'
import { embedCode } from '../../../ui/player/run-link.ts'
import type { PlayerResponse, PlayerRequest } from '../../../ui/player/messages.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const spec: RunSpec = { scenario: 'gossip', seed: 7, parameters: { size: 12 }, actions: [] }

test('the iframe code links to the run and escapes the scenario’s title', () => {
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
])('an embedded demo parses the same run spec from the attributes %j', (written) => {
  const attributes = readAttributes({ getAttribute: (name: string) => written[name] ?? null })
  expect(scenarioOf(attributes)).toBe('gossip')
  expect(readRun(attributes).spec).toEqual(spec)
})

test('an embedded demo without a seed attribute uses seed 1', () => {
  expect(readRun({ scenario: 'gossip' }).spec.seed).toBe(1)
  expect(readRun({ run: 'peerlab:gossip' }).spec.seed).toBe(1)
})

test.each([
  [{}, 'needs a scenario'],
  [{ scenario: 'gosip' }, 'there is no scenario "gosip"'],
  [{ scenario: 'gossip', seed: '-1' }, 'Invalid seed "-1". Use a non-negative integer.'],
  [{ scenario: 'gossip', set: '“size=12;' }, 'Replace its curly quotes'],
  [{ scenario: 'gossip', set: 'fanuot=3' }, 'fanuot'],
  [{ scenario: 'gossip', set: 'size=many' }, 'size'],
  [{ scenario: 'gossip', set: '[object Object]' }, 'must be a string'],
])('an embedded demo explains why the attributes %j are invalid', (attributes, expectedMessage) => {
  expect(() => readRun(attributes)).toThrow(expectedMessage)
})

test('a single-scenario bundle is under 200 kB, reproduces the engine’s fingerprint, and rejects other scenarios', async () => {
  const code = await bundleSimulator([findScenario('gossip')])
  expect(code.length).toBeLessThan(200_000)
  expect(code).not.toMatch(/\bimport\b/) // Otherwise, Slidev's dev server would treat the script as a module.
  const { messages, scope } = start(code)
  expect(messages[0]).toMatchObject({ kind: 'scenarios', scenarios: [{ id: 'gossip' }] })
  scope.onmessage!({ data: { kind: 'run', id: 1, spec } })
  await expect.poll(() => messages.find(({ kind }) => kind === 'recording')).toBeDefined()
  const run = new Run(spec)
  run.finish()
  expect(messages.at(-1)).toMatchObject({ recording: { fingerprint: run.session.simulation.fingerprint } })
  scope.onmessage!({ data: { kind: 'run', id: 2, spec: { ...spec, scenario: scenarios.at(-1)!.id } } })
  await expect
    .poll(() => messages.at(-1))
    .toMatchObject({ kind: 'refused', message: expect.stringContaining('gossip') as string })
})

test('the simulator announces a scenario without its functions, whatever their names and depth', () => {
  const scenario = { id: 'ring', describe: () => '', measures: [{ name: 'hops', format: () => '' }], limit: Infinity }
  expect(structuredClone(withoutFunctions(scenario))).toEqual({
    id: 'ring',
    measures: [{ name: 'hops' }],
    limit: Infinity,
  })
})

test('the simulator that the site publishes has every built-in scenario', async () => {
  expect(start(await bundleSimulator()).messages[0]).toMatchObject({ scenarios: scenarios.map(({ id }) => ({ id })) })
})

test('bundling fails for a scenario that no source file defines', async () => {
  const unknown = { ...findScenario('gossip'), id: 'unknown' }
  await expect(bundleSimulator([unknown])).rejects.toThrow('defines the scenario "unknown"')
})

test('bundles and runs a custom scenario, even if it imports a registry.ts of its own', async () => {
  const dir = createTempDir()
  const file = fileURLToPath(import.meta.resolve('../../../cli/setup/init/new-module/scenarios/new-module.ts'))
  writeFileSync(join(dir, 'registry.ts'), `export { scenario } from ${JSON.stringify(file)}`)
  writeFileSync(join(dir, 'own.ts'), `export { scenario } from './registry.ts'`)
  const { messages, scope } = start(await bundleSimulator([ownScenario], () => join(dir, 'own.ts')))
  expect(messages[0]).toMatchObject({ kind: 'scenarios', scenarios: [{ id: 'new-module' }] })
  scope.onmessage!({ data: { kind: 'run', id: 1, spec: { ...spec, scenario: 'new-module', parameters: {} } } })
  await expect.poll(() => messages.find(({ kind }) => kind === 'recording')).toBeDefined()
})

test('a custom scenario’s bundle inlines the engine for browsers, and imports it externally for Node', async () => {
  const file = fileURLToPath(import.meta.resolve('../../../cli/setup/init/new-module/scenarios/new-module.ts'))
  const importsFor = async (target: Parameters<typeof bundleScenario>[1]): Promise<readonly string[]> => {
    const { code, files } = await bundleScenario(file, target)
    expect(files).toContain(file)
    return Array.from(
      code.matchAll(/^(?:import|\} from) .*"([^"]+)";$|^\} from "([^"]+)";$/gm),
      (found) => found[1] ?? found[2]!,
    )
  }
  expect(await importsFor('browser')).toEqual([])
  const externalImports = await importsFor((specifier) => `http://elsewhere.example/${specifier}`)
  expect(new Set(externalImports.map((path) => path.startsWith('http://elsewhere.example/@peerlab/engine')))).toEqual(
    new Set([true]),
  )
})

/** Runs the simulator's script in a fake worker scope. */
function start(code: string) {
  const messages: (PlayerResponse | SimulatorReadyMessage)[] = []
  const scope: { onmessage?: (event: { readonly data: PlayerRequest }) => void } = {}
  const postMessage = (message: PlayerResponse | SimulatorReadyMessage): void => void messages.push(message)
  runInContext(code, createContext(Object.assign(scope, { postMessage, TextEncoder, TextDecoder })))
  return { messages, scope }
}
