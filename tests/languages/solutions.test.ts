import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Run, type RunSpec } from '@peerlab/engine'
import { LocalSubject, substituteWith, WasmProgram, WasmSubject, type Subject } from '@peerlab/engine/judging'
import { afterAll, describe, expect, test } from 'vitest'
import { Grader } from '../../cli/grading/grader.ts'
import { foldersOf } from '../../cli/grading/lab/lab-folders.ts'
import { writeFiles } from '../../cli/grading/languages/compiler.ts'
import { compiledStarter, workFileOf } from '../../cli/grading/languages/index.ts'
import { isRelease } from '../support/sample.ts'
import { build, compiledLanguages, labs, solutionOf } from './support.ts'
import { createTempDir } from '../support/temp-dir.ts'

const grader = new Grader({ concurrency: 1 })
afterAll(() => grader.close())
const scratch = createTempDir()

/** Runs that reach each solution's failure handling, as well as its normal operation. */
const parameters: Record<string, readonly NonNullable<RunSpec['parameters']>[]> = {
  '00-hello': [{}],
  '02-discovery': [{ size: 20 }, { size: 24, gone: 0.3, liars: 0.1, slow: 0.2 }],
  '03-gossip': [{ size: 30 }, { size: 30, fanout: 2, loss: 0.2 }],
  '06b-kademlia': [
    { size: 50, lookups: 10 },
    { size: 60, lookups: 15, k: 3, dead: 0.25, liars: 0.2 },
  ],
  '10-swarm': [{}, { freeRiders: 0.25 }],
}

describe.each(labs)('$id', (manifest) => {
  const { id, scenario, files, exports } = manifest
  const { solution } = foldersOf(id)

  function fingerprint(subject: Subject, spec: RunSpec): string {
    const run = new Run(spec, { substitute: substituteWith(subject, { class: exports[0]! }), foldPayloads: true })
    run.finish()
    return run.session.simulation.fingerprint
  }

  // The fingerprints below show that the other labs' solutions behave like the TypeScript ones.
  const isGraded = isRelease || ['00-hello', '03-gossip'].includes(id)

  test.runIf(isGraded).each(compiledLanguages)('the %s solution passes every task', async (language) => {
    const { tasks, score, max } = await grader.grade(manifest, { folder: join(solution, language) })
    expect(tasks.filter(({ status }) => status !== 'passed')).toEqual([])
    expect([score, max]).toEqual(manifest.graded ? [100, 100] : [0, 0])
  })

  test.each(compiledLanguages)('the %s solution has the same fingerprints as the TypeScript one', async (language) => {
    const program = new WasmProgram((await build(solutionOf(manifest, language))).module)
    const reference = (await import(pathToFileURL(join(solution, files[0]!)).href)) as Record<string, unknown>
    for (const [i, values] of parameters[id]!.entries()) {
      const spec = { scenario, seed: i + 1, parameters: values, lab: id }
      expect(fingerprint(new WasmSubject(program), spec)).toBe(fingerprint(new LocalSubject({ ...reference }), spec))
    }
  })

  test.each(compiledLanguages)(
    'the %s starter compiles without warnings and fails its first task',
    async (language) => {
      const source = solutionOf(manifest, language)
      const text = compiledStarter(manifest, language)
      expect((await build({ ...source, files: [{ path: source.main, text }] })).warnings).toBe('')
      const folder = join(scratch, id, language)
      writeFiles(folder, [{ path: workFileOf(manifest, language), text }])
      const first = manifest.tasks[0]!.id
      const { tasks } = await grader.grade(manifest, { folder, tasks: [first] })
      expect(tasks.find((task) => task.id === first)?.status).toBe('failed')
    },
  )
})
