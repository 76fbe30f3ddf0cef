/** Tests a side-by-side comparison of two runs with the same seed in the element that the Slidev addon renders. */
import type { Server } from 'node:http'
import { fromLink, Run, Trace, type RunSpec, type TracedEvent } from '@peerlab/engine'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { builtDemos } from '../../../cli/present/start/build-decks.ts'
import { createContext } from '../../../cli/shared/context.ts'
import { clock, strings } from '../../../ui/player/strings.ts'
import type { StageState } from '../../../ui/demo/presented/stage-state.ts'
import { demoEntry } from '../../../stage/protocol/messages.ts'
import { serveStatic } from '../../support/static-server.ts'
import { DemoPage, eventually, frames } from '../support/demo.ts'
import { Visitor } from '../support/visitor.ts'

const slide = 1
const other = { style: 'push-pull' }
const options = {
  scenario: 'gossip',
  seed: 12,
  set: { style: 'rumor', size: 100, degree: 12, fanout: 1, timing: 'rounds', stop: 'never' },
  variants: [
    { label: 'push', set: {} },
    { label: 'push-pull', set: other },
  ],
}

let site: { readonly url: string; readonly server: Server }
let visitor: Visitor

beforeAll(async () => {
  site = await serveStatic(await builtDemos(createContext([])), '/embed/')
  visitor = await Visitor.at(`${site.url}gossip/`)
}, 300_000)

afterAll(async () => {
  await visitor?.close()
  site?.server.close()
  site?.server.closeAllConnections()
})

async function openComparison(): Promise<DemoPage> {
  const page = await visitor.open('')
  const props = {
    part: 'Compare',
    options,
    slide: { isActive: true, number: slide, context: 'slide' },
    simulator: `${site.url}simulator.js`,
    style: '--peerlab-slide-height: 600px',
  }
  await page.evaluate(
    `document.body.replaceChildren(Object.assign(document.createElement('peerlab-slide-part'), ${JSON.stringify(props)}))`,
  )
  return await DemoPage.on(page)
}

function eventsOf(spec: RunSpec): TracedEvent[] {
  const trace = new Trace()
  new Run(spec, { observe: () => [trace] }).finish()
  return [...trace.events()]
}

/** Finds the time at which two runs diverge by comparing their events, independently of the player. */
function firstDifference(one: RunSpec, two: RunSpec): number {
  const a = eventsOf(one)
  const b = eventsOf(two)
  const key = ({ time, kind, node, peer }: TracedEvent): string => [time, kind, node, peer].join()
  const i = a.findIndex((event, at) => b[at] === undefined || key(event) !== key(b[at]))
  return Math.min(a[i]!.time, b[i]?.time ?? Infinity)
}

function percentAt(spec: RunSpec, until: number): number {
  const run = new Run(spec)
  run.finish({ until })
  return Math.round(100 * run.world.measures()['coverage']!)
}

describe('a comparison demo', () => {
  test('a comparison plays both runs in sync and shows when they diverge', async () => {
    const demo = await openComparison()
    const one = fromLink(await demo.link())
    const two = { ...one, parameters: { ...one.parameters, ...other } }
    const divergence = demo.box.locator('.divergence')
    const divergenceTime = firstDifference(one, two)

    await demo.scrub(0)
    expect(await divergence.innerText()).toBe(strings.noDivergence)
    await demo.scrub(divergenceTime - 0.001)
    expect(await divergence.innerText()).toBe(strings.noDivergence)
    await demo.scrub(divergenceTime)
    expect(await divergence.innerText()).toBe(strings.divergence(clock(divergenceTime)))

    await demo.scrub(0)
    const starts = [await demo.percent(0), await demo.percent(1)]
    await demo.playUntil(async () => (await demo.percent(0)) > starts[0]! && (await demo.percent(1)) > starts[1]!)
    await frames(demo.page, 2)
    const time = await demo.time()
    expect(await demo.percent(0)).toEqual(percentAt(one, time))
    expect(await demo.percent(1)).toEqual(percentAt(two, time))
    await demo.scrub(await demo.end())
    expect(await demo.percent(0)).toEqual(percentAt(one, Infinity))
    expect(await demo.percent(1)).toEqual(percentAt(two, Infinity))
  })

  test('a comparison reruns both sides when the seed changes', async () => {
    const demo = await openComparison()
    const { seed } = fromLink(await demo.link())
    await demo.button(new RegExp(strings.newSeed)).click()
    await demo.settled()
    const one = fromLink(await demo.link())
    expect(one.seed).toBe(seed + 1)
    const two = { ...one, parameters: { ...one.parameters, ...other } }
    const divergenceTime = firstDifference(one, two)
    await demo.scrub(await demo.end())
    expect(await demo.box.locator('.divergence').innerText()).toBe(strings.divergence(clock(divergenceTime)))
  })
})

test('an action on a node in one run also applies to the same node in the other run', async () => {
  const demo = await openComparison()
  await demo.scrub((await demo.end()) / 2)
  const { x, y } = await demo.node(7)
  await demo.page.mouse.dblclick(x, y)
  await eventually(() => demo.isPlaying()).toBe(true)
  await demo.playButton.click()
  await demo.settled()
  const one = fromLink(await demo.link())
  expect(one.actions).toHaveLength(1)
  await demo.scrub(await demo.end())
  const two = { ...one, parameters: { ...one.parameters, ...other } }
  expect(await demo.percent(0)).toEqual(percentAt(one, Infinity))
  expect(await demo.percent(1)).toEqual(percentAt(two, Infinity))
  for (const side of [0, 1]) {
    const { size } = new Run(one).session.simulation
    expect(await demo.box.locator('.demo-chart header').nth(side).innerText()).toContain(strings.of(size - 1, size - 1))
  }
})

test('stopping a slow comparison cancels both runs and restores the previous two runs', async () => {
  const demo = await openComparison()
  const link = await demo.link()
  const specs = [{}, other].map((variant) => {
    const { parameters, ...spec } = fromLink(link)
    return { ...spec, parameters: { ...parameters, ...variant, size: 1_000_000 } }
  })
  const state: StageState = { specs, playhead: 0, isPlaying: false, speed: 1 }
  // Simulate another window broadcasting these runs.
  const update = { entry: [demoEntry(slide), state], by: 'another window' }
  await demo.page.evaluate(`new BroadcastChannel('peerlab-room').postMessage(${JSON.stringify(update)})`)
  await demo.button(strings.stop).click()
  await demo.settled()
  expect(await demo.link()).toBe(link)
  expect(await demo.box.getByRole('alert').count()).toBe(0)
})

test('no page logged an error or made an external request', () => {
  expect(visitor.errors).toEqual([])
})
