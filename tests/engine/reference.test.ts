/** The examples in engine/reference.md are also files in `examples/`, so that we can type-check and run them. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { checkParameters } from '@peerlab/engine'
import { gather, LocalSubject, reported } from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import * as topologies from '../../engine/core/topologies.ts'
import { namesIn } from '../../shared/list-files.ts'
import { spam } from './examples/heartbeat-attack.ts'
import { suspectsNoHonestPeer } from './examples/heartbeat-check.ts'
import { crashOfNode3 } from './examples/heartbeat-run.ts'
import { heartbeat } from './examples/heartbeat-scenario.ts'
import { Heartbeat } from './examples/heartbeat.ts'

const examples = path.join(import.meta.dirname, 'examples')
const reference = readFileSync(path.join(import.meta.dirname, '..', '..', 'engine', 'reference.md'), 'utf8')

describe('engine reference', () => {
  test("the reference's TypeScript blocks match the example files exactly", () => {
    const shown = [...reference.matchAll(/```ts\n([^]*?)```/g)].map(([, code]) => code!)
    const files = namesIn(examples).map((name) => readFileSync(path.join(examples, name), 'utf8'))
    expect(new Set(shown)).toEqual(new Set(files))
  })

  test("the reference's sample output matches the result of crashOfNode3(7)", () => {
    const { noticed, fingerprint } = crashOfNode3(7)
    const documented = /```text\n([^]*?)```/.exec(reference)?.[1]?.trim().split('\n')
    expect([...noticed, fingerprint]).toEqual(documented)
  })

  test('the table of topologies lists them all', () => {
    expect(Object.keys(topologies).filter((name) => !reference.includes(`| \`${name}(size`))).toEqual([])
  })
})

describe("the reference's malicious peer", () => {
  const runWith = (Student: typeof Heartbeat) =>
    gather({ scenario: spam, seed: 7 }, new LocalSubject({ Student }), 'Student')

  test('sends junk to its four neighbors at the scheduled time', () => {
    expect(reported(runWith(Heartbeat), 'malformed').map(({ time }) => Math.floor(time / 1000))).toEqual([2, 2, 2, 2])
  })

  test('the check accepts code that suspects only the malicious peer', () => {
    expect(suspectsNoHonestPeer.check(runWith(Heartbeat))).toBeUndefined()
  })

  test('the check rejects code that ignores heartbeats', () => {
    class Deaf extends Heartbeat {
      override onMessage(): void {}
    }
    expect(suspectsNoHonestPeer.check(runWith(Deaf))?.rule).toBe('never-report/silent')
  })
})

describe("the reference's heartbeat protocol", () => {
  test("only a crashed node's two neighbors report it as silent", () => {
    for (let seed = 0; seed < 20; seed++) {
      const nodes = crashOfNode3(seed).noticed.map((line) => line.split(' ').slice(2).join(' '))
      expect(new Set(nodes)).toEqual(new Set(['2 silent {"peer":3}', '4 silent {"peer":3}']))
    }
  })

  test('produces identical results for the same seed and a different fingerprint for a different seed', () => {
    expect(crashOfNode3(7)).toEqual(crashOfNode3(7))
    expect(crashOfNode3(8).fingerprint).not.toBe(crashOfNode3(7).fingerprint)
  })
})

describe("the reference's heartbeat scenario", () => {
  const createWorld = (given: { readonly [name: string]: unknown }): ReturnType<typeof heartbeat.create> => {
    const parameters = checkParameters(heartbeat.id, heartbeat.parameters, given)
    return heartbeat.create({ parameters, seed: 7, observers: [], foldPayloads: false })
  }

  test('the scenario counts no suspicions while all nodes are up, and about two per second after one node crashes', () => {
    const world = createWorld({})
    world.simulation.runUntil(20_000)
    expect(world.measures()['suspicions']).toBe(0)
    world.perform('crash', { node: 3 })
    world.simulation.runUntil(30_000)
    expect(world.state(3)).toBe('down')
    expect(world.state(4)).toBe('up')
    const suspicions = world.measures()['suspicions']!
    expect(suspicions).toBeGreaterThan(2 * 5)
    expect(suspicions).toBeLessThan(2 * 9)
    expect(world.curves(1000).measured.points.length).toBe(suspicions)
  })

  test('raises false alarms under packet loss, but not for a quick restart', () => {
    const lossy = createWorld({ loss: 0.3 })
    lossy.simulation.runUntil(60_000)
    expect(lossy.measures()['suspicions']).toBeGreaterThan(0)
    const world = createWorld({})
    world.simulation.runUntil(5000)
    world.perform('crash', { node: 3 })
    world.simulation.runUntil(6000)
    world.perform('restart', { node: 3 })
    world.simulation.runUntil(60_000)
    expect(world.measures()['suspicions']).toBe(0)
  })

  test('a node that joins late is suspected only until it joins', () => {
    const none = createWorld({})
    const some = createWorld({ late: 2 })
    for (const world of [none, some]) world.simulation.runUntil(15_000)
    expect(none.measures()['suspicions']).toBe(0)
    expect(some.measures()['suspicions']).toBeGreaterThan(0)
    expect(some.curves(1000).measured.points.at(-1)![0]).toBeLessThan(6050)
  })

  test('the scenario declares every metric, state, and action that it uses', () => {
    const { presentation, measures, parameters, actions, states } = heartbeat
    const names = measures.map(({ name }) => name)
    expect(names).toEqual(Object.keys(createWorld({}).measures()))
    expect(names).toEqual(expect.arrayContaining([presentation.headline, ...presentation.costs]))
    expect(Object.keys(parameters)).toEqual(expect.arrayContaining([...presentation.controls]))
    expect(Object.keys(actions)).toEqual([presentation.click, presentation.doubleClick])
    expect(states.map(({ id }) => id)).toEqual(['up', 'down'])
  })
})
