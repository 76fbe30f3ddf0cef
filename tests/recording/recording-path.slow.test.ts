/** Tests the prerecorded runs that each demo falls back to if the simulator fails to start. */
import { fileURLToPath } from 'node:url'
import type { Run } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { record } from '../../recording/record.ts'
import { extractDemos } from '../../recording/extract-demos.ts'
import { recordingPath } from '../../recording/recording-path.ts'
import { pack, unpack } from '../../recording/pack.ts'
import { listDemoRuns } from '../../recording/demo-runs.ts'
import { readModules } from '../support/decks.ts'

const spec = { scenario: 'gossip', seed: 7, parameters: { size: 30 } }

test('a recording survives a pack and unpack round trip', () => {
  const recording = record(spec)
  expect(unpack(pack(recording))).toEqual(recording)
})

test('record() stops at maxEvents with a note that the run was truncated, and reports progress during a long run', () => {
  const progressReports: number[] = []
  const onSlice = ({ session }: Run): void => void progressReports.push(session.simulation.events)
  const [complete, truncated] = [Infinity, 100].map((maxEvents) => record(spec, { maxEvents, onSlice }))
  expect(complete!.remarks).toEqual([])
  expect(truncated!.remarks).toEqual(['The run was cut off after 100 events.'])
  expect(truncated!.events).toBeGreaterThanOrEqual(100)
  expect(truncated!.events).toBeLessThan(complete!.events)
  // A long run reports progress every few thousand events.
  record({ scenario: 'gossip', seed: 7, parameters: { size: 200, style: 'flood', rumors: 10 } }, { onSlice })
  expect(progressReports.length).toBeGreaterThan(1)
  expect(progressReports.every((events, i) => events - (progressReports[i - 1] ?? 0) >= 4000)).toBe(true)
})

test("unpack() rejects bytes that aren't a recording", () => {
  expect(() => unpack(new Uint8Array([255, 255, 0, 0, 1]))).toThrow("isn't a recorded run")
})

test("extracts the runs of a slide's Demo and Compare tags, including imported values", async () => {
  const file = fileURLToPath(new URL('../../slides/03-gossip/slides.md', import.meta.url))
  const demos = await extractDemos(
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

test('lists the runs of every demo in deck order', async () => {
  const slides = (await readModules()).flatMap((deck) => deck.slides)
  const text = slides.map(({ content }) => content).join('\n')
  const demoTags = [...text.matchAll(/<(Demo|Compare)\b[^>]*?\bscenario="([^"]+)"/g)]
  // A comparison has one run per variant.
  const scenarios = (await listDemoRuns()).map(({ scenario }) => scenario)
  expect(scenarios.filter((each, i) => each !== scenarios[i - 1])).toEqual(
    demoTags.map(([, , scenario]) => scenario).filter((each, i, all) => each !== all[i - 1]),
  )
  expect(scenarios.length).toBeGreaterThan(demoTags.length)
})

test("a recording's file path depends on the run spec, but not on which lab code is used", () => {
  expect(recordingPath({ ...spec, lab: '03-gossip' })).toBe(recordingPath(spec))
  expect(recordingPath({ ...spec, seed: 8 })).not.toBe(recordingPath(spec))
  expect(recordingPath(spec)).toMatch(/^recorded\/[0-9a-f]{24}\.run$/)
})
