import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { namesIn } from '../../../../shared/list-files.ts'
import { announceUpdates } from '../../../../cli/setup/init/init-workspace.ts'
import { vitestSetupAdvice } from '../../../../cli/setup/init/vitest-advice.ts'
import { contentId, writeHistory } from '../../../../cli/labs/workspace/sync-files.ts'
import { classHistoryFile, updateWorkspace } from '../../../../cli/labs/workspace/update-workspace.ts'
import { findManifest, readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { checkStarters } from '../../../../cli/setup/packaging/check-starters.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { dirWith, filesOf, gossip, writeFiles } from '../../support/class.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'
import { labsFolder } from '../../../../cli/grading/lab/lab-folders.ts'
import { readLabText } from '../../../../cli/labs/read-lab-text.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

restoreAfterEach()

const readme = 'labs/03-gossip/README.md'
const starter = 'labs/03-gossip/gossip.ts'
const testFile = 'labs/03-gossip/gossip.test.ts'
const latest = {
  [readme]: readFileSync(join(projectRoot, readme), 'utf8'),
  [starter]: starterText(gossip, 'gossip.ts'),
}
const old = { [readme]: 'Old task\n', [starter]: '// old starter\n' }

/** A workspace that received the old files, after the student's edits. */
function oldWorkspace(edits: { readonly [path: string]: string } = {}, historyFile = '.peerlab/files.json'): string {
  const dir = dirWith({ ...old, ...edits })
  writeHistory(join(dir, historyFile), new Map(Object.entries(old).map(([path, text]) => [path, [contentId(text)]])))
  return dir
}

function noticeIn(dir: string): string {
  const context = terminal()
  announceUpdates(context, dir)
  return context.captured.err
}

// Each pass over all labs takes a second or more, so these checks share a workspace.
test('a warning about outdated labs lasts until an update, which adds every file that a lab mentions', () => {
  const dir = oldWorkspace({ [starter]: '// my work\n' })
  expect(noticeIn(dir)).toMatch(/03-gossip.*\n.*npx peerlab init\n$/)
  updateWorkspace(dir)
  const missing = readManifests().flatMap((lab) => {
    const { id } = lab
    const hints = readLabText(lab).tasks.flatMap((task) => task.hints.map((hint) => hint.text))
    const text = [readFileSync(join(dir, 'labs', id, 'README.md'), 'utf8'), ...hints].join()
    const mentioned = text.match(/[\w/-]+\.(?:ts|js|md|json|csv)\b/g) ?? []
    const contained = namesIn(join(labsFolder, id)).filter((name) => name.endsWith('.ts'))
    return [...mentioned, ...contained]
      .map((name) => (name.includes('/') ? name : `labs/${id}/${name}`))
      .filter((path) => !existsSync(join(dir, path)))
  })
  expect(missing).toEqual([])

  rmSync(join(dir, readme))
  expect(noticeIn(dir), 'neither an edit nor a deleted file is an update').toBe('')
  expect(updateWorkspace(dir, gossip).added).toEqual([readme])
})

test.each([
  ['LF', {}],
  ['CRLF', { [readme]: 'Old task\r\n', [starter]: '// old starter\r\n' }],
])('updates an unmodified README and starter that have %s line endings', (_, edits) => {
  const dir = oldWorkspace(edits)
  expect(updateWorkspace(dir, gossip)).toMatchObject({ updated: [readme, starter], kept: [] })
  expect(filesOf(dir)).toMatchObject(latest)
})

test("an update keeps the student's code and notes, and saves the new versions of those files for comparison", () => {
  const edits = { [readme]: 'Old task\nMy notes\n', [starter]: '// my work\n' }
  const dir = oldWorkspace(edits)
  expect(updateWorkspace(dir, gossip)).toMatchObject({ updated: [], kept: [readme, starter] })
  expect(filesOf(dir)).toMatchObject(edits)
  expect(filesOf(join(dir, '.peerlab', 'new'))).toEqual(latest)
})

test('never writes through a symbolic link', () => {
  const dir = oldWorkspace({ 'mine.ts': old[starter] })
  rmSync(join(dir, starter))
  symlinkSync(join(dir, 'mine.ts'), join(dir, starter))
  expect(updateWorkspace(dir, gossip).kept).toEqual([starter])
})

test('in a workspace with no update history, unmodified starter code is recognized by the hashes in its old manifest', () => {
  const dir = createTempDir()
  const manifest = JSON.stringify({ starter: { 'gossip.ts': contentId(old[starter]) } })
  writeFiles(dir, { [starter]: old[starter], 'labs/03-gossip/manifest.json': manifest })
  expect(updateWorkspace(dir, gossip).updated).toEqual([starter])
})

test('in a class repository, an update changes only starter files, so that the next git pull succeeds', () => {
  const dir = oldWorkspace({}, classHistoryFile)
  const before = filesOf(dir)
  expect(updateWorkspace(dir)).toEqual({ added: [testFile], updated: [starter], kept: [] })
  expect(filesOf(dir)).toMatchObject({ ...before, [starter]: latest[starter] })
})

test('tells a student who pulled a new lab to run npm install', () => {
  const dir = oldWorkspace()
  writeHistory(join(dir, classHistoryFile), new Map([['labs/99-next/manifest.json', ['id']]]))
  expect(noticeIn(dir)).toMatch(/99-next.*\n.*npm(?:\.cmd)? install\n$/)
})

test.each(['03-gossip/gossip.ts', '05-eclipse/attacker.ts', '03-gossip/my-solution.ts'])(
  "refuses to package the course if labs/%s contains the presenter's own edits",
  (path) => {
    const dir = createTempDir()
    const labs = ['03-gossip', '05-eclipse'].map(findManifest)
    for (const lab of labs) updateWorkspace(dir, lab)
    checkStarters(dir, labs)
    writeFiles(dir, { [`labs/${path}`]: '// solved' })
    expect(() => checkStarters(dir, labs)).toThrow(`labs/${path}`)
  },
)

test("refuses to package a clone whose test file has the presenter's uncommitted tests", () => {
  const dir = createTempDir()
  updateWorkspace(dir, gossip)
  const commit = [
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@example.com',
    '-c',
    'commit.gpgsign=false',
    'commit',
    '-m',
    'labs',
  ]
  for (const args of [['init'], ['add', 'labs'], commit]) execFileSync('git', args, { cwd: dir, stdio: 'ignore' })
  checkStarters(dir, [gossip])
  writeFiles(dir, { [testFile]: '// my tests\n' })
  expect(() => checkStarters(dir, [gossip])).toThrow(testFile)
})

test("an older workspace gets the Vitest configuration, and a student's test file survives every update", () => {
  const dir = oldWorkspace({ [testFile]: '// my tests\n' })
  expect(updateWorkspace(dir, gossip)).toMatchObject({
    added: expect.arrayContaining(['vitest.config.mts']),
    kept: [testFile],
  })
  updateWorkspace(dir, gossip)
  expect(filesOf(dir)[testFile]).toBe('// my tests\n')
})

test('a workspace with its own Vite configuration gets advice instead of a second one', () => {
  const dir = oldWorkspace({ 'vite.config.js': 'export default {}\n' })
  expect(updateWorkspace(dir, gossip).added).not.toContain('vitest.config.mts')
  expect(vitestSetupAdvice(dir)).toEqual([expect.stringMatching(/add peerlab\(\) .* in vite\.config\.js/)])
})
