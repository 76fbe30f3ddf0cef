import { expect, test, vi } from 'vitest'
import type * as Manifests from '../../../cli/grading/lab/manifest.ts'
import type * as Status from '../../../cli/labs/show-status.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { terminal } from '../support/terminal.ts'
import { beginWithLabs, inWorkspace, progress, workspace, editLab } from '../support/workspace.ts'

const { findManifest } = await inWorkspace<typeof Manifests>('grading/lab/manifest.ts')
const { showStatus } = await inWorkspace<typeof Status>('labs/show-status.ts')

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip')

function statusIn(dir: string): string | undefined {
  vi.stubEnv('PEERLAB_WORKSPACE', undefined)
  vi.spyOn(process, 'cwd').mockReturnValue(dir)
  const context = terminal()
  return showStatus(context) ? context.captured.out : undefined
}

test('a new workspace points to the first lab', () => {
  expect(statusIn(workspace)).toContain('Start with 00-hello: send your first message')
})

test('counts the finished labs, and names the task that the student is on', () => {
  editLab('00-hello')
  progress.update('00-hello', () => ({ passed: ['answer'], hints: {} }))
  editLab('03-gossip')
  progress.update('03-gossip', () => ({ passed: ['deliver', 'spread'], hints: {} }))
  expect(statusIn(workspace)).toContain("1 of 2 labs done\n\nYou're on 03-gossip, task 3 of 10: A rumor")
})

test('has no status outside the workspace', () => {
  expect(statusIn(`${workspace}-other`)).toBeUndefined()
})

test('gives credit for a lab whose core tasks pass', () => {
  const passed = findManifest('03-gossip').tasks.flatMap(({ id, tier }) => (tier === 'core' ? id : []))
  editLab('03-gossip')
  progress.update('03-gossip', () => ({ passed, hints: {} }))
  expect(statusIn(workspace)).toContain('core tasks done in 1 of 2 labs')
})
