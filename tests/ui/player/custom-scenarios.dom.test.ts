/** Tests custom scenarios, which come from the presenter's file or from a trace of a real network. */
import { gzipSync } from 'node:zlib'
import { findScenario, Run, type Scenario } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { expect, test, vi } from 'vitest'
import { PubsubTraceWriter } from '../../../recording/traces/write-pubsub-trace.ts'
import { mockModules } from '../support/mock-modules.ts'

/** Opens a page whose meta tag points to the given scenario module. */
async function open(content?: string) {
  vi.resetModules()
  location.href = 'http://localhost/slides/'
  document.head.innerHTML = content === undefined ? '' : `<meta name="peerlab:scenario" content="${content}">`
  const added = [] as string[]
  const workerUrls = [] as string[]
  const customScenarioIds = new Set<string>()
  mockModules({
    '@peerlab/engine': { addScenario: ({ id }: Scenario) => added.push(id) },
    '/ui/player/idle-worker.ts': {
      customScenarioIds,
      registerScenarioWithWorkers: (url: string) => workerUrls.push(url),
    },
    'http://localhost/slides/own.js': { default: { ...findScenario('hello'), id: 'own' } },
    'http://localhost/slides/empty.js': {},
  })
  const source = await import('../../../ui/player/custom-scenarios.ts')
  await source.loadServedScenario()
  await source.loadServedScenario()
  return { added, workerUrls, own: [...customScenarioIds], problem: source.scenarioLoadError }
}

test("loads the server's scenario once, and registers it with the page and its workers", async () => {
  expect(await open('own.js')).toEqual({ added: ['own'], workerUrls: ['http://localhost/slides/own.js'], own: ['own'] })
})

test('no custom scenario is loaded if the server has none, and the load error is recorded if the scenario is invalid', async () => {
  expect(await open()).toEqual({ added: [], workerUrls: [], own: [] })
  expect(await open('empty.js')).toMatchObject({
    added: [],
    own: [],
    problem: expect.stringMatching(/^exports no scenario/),
  })
})

test('loadTrace produces the same module from one plain file as from split and gzipped files', async () => {
  const lines: string[] = []
  const parameters = { size: 10, degree: 4, messages: 1, duration: 8000 }
  const observe = () => [new PubsubTraceWriter((line) => lines.push(line), defaultTopic)]
  new Run({ scenario: 'gossipsub', seed: 7, parameters }, { observe }).finish()
  const modules: Blob[] = []
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => `blob:${modules.push(blob as Blob)}`)
  const loadScenario = async () => ({ id: 'replay' })
  mockModules({ '/ui/player/custom-scenarios.ts': { loadScenario } })
  const { loadTrace } = await import('../../../ui/player/load-trace.ts')
  // Neither part of the split trace ends with a newline.
  const last = lines.findLastIndex((line) => line.includes('deliverMessage')) + 1
  const early = lines.slice(0, last).join('\n')
  const late = lines.slice(last).join('\n')
  expect(await loadTrace([new File([`${early}\n${late}\n`], 'all.json')])).toEqual({
    id: 'replay',
    remarks: expect.any(Array),
  })
  await loadTrace([new File([gzipSync(early)], 'early.json'), new File([late], 'late.gz')])
  const [fromOneFile, fromTwoFiles] = await Promise.all(modules.map((blob) => blob.text()))
  expect(modules[0]!.type).toBe('text/javascript')
  expect(fromOneFile).toEqual(expect.stringContaining('export const noted'))
  expect(fromTwoFiles).toEqual(fromOneFile)
  for (const bytes of [Uint8Array.of(0x1f, 1, 2), Uint8Array.of(1, 0x8b, 2)])
    await expect(loadTrace([new File([bytes], 'odd.json')])).rejects.toThrow('odd.json')
})
