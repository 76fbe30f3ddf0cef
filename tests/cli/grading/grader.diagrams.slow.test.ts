import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { Grader } from '../../../cli/grading/grader.ts'
import { foldersOf } from '../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import type { TaskVerdict } from '../../../cli/grading/report.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const folder = createTempDir()
const grader = new Grader({ concurrency: 1 })
afterAll(() => grader.close())

test("a diagram names the send's line in a helper file, and leaves the report as it is", async () => {
  const solution = readFileSync(join(foldersOf('00-hello').solution, 'hello.ts'), 'utf8')
  const code = solution.replace(/this\.#?host\.send\(.*/, (call) => `reply(${call.split('.send')[0]}, from)`)
  writeFileSync(join(folder, 'hello.ts'), `import { reply } from './reply.ts'\n${code}`)
  writeFileSync(join(folder, 'reply.ts'), "export function reply(host, to) {\n\n  host.send(to, { type: 'hi' })\n}\n")
  const verdicts: TaskVerdict[] = []
  const grade = (diagrams: boolean) =>
    grader.grade(findManifest('00-hello'), { folder, diagrams, onVerdict: (verdict) => verdicts.push(verdict) })

  const drawn = await grade(true)
  const plain = await grade(false)

  expect(verdicts[0]!.diagram?.code).toEqual({ file: 'reply.ts', line: 3, method: 'reply', note: 'Sent hi to node 0' })
  expect(verdicts[1]!.diagram).toBeUndefined()
  expect({ ...drawn.tasks[0], seconds: 0, diagram: undefined }).toEqual({ ...plain.tasks[0], seconds: 0 })
}, 60_000)

test('a loop that runs out of time before it runs out of steps still gets its line', async () => {
  const code = 'export class Hello {\n  onStart() {\n    for (let i = 0; ; i++) this.text = JSON.stringify([i])\n  }\n}'
  writeFileSync(join(folder, 'hello.ts'), code)
  const options = { folder, diagrams: true, timeout: 1500, stopOnSandboxLoss: true }

  const { tasks } = await grader.grade(findManifest('00-hello'), options)

  expect(tasks[0]!.message).toContain('timed out twice')
  expect(tasks[0]!.diagram?.code).toMatchObject({ file: 'hello.ts', line: 3 })
}, 120_000)
