/** Recorded runs: what stands beside each demo for the day on which the simulator does not start. */
import { fileURLToPath } from 'node:url'
import type { Run } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { record } from '../../recording/record.ts'
import { demosOf } from '../../recording/demos-of.ts'
import { recordedFile } from '../../recording/name-of.ts'
import { pack, unpack } from '../../recording/pack.ts'
import { shownRuns } from '../../recording/shown-runs.ts'
import { readModules } from '../support/decks.ts'

const spec = { scenario: 'gossip', seed: 7, parameters: { size: 30 } }

test('a recorded run is read as it was made', () => {
  const recording = record(spec)
  expect(unpack(pack(recording))).toEqual(recording)
})

test('a run that does not come to its end in time is cut off, and says so', () => {
  const told: number[] = []
  const onSlice = ({ session }: Run): void => void told.push(session.simulation.events)
  const [whole, cut] = [Infinity, 100].map((maxEvents) => record(spec, { maxEvents, onSlice }))
  expect(whole!.remarks).toEqual([])
  expect(cut!.remarks).toEqual(['it is not over after 100 events, and ends here'])
  expect(cut!.events).toBeGreaterThanOrEqual(100)
  expect(cut!.events).toBeLessThan(whole!.events)
  // Somebody watches a long run, and hears of it every few thousand events.
  record({ scenario: 'gossip', seed: 7, parameters: { size: 200, style: 'flood', rumors: 10 } }, { onSlice })
  expect(told.length).toBeGreaterThan(1)
  expect(told.every((events, i) => events - (told[i - 1] ?? 0) >= 4000)).toBe(true)
})

test('what is no recorded run is refused', () => {
  expect(() => unpack(new Uint8Array([255, 255, 0, 0, 1]))).toThrow('no recorded run')
})

test('the runs of a slide are read as the slide shows them', async () => {
  const file = fileURLToPath(new URL('../../slides/03-gossip/slides.md', import.meta.url))
  const demos = await demosOf(
    `<Demo scenario="gossip" :set="{ size: 60 }" :seed="7" :actions="crashes" :at="300" protocol="lab" />
     <Compare scenario="gossip" :set="{ size: 9 }" :variants="[{ label: 'a', set: { fanout: 1 } }, { label: 'b', set: {} }]" />
     <script setup lang="ts">
     import { crashes } from './plans.ts'
     </script>`,
    decodeURIComponent(file),
  )
  expect(demos).toEqual([
    {
      specs: [{ scenario: 'gossip', seed: 7, parameters: { size: 60 }, actions: expect.any(Array) }],
      at: 300,
      isLab: true,
      labels: [],
    },
    {
      specs: [
        { scenario: 'gossip', seed: 1, parameters: { size: 9, fanout: 1 } },
        { scenario: 'gossip', seed: 1, parameters: { size: 9 } },
      ],
      at: undefined,
      isLab: false,
      labels: ['a', 'b'],
    },
  ])
  expect(demos[0]!.specs[0]!.actions).toHaveLength(18)
})

test('the runs that are recorded are those of all demos, deck by deck', async () => {
  const slides = (await readModules()).flatMap((deck) => deck.slides)
  const text = slides.map(({ content }) => content).join('\n')
  const named = [...text.matchAll(/<(Demo|Compare)\b[^>]*?\bscenario="([^"]+)"/g)]
  // A comparison has one run for each of its variants.
  const scenarios = (await shownRuns()).map(({ scenario }) => scenario)
  expect(scenarios.filter((each, i) => each !== scenarios[i - 1])).toEqual(
    named.map(([, , scenario]) => scenario).filter((each, i, all) => each !== all[i - 1]),
  )
  expect(scenarios.length).toBeGreaterThan(named.length)
})

test('a file belongs to a run, whoever’s protocol is in it', () => {
  expect(recordedFile({ ...spec, lab: '03-gossip' })).toBe(recordedFile(spec))
  expect(recordedFile({ ...spec, seed: 8 })).not.toBe(recordedFile(spec))
  expect(recordedFile(spec)).toMatch(/^recorded\/[0-9a-f]{24}\.run$/)
})
