import { expect, test } from 'vitest'
import { writeFiles } from '../support/class.ts'
import { fakeGrader } from '../support/fake-grader.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { beginWithLabs, runCli, workspace } from '../support/workspace.ts'

restoreAfterEach()
beginWithLabs('00-hello', '01-download', '03-gossip', '04-partitions')

test.each([
  ['03-gossip/gossip.ts', '04-partitions'],
  ['04-partitions/store.ts', '01-download'],
])('once %s is complete, the next lab is %s rather than the warm-up', async (file, next) => {
  fakeGrader()
  writeFiles(workspace, { [`labs/${file}`]: 'export class Mine {}' })
  await runCli('grade')
  expect((await runCli('lab next')).out.split(' ')[0]).toBe(next)
})
