import { expect, test } from 'vitest'
import { blobId } from '../../../cli/grading/lab/starter.ts'
import { writeFiles } from '../support/class.ts'
import { inWorkspace, progress, workspace } from '../support/workspace.ts'
import { beginWithSampleLabs } from './sample-labs.ts'

const { findManifest } = await inWorkspace('grading/lab/manifest.ts')
const { copyParts } = await inWorkspace('labs/copy-parts.ts')
const { currentDigest } = await inWorkspace('labs/outdated.ts')

beginWithSampleLabs()

function copyPing(code: string, isChecked = true) {
  writeFiles(workspace, { 'labs/ping/ping.ts': code, 'labs/ping/seen.ts': '', 'labs/relay/part.ts': 'starter' })
  progress.record('ping', ['reply', 'retry', 'backoff'], isChecked ? currentDigest(findManifest('ping')) : '')
  const capstone = { ...findManifest('relay'), parts: { 'part.ts': 'ping' }, starter: { 'part.ts': blobId('starter') } }
  return copyParts(capstone, progress)
}

test.each([
  ["// import './seen.ts'", 'Copied your ping code to part.ts.'],
  ["require('./seen')", "Your ping code imports other files, so it wasn't copied. To use it, merge them into part.ts."],
])('a lab with %s is copied only if it needs no helper', (code, notice) => {
  expect(copyPing(code)).toEqual([notice])
})

test('a lab that needs another check comes with the command for it', () => {
  expect(copyPing('solved', false)).toEqual([
    'Your ping code needs another check before it can be copied to part.ts.',
    'To check ping, run: npx peerlab lab check ping',
  ])
})
