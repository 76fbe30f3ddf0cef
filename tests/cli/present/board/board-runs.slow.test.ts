import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { mistakesOf } from '../../../../cli/grading/lab/contract-of.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { mistakeFiles } from '../../../../cli/present/board/board-runs.ts'
import { WorkerPool } from '../../../../cli/present/workers/worker-pool.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'

const lab = '03-gossip'
const workers = new WorkerPool()
const context = { signal: new AbortController().signal, isBackground: false }
afterAll(() => workers.close())

/** Returns the preview, with the text of the line that it opens at. */
async function preview(sent: Record<string, string>) {
  const { files, place, score } = await workers.run('previewCode', [lab, sent], context)
  const text = files.find(({ path }) => path === place.file)!.lines[place.line - 1]
  return { paths: files.map(({ path }) => path), file: place.file, isFault: place.isFault, text, score }
}

test('draws a rule from a known-wrong solution, without its code, state, or advice', async () => {
  const { diagram } = (await workers.run('findExample', [lab, { task: 'once', rule: 'gossip/no-echo' }], context))!
  expect(Object.keys(diagram).sort()).toEqual(['figure', 'sentence', 'setting'])
  expect(diagram.figure).toMatchObject({
    messages: expect.arrayContaining([expect.objectContaining({ fault: 'sent back' })]),
  })
})

test.each(['lib/mine.ts', 'lib/gossip.ts'])('marks the line in the helper %s at which the code fails', async (path) => {
  const mistake = (await mistakesOf(lab)).find(({ name }) => name === 'sends-back-to-the-sender')!
  const helper = mistakeFiles(findManifest(lab), mistake)['gossip.ts']!
  expect(await preview({ [path]: helper, 'gossip.ts': `export * from './${path}'` })).toEqual({
    paths: ['gossip.ts', path],
    file: path,
    isFault: true,
    text: expect.stringContaining('.send('),
    score: { passedInOrder: 2, taskCount: 10, isBroken: false },
  })
})

test("opens at the task's handler, without marking it, if no line is at fault", async () => {
  const solution = readFileSync(join(projectRoot, 'solutions', lab, 'gossip.ts'), 'utf8')
  const withoutRepair = solution.replace('this.#startAnnouncing(rumor)', '')
  expect(await preview({ 'gossip.ts': withoutRepair })).toMatchObject({ isFault: false, text: '  onTimer(): void {' })
})

test('marks the line at which a volunteer’s code doesn’t compile', async () => {
  const sent = { 'gossip.ts': "export * from './lib/a.ts'", 'lib/a.ts': 'export class Gossip {}\r\nconst = 1\r\n' }
  expect(await preview(sent)).toMatchObject({
    isFault: true,
    text: 'const = 1',
    score: { passedInOrder: 0, isBroken: true },
  })
})
