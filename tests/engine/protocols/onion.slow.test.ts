/** Tests what relays and observers can learn from onion-routed traffic. */
import { Run, type Message } from '@peerlab/engine'
import { bothEndsOdds } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import type { OnionHistory } from '../../../engine/scenarios/12-privacy/onion/world.ts'
import { act, finished, measured, sharedRun, statesOf } from '../../support/scenario-runs.ts'
import { recordEvents } from '../../support/reports.ts'

const small = { clients: 2, relays: 5, sites: 1, owned: 0, duration: 4000 }

test('a request and its response cross three distinct relays and are unencrypted only between the exit relay and the site', () => {
  const { journeys } = finished('onion', 3, small).world.history!() as unknown as OnionHistory
  const done = journeys.filter(({ answered }) => answered !== null)
  expect(done.length).toBeGreaterThan(1)
  for (const { client, site, relays, text, legs } of done) {
    expect(new Set(relays).size).toBe(3)
    const path = [client, ...relays, site]
    expect(legs.map(({ to }) => to)).toEqual([...path.slice(1), ...path.toReversed().slice(1)])
    expect(legs.map(({ reads }) => reads !== null)).toEqual([
      ...Array(3).fill(false),
      true,
      true,
      ...Array(3).fill(false),
    ])
    expect(legs[3]!.reads).toBe(text)
  }
})

test('every cell is 514 bytes, and no 8-byte sequence appears on more than one link', () => {
  const links = new Map<string, string>()
  const onSend = (_time: number, from: number, to: number, message: Message): void => {
    if (message.type !== 'cell') return
    const { bytes } = message as Message & { readonly bytes: Uint8Array }
    expect(bytes.length).toBe(514)
    const link = `${Math.min(from, to)}-${Math.max(from, to)}`
    for (let i = 0; i + 8 <= bytes.length; i++) {
      const part = bytes.subarray(i, i + 8).join()
      expect(links.get(part) ?? link).toBe(link)
      links.set(part, link)
    }
  }
  new Run({ scenario: 'onion', seed: 3, parameters: small }, { observe: () => [{ onSend }] }).finish()
  expect(new Set(links.values()).size).toBeGreaterThan(5)
})

test('a relay doesn’t forward a replayed cell', () => {
  const plan = [act(3000, 'replay', { node: 4 }), act(3000, 'replay', { node: 4 })]
  const run = finished('onion', 3, { ...small, relays: 5 }, plan)
  expect(measured(run, 'questions')).toBe(measured(sharedRun('onion', 3, small), 'questions'))
})

test('the "ask" action sends one request manually, and every relay refuses the cells that the "resend" action replays', () => {
  const plan = [act(0, 'ask', { node: 0, request: 7 }), act(2000, 'resend', { request: 7 })]
  const run = new Run({ scenario: 'onion', seed: 3, parameters: { ...small, clients: 1 }, actions: plan })
  const reports = recordEvents(run.session.simulation)
  run.finish()
  expect(measured(run, 'questions')).toBe(1)
  // The relays received three cells for the request to the site and two cells for the response.
  expect(reports.filter((event) => event === 'refused')).toHaveLength(5)
})

test('a client refuses its own request cell if the entry relay reflects the cell back', () => {
  const run = new Run({ scenario: 'onion', seed: 3, parameters: small })
  const { simulation } = run.session
  const reports = recordEvents(simulation, 0)
  simulation.observe({
    onSend: (time, from, to, message) =>
      void (from === 0 && simulation.schedule(time, 'echo', () => simulation.inject(to, from, message))),
  })
  run.finish()
  expect(reports.slice(0, 2)).toEqual(['refused', 'answered'])
})

test('a malicious relay links every request to its sender in a one-hop circuit', () => {
  const run = finished('onion', 3, { ...small, hops: 1, owned: 5 })
  expect(measured(run, 'linked')).toBe(1)
  expect(measured(run, 'mistaken')).toBe(0)
  expect(statesOf(run).slice(0, 2)).toEqual(['known', 'known'])
})

test('bothEndsOdds() is the probability of drawing two malicious relays without replacement', () => {
  expect(bothEndsOdds({ relays: 12, owned: 3 })).toBeCloseTo((3 * 2) / (12 * 11))
  expect(bothEndsOdds({ relays: 12, owned: 3 }, 1)).toBe(0.25)
  expect(bothEndsOdds({ relays: 12, owned: 0 })).toBe(0)
})
