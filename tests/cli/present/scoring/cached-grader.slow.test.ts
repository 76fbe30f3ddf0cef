import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SubmissionLog } from '../../../../stage/submissions/submission-log.ts'
import { useNewModule } from '../../setup/init/new-module.ts'
import { peerlab } from '../../support/peerlab.ts'

const { folder, inFolder } = useNewModule()

test("in a directory with only an author's lab, the report follows a fixed check instead of the cache", async () => {
  const lab = 'two-hops'
  const log = new SubmissionLog(inFolder('.peerlab/rooms/2027-01-09T10-00-00.000Z-3030.submissions'))
  const files = { [lab]: { 'relay.ts': readFileSync(inFolder(`solutions/${lab}/relay.ts`), 'utf8') } }
  await log.add({ computer: 'a', lab, submittedAt: '2027-01-09T10:05:00.000Z' }, { name: 'Ada', id: 's1', files })
  const score = async (): Promise<number> => {
    const { code, stderr } = await peerlab(['session', 'report'], { cwd: folder, env: { PEERLAB_WORKSPACE: folder } })
    expect(code, stderr).toBe(0)
    return Number(
      readFileSync(globSync(inFolder('*/scores.csv'))[0]!, 'utf8')
        .split(',')
        .at(-1),
    )
  }
  const checks = inFolder(`labs/${lab}/contract/index.ts`)
  const fixed = readFileSync(checks, 'utf8')
  const tooStrict = "{ title: 'too strict', check: () => violation('strict', { should: 'Do more', but: 'no' }) }"
  writeFileSync(checks, fixed.replace('[dropsDuplicates,', `$& ${tooStrict},`))
  expect(await score()).toBeLessThan(100)
  writeFileSync(checks, fixed)
  expect(await score()).toBe(100)
})
