import { scenarios } from '@peerlab/engine'
import { describe, expect, it } from 'vitest'
import { systems } from '../../../course/field-guide/index.ts'
import { call } from '../support/peerlab.ts'

interface Entry {
  readonly id: string
  readonly parameters: readonly { readonly [key: string]: unknown }[]
  readonly measures: readonly object[]
}

describe('peerlab scenarios', () => {
  it("--json lists every scenario with exactly the documented keys, using null for keys that don't apply", async () => {
    const { code, stdout, stderr } = await call(['scenarios', '--json'])
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    const entries = JSON.parse(stdout) as Entry[]
    expect(entries.map(({ id }) => id)).toEqual(scenarios.map(({ id }) => id))
    for (const entry of entries) {
      expect(Object.keys(entry)).toEqual(['id', 'title', 'parameters', 'measures'])
      for (const parameter of entry.parameters) {
        expect(Object.keys(parameter)).toEqual([
          'name',
          'type',
          'unit',
          'min',
          'max',
          'options',
          'default',
          'label',
          'description',
        ])
      }
      for (const measure of entry.measures) expect(Object.keys(measure)).toEqual(['name', 'unit', 'label'])
    }
    const gossip = entries.find(({ id }) => id === 'gossip')!
    expect(gossip.parameters).toContainEqual({
      name: 'fanout',
      type: 'integer',
      unit: 'nodes',
      min: 1,
      max: 64,
      options: null,
      default: 3,
      label: 'fanout',
      description: expect.stringContaining('How many neighbors'),
    })
    const named = (wanted: string) => gossip.parameters.find(({ name }) => name === wanted)
    expect(named('style')).toMatchObject({ type: 'choice', unit: null, min: null, max: null })
    expect(named('loss')).toMatchObject({ type: 'number', unit: null, min: 0, max: 1, options: null })
  })

  it('lists every scenario with its summary', async () => {
    const { code, stdout } = await call(['scenarios'])
    expect(code).toBe(0)
    for (const { id, summary } of scenarios) {
      expect(stdout).toContain(`${id}:`)
      expect(stdout).toContain(summary)
    }
  })

  it.each([{ flags: [] }, { flags: ['--plain'] }])(
    "lists all of a scenario's parameters and metrics with flags $flags",
    async ({ flags }) => {
      const { code, stdout } = await call(['scenarios', 'gossip', ...flags])
      const { parameters, measures } = scenarios.find(({ id }) => id === 'gossip')!
      expect(code).toBe(0)
      for (const name of [...Object.keys(parameters), ...measures.map((measure) => measure.name)]) {
        expect(stdout).toMatch(new RegExp(`^ *${name}\\b`, 'm'))
      }
    },
  )
})

describe('peerlab systems', () => {
  it("lists every system, and prints one system's full field guide entry with a replay link", async () => {
    const all = await call(['systems'])
    const json = await call(['systems', '--json'])
    const entries = JSON.parse(json.stdout) as readonly { readonly id: string; readonly link: string }[]
    expect(entries.map(({ id }) => id)).toEqual(systems.map(({ id }) => id))
    for (const { id, name, years } of systems) expect(all.stdout).toContain(`${id}: ${name}, ${years}\n`)
    const [{ finds, moves, center, taught, status, sources, shows } = systems[0]!] = systems.filter(
      ({ id }) => id === 'tor',
    )
    const { stdout } = await call(['systems', 'Tor'])
    for (const text of [finds, moves, center, taught, status.text, shows, ...sources.map(({ url }) => url)])
      expect(stdout).toContain(text)
    expect(stdout).toContain(`npx peerlab run "${entries.find(({ id }) => id === 'tor')!.link}"`)
    const wrong = await call(['systems', 'torr'])
    expect(wrong).toMatchObject({ code: 2, stderr: expect.stringContaining('Did you mean "tor"?') })
  })
})
