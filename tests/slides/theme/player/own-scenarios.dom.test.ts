/** Scenarios that are not the kit's: from the leader's file, or from the trace of a real network. */
import { gzipSync } from 'node:zlib'
import { findScenario, Run, type Scenario } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { expect, test, vi } from 'vitest'
import { PubsubTraceWriter } from '../../../../recording/traces/write-pubsub-trace.ts'
import { mockModules } from '../../support/mock-modules.ts'

/** A page whose server names this module. */
async function open(content?: string) {
  vi.resetModules()
  location.href = 'http://localhost/slides/'
  document.head.innerHTML = content === undefined ? '' : `<meta name="peerlab:scenario" content="${content}">`
  const [added, told, ownScenarios] = [[] as string[], [] as string[], new Set<string>()]
  mockModules({
    '@peerlab/engine': { addScenario: ({ id }: Scenario) => added.push(id) },
    '/slides/theme/player/idle-worker.ts': { ownScenarios, tellWorkers: (url: string) => told.push(url) },
    'http://localhost/slides/own.js': { default: { ...findScenario('hello'), id: 'own' } },
    'http://localhost/slides/empty.js': {},
  })
  const source = await import('../../../../slides/theme/player/own-scenarios.ts')
  await source.loadServedScenario()
  await source.loadServedScenario()
  return { added, told, own: [...ownScenarios], problem: source.scenarioProblem }
}

test('the scenario of the server is loaded once, in the page and in its workers', async () => {
  expect(await open('own.js')).toEqual({ added: ['own'], told: ['http://localhost/slides/own.js'], own: ['own'] })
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
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => `blob:${modules.push(blob as Blob)}`)
  const loadScenario = async () => ({ id: 'replay' })
  mockModules({ '/slides/theme/player/own-scenarios.ts': { loadScenario } })
  const { loadTrace } = await import('../../../../slides/theme/player/load-trace.ts')
  // Neither file ends with a line break.
  const last = lines.findLastIndex((line) => line.includes('deliverMessage')) + 1
  const [early, late] = [lines.slice(0, last).join('\n'), lines.slice(last).join('\n')]
  expect(await loadTrace([new File([`${early}\n${late}\n`], 'all.json')])).toEqual({
    id: 'replay',
    remarks: expect.any(Array),
  })
  await loadTrace([new File([gzipSync(early)], 'early.json'), new File([late], 'late.gz')])
  const [whole, parts] = await Promise.all(modules.map((blob) => blob.text()))
  expect(modules[0]!.type).toBe('text/javascript')
  expect(whole).toEqual(expect.stringContaining('export const noted'))
  expect(parts).toEqual(whole)
  for (const bytes of [Uint8Array.of(0x1f, 1, 2), Uint8Array.of(1, 0x8b, 2)])
    await expect(loadTrace([new File([bytes], 'odd.json')])).rejects.toThrow('odd.json')
})
