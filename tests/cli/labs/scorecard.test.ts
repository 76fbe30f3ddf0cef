import { expect, test } from 'vitest'
import { maskTitles } from '../../support/mask-titles.ts'
import { fakeGrader } from '../support/fake-grader.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { beginWithLabs, runCli } from '../support/workspace.ts'
import { Transcript } from './transcript.ts'

restoreAfterEach()
beginWithLabs('01-download', '03-gossip', '04-partitions')

test('a scorecard grades only the started labs, and leads back to the unfinished one', async () => {
  const verdicts = ['once', 'repair'].map((task) => ({ task, status: 'failed', message: `${task} is wrong` }) as const)
  const { grade } = fakeGrader((_, { id }) => (id === '03-gossip' ? { verdicts } : {}))
  const session = new Transcript()
  await session.run('grade')
  session.edit('Two tasks fail.', 'labs/03-gossip/gossip.ts', 'export class Gossip {}')
  session.edit('This lab is done.', 'labs/04-partitions/store.ts', 'export class Store {}')
  await session.run('grade')
  await expect(maskTitles(session.text, '03-gossip')).toMatchFileSnapshot('snapshots/scorecard.txt')
  expect(grade.mock.calls.map(([{ id }]) => id)).toEqual(['03-gossip', '04-partitions'])
})

test('--json also grades the untouched labs', async () => {
  fakeGrader()
  const { out } = await runCli('grade --json')
  expect(JSON.parse(out).map(({ lab }) => lab)).toEqual(['01-download', '03-gossip', '04-partitions'])
})
