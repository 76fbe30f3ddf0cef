/** Tests the scenario and system listings, and the discovery of module scenarios. */
import { scenarios } from '@peerlab/engine'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type * as OfModules from '../../../../cli/grading/lab/module-scenario.ts'
import { writeFiles } from '../../support/class.ts'
import { beginWithLabs, inWorkspace, workspace } from '../../support/workspace.ts'
import { expectCommands } from '../../support/commands.ts'
import { call } from '../../support/peerlab.ts'

const { moduleScenario, moduleScenarios } = await inWorkspace<typeof OfModules>('grading/lab/module-scenario.ts')

beginWithLabs()

test('finds module scenarios among the top-level TypeScript files in scenarios/ and rejects paths as IDs', () => {
  expect(moduleScenarios()).toEqual([])
  expect(moduleScenario('ring-2')).toBeUndefined()
  writeFiles(workspace, { 'scenarios/ring-2.ts': '', 'scenarios/notes.md': '', 'scenarios/parts/a.ts': '' })
  expect(moduleScenarios()).toEqual(['ring-2'])
  expect(['ring-2', 'parts/a', 'notes'].map(moduleScenario)).toEqual([
    join(workspace, 'scenarios', 'ring-2.ts'),
    undefined,
    undefined,
  ])
})

test('lists every scenario with its summary, and ends with example commands', async () => {
  const [list, end] = (await call(['scenarios'])).stdout.split('\n\n')
  expect(list).toBe(scenarios.map(({ id, title, summary }) => `${id}: ${title}\n  ${summary}`).join('\n'))
  expect(end).toMatch(/scenarios (\S+)\n.* run \1 --seed 7\n$/)
})

test("--json lists every scenario with the documented keys, using null for those that don't apply", async () => {
  const entries = JSON.parse((await call(['scenarios', '--json'])).stdout)
  const expected = scenarios.map(({ id, title, parameters, measures }) => ({
    id,
    title,
    parameters: Object.entries(parameters).map(([name, parameter]) => {
      const { type, unit = null, min = null, max = null, options = null, label, description = null } = parameter
      return { name, type, unit, min, max, options, default: parameter.default, label, description }
    }),
    measures: measures.map(({ name, unit, label }) => ({ name, unit, label })),
  }))
  expect(entries).toEqual(expected)
})

test('describes one scenario in full', async () => {
  writeFiles(workspace, {
    'relay.ts': `import { defineScenario, findScenario } from '@peerlab/engine'
export default defineScenario({
  ...findScenario('hello'),
  id: 'relay',
  title: 'Relay',
  summary: 'Each node forwards a message.',
  parameters: {
    size: { type: 'integer', min: 2, max: 1000000, default: 60, label: 'size', unit: 'nodes' },
    style: { type: 'choice', options: ['push', 'pull'], default: 'push', label: 'style', description: 'Who asks.' },
    latency: { type: 'number', min: 0, max: 1, default: 0.5, label: 'mean latency' },
    retries: { type: 'boolean', default: false, label: 'retry' },
  },
})`,
  })
  await expectCommands(import.meta.dirname, 'scenarios.txt', workspace)
})
