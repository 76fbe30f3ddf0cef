/** Tests how the overview summarizes the progress file that `peerlab lab` writes. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { ProgressFile } from '../../../../cli/labs/progress.ts'
import { progressFileIn, readLabProgress } from '../../../../stage/labs/lab-progress.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { wrongTypeVariants } from '../../../support/wrong-type-variants.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const folder = createTempDir()

let workspaces = 0

/** Creates a workspace with two labs and, optionally, a progress file with this text. */
function workspace(progress?: string): string {
  const path = join(folder, `${workspaces++}`)
  const tasks = [
    { id: 'deliver', points: 60 },
    { id: 'repair', points: 40 },
  ]
  for (const [id, graded] of [
    ['00-hello', false],
    ['03-gossip', true],
  ] as const) {
    mkdirSync(join(path, 'labs', id), { recursive: true })
    writeFileSync(join(path, 'labs', id, 'manifest.json'), JSON.stringify({ id, graded, tasks }))
  }
  mkdirSync(join(path, '.peerlab'))
  if (progress !== undefined) writeFileSync(progressFileIn(path), progress)
  return path
}

describe('readLabProgress()', () => {
  test('reports no passing tasks without a progress file, and no labs without a workspace', () => {
    expect(readLabProgress(workspace())).toEqual({
      isReadable: true,
      labs: {
        '00-hello': { passed: 0, tasks: 2 },
        '03-gossip': { passed: 0, tasks: 2, points: 0, maxPoints: 100 },
      },
    })
    expect(readLabProgress(join(folder, 'nowhere'))).toEqual({ isReadable: true, labs: {} })
  })

  test('counts the tasks that the CLI recorded, ignoring tasks that no longer exist', () => {
    const path = workspace()
    const file = new ProgressFile(progressFileIn(path))
    file.update('03-gossip', (before) => ({ ...before, passed: ['deliver'] }))
    file.update('00-hello', (before) => ({ ...before, passed: ['deliver', 'repair', 'a task of an older version'] }))
    expect(readLabProgress(path).labs).toEqual({
      '00-hello': { passed: 2, tasks: 2, outdated: 'unchecked' },
      '03-gossip': { passed: 1, tasks: 2, points: 60, maxPoints: 100, outdated: 'unchecked' },
    })
  })

  test.each(['', '{', 'null', '[]', '7', '"03-gossip"'])(
    'reports the progress file as unreadable if it contains %j',
    (text) => {
      expect(readLabProgress(workspace(text))).toEqual({ isReadable: false, labs: {} })
    },
  )

  test("readLabProgress() never throws or reports more than a lab's maximum score, whatever the progress file contains", async () => {
    const path = workspace()
    const entry = fc.oneof(
      fc.jsonValue(),
      fc.record({ passed: fc.jsonValue() }),
      fc.record({ passed: fc.constant(['deliver', 'deliver']) }),
    )
    await fc.assert(
      fc.property(
        fc.dictionary(fc.constantFrom('03-gossip', '00-hello', '__proto__', 'toString'), entry),
        (progress) => {
          writeFileSync(progressFileIn(path), JSON.stringify(progress))
          const { isReadable, labs } = readLabProgress(path)
          expect(isReadable).toBe(true)
          for (const { passed, tasks, points = 0, maxPoints = 0 } of Object.values(labs)) {
            expect(passed).toBeLessThanOrEqual(tasks)
            expect(points).toBeLessThanOrEqual(maxPoints)
          }
        },
      ),
      cases(200),
    )
  })

  test('skips a lab with an invalid manifest and keeps the others', () => {
    const path = workspace()
    const manifest = { graded: true, tasks: [{ id: 'a', points: 0 }] }
    const validManifest = JSON.stringify(manifest)
    const broken = [null, { tasks: manifest.tasks }, { ...manifest, tasks: [null] }, ...wrongTypeVariants(manifest)]
    const texts = [...broken.map((each) => JSON.stringify(each)), validManifest.slice(0, -1)]
    // 1e999 parses as Infinity.
    for (const points of ['-1', 'null', '1e999']) texts.push(validManifest.replace('"points":0', `"points":${points}`))
    for (const text of [validManifest, ...texts]) {
      writeFileSync(join(path, 'labs', '00-hello', 'manifest.json'), text)
      const labs = [...(text === validManifest ? ['00-hello'] : []), '03-gossip']
      expect(Object.keys(readLabProgress(path).labs), text).toEqual(labs)
    }
  })
})
