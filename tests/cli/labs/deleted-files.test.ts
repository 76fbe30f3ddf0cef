import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { beforeEach, describe, expect, test } from 'vitest'
import type * as DeletedFiles from '../../../cli/labs/deleted-files.ts'
import { gossip } from '../support/class.ts'
import { beginWithLabs, inWorkspace, workspace } from '../support/workspace.ts'

const { describeRecovery } = await inWorkspace<typeof DeletedFiles>('labs/deleted-files.ts')

const file = 'labs/03-gossip/gossip.ts'
const work = 'export class Mine {}'
const resetAdvice = 'To restore the starter, run: npx peerlab lab reset 03-gossip'

function git(line: string): void {
  const config = ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.org', '-c', 'commit.gpgsign=false']
  execFileSync('git', [...config, ...line.split(' ')], { cwd: workspace, stdio: 'pipe' })
}

function commit(): void {
  git(`add ${file}`)
  git('commit --message=Save')
}

beginWithLabs('03-gossip')
beforeEach(() => {
  process.chdir(workspace)
  git('init')
})

describe.each([
  { how: 'rm', remove: () => rmSync(file), restore: `restore ${file}` },
  { how: 'git rm', remove: () => git(`rm ${file}`), restore: `checkout HEAD -- ${file}` },
])("after deleting a lab's file with $how", ({ remove, restore }) => {
  test("the advice starts with a Git command that restores the student's work", () => {
    writeFileSync(file, work)
    commit()
    remove()
    expect(describeRecovery(gossip)).toBe(`To restore your version from Git, run: git ${restore}\n${resetAdvice}`)
    git(restore)
    expect(readFileSync(file, 'utf8')).toBe(work)
  })

  test('the advice leaves out Git if only the starter was committed', () => {
    commit()
    remove()
    expect(describeRecovery(gossip)).toBe(resetAdvice)
  })
})
