import { utimesSync } from 'node:fs'
import { dirname, join } from 'node:path'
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

test.each([
  [['03-gossip/gossip.ts', '00-hello/hello.ts'], '01-download'],
  [['00-hello/hello.ts', '03-gossip/gossip.ts'], '04-partitions'],
  [['03-gossip/gossip.ts', '00-hello/hello.ts', '01-download/download.ts'], '04-partitions'],
])('after completing %j in that order, the next lab is %s', async (files, next) => {
  fakeGrader()
  for (const [index, file] of files.entries()) {
    const savedAt = new Date(2026, 0, 1 + index)
    writeFiles(workspace, { [`labs/${file}`]: 'export class Mine {}' })
    utimesSync(join(workspace, 'labs', file), savedAt, savedAt)
    await runCli(`grade ${dirname(file)}`)
  }
  expect((await runCli('lab next')).out.split(' ')[0]).toBe(next)
})
