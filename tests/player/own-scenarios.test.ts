/** Scenarios that are not the kit's: from the leader's file, or from the trace of a real network. */
import { resolveObjectURL } from 'node:buffer'
import { gzipSync } from 'node:zlib'
import { findScenario, Run, type Scenario } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { PubsubTraceWriter } from '../../recording/traces/write-pubsub-trace.ts'
import type * as LoadTrace from '../../slides/theme/player/load-trace.ts'
import type * as Source from '../../slides/theme/player/own-scenarios.ts'
import { load } from './support/load.ts'
import { stubGlobals } from './support/page.ts'

/** A page whose server names this module. */
async function open(content?: string) {
  const querySelector = (selector: string) =>
    content !== undefined && selector === 'meta[name="peerlab:scenario"]' ? { content } : null
  stubGlobals({ document: { baseURI: 'page://room/slides/', querySelector } })
  const [added, told, ownScenarios] = [[] as string[], [] as string[], new Set<string>()]
  const source = await load<typeof Source>('theme/player/own-scenarios.ts', {
    '@peerlab/engine': { addScenario: ({ id }: Scenario) => added.push(id) },
    './idle-worker.ts': { ownScenarios, tellWorkers: (url: string) => told.push(url) },
    'page://room/slides/own.js': { default: { ...findScenario('hello'), id: 'own' } },
    'page://room/slides/empty.js': {},
  })
  await source.loadServedScenario()
  await source.loadServedScenario()
  return { added, told, own: [...ownScenarios], problem: source.scenarioProblem }
}

test('the scenario of the server is loaded once, in the page and in its workers', async () => {
  expect(await open('own.js')).toEqual({ added: ['own'], told: ['page://room/slides/own.js'], own: ['own'] })
})

test('a page without one loads nothing, and a page with a broken one keeps the reason', async () => {
  expect(await open()).toEqual({ added: [], told: [], own: [] })
  expect(await open('empty.js')).toMatchObject({
    added: [],
    own: [],
    problem: expect.stringMatching(/^exports no scenario/),
  })
})

test('the files of a trace become one module, whether they are compressed or not', async () => {
  const lines: string[] = []
  const parameters = { size: 10, degree: 4, messages: 1, duration: 8000 }
  const observe = () => [new PubsubTraceWriter((line) => lines.push(line), defaultTopic)]
  new Run({ scenario: 'gossipsub', seed: 7, parameters }, { observe }).finish()
  const modules: Blob[] = []
  const loadScenario = async (url: string) => {
    modules.push(resolveObjectURL(url) as Blob)
    URL.revokeObjectURL(url)
    return { id: 'replay' }
  }
  const { loadTrace } = await load<typeof LoadTrace>('theme/player/load-trace.ts', {
    './own-scenarios.ts': { loadScenario },
  })
  // Neither file ends with a line break.
  const last = lines.findLastIndex((line) => line.includes('deliverMessage')) + 1
  const [early, late] = [lines.slice(0, last).join('\n'), lines.slice(last).join('\n')]
  expect(await loadTrace([new File([`${early}\n${late}\n`], 'all.json')])).toEqual({
    id: 'replay',
    remarks: expect.any(Array),
  })
  await loadTrace([new File([gzipSync(early)], 'early.json'), new File([late], 'late.gz')])
  const [whole, parts] = await Promise.all(modules.map((blob) => blob.text()))
  expect([modules[0]!.type, whole!.includes('export const noted'), parts]).toEqual(['text/javascript', true, whole])
  for (const bytes of [Uint8Array.of(0x1f, 1, 2), Uint8Array.of(1, 0x8b, 2)])
    await expect(loadTrace([new File([bytes], 'odd.json')])).rejects.toThrow('odd.json')
})
