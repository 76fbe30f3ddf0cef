import { execFileSync } from 'node:child_process'
import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createRepository } from '../../../../cli/setup/student-repo/class-git.ts'
import { workflowFile } from '../../../../cli/setup/student-repo/student-files.ts'
import { packagedFiles } from '../../../../cli/setup/student-repo/student-package.ts'
import {
  openClassRepository,
  summarizePaths,
  updateClassRepository,
  type ClassUpdate,
} from '../../../../cli/setup/student-repo/update-class.ts'
import { contentId } from '../../../../cli/labs/workspace/sync-files.ts'
import { labFiles } from '../../../../cli/labs/workspace/workspace-files.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { dirWith, filesOf, gossip, writeFiles } from '../../support/class.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

restoreAfterEach()

type Texts = { readonly [path: string]: string }

const starter = 'labs/03-gossip/gossip.ts'
const weekOne: Texts = {
  [workflowFile]: 'jobs\n',
  'engine/lab.ts': 'one\n',
  'README.md': 'One lab\n',
  ...Object.fromEntries(labFiles(gossip)),
}
const hello = Object.fromEntries(labFiles(findManifest('00-hello')))
const weekTwo: Texts = { ...weekOne, 'README.md': 'Two labs\n', ...hello }

const git = (cwd: string, ...args: readonly string[]): string =>
  execFileSync(
    'git',
    ['-c', 'user.name=Ann', '-c', 'user.email=ann@example.org', '-c', 'commit.gpgsign=false', ...args],
    { cwd, encoding: 'utf8' },
  )

/** A repository as earlier releases created it: one commit, and no history file. */
function releasedRepository(files = weekOne): string {
  const dir = dirWith(files)
  createRepository(dir)
  return dir
}

const update = (dir: string, files: { readonly [path: string]: string | Uint8Array }): ClassUpdate =>
  updateClassRepository(openClassRepository(dir)!, new Map(Object.entries(files)), 'Update')

test('a student can pull a new lab without a conflict after editing a starter file that has since been corrected', () => {
  const oldId = contentId('// old\n')
  const manifest = JSON.stringify({ ...gossip, starter: { 'gossip.ts': oldId } })
  const dir = releasedRepository({ ...weekOne, [starter]: '// old\n', 'labs/03-gossip/manifest.json': manifest })
  const student = createTempDir()
  git(student, 'clone', '--quiet', dir, '.')
  writeFiles(student, { [starter]: '// my work\n' })
  git(student, 'commit', '--quiet', '--all', '--message', 'Work')
  expect(update(dir, weekTwo).heldBack).toEqual([starter])
  git(student, 'pull', '--quiet', '--no-rebase', '--no-edit')
  expect(filesOf(student)).toMatchObject({
    ...hello,
    [starter]: '// my work\n',
    'README.md': 'Two labs\n',
    'labs/03-gossip/manifest.json': expect.stringContaining(oldId),
  })
})

test.skipIf(process.platform === 'win32')(
  "a student can pull an updated launcher script without a conflict, even though npm changed the script's file mode",
  () => {
    const launcher = 'cli/bin/peerlab.js'
    const dir = releasedRepository()
    update(dir, { ...weekOne, [launcher]: '#!/usr/bin/env node\n// one\n' })
    const student = createTempDir()
    git(student, 'clone', '--quiet', dir, '.')
    chmodSync(join(student, launcher), 0o755)
    update(dir, { ...weekOne, [launcher]: '#!/usr/bin/env node\n// two\n' })
    git(student, 'pull', '--quiet', '--no-rebase', '--no-edit')
    expect(git(student, 'ls-files', '--stage', launcher)).toMatch(/^100755 /)
  },
)

test("an update preserves the files that the instructor edited, added, or deleted, and doesn't commit those changes", () => {
  const dir = releasedRepository()
  writeFiles(dir, { 'README.md': 'Office hours\n', 'exam.md': 'Secret\n' })
  rmSync(join(dir, workflowFile))
  git(dir, 'add', 'exam.md')
  expect(update(dir, weekTwo).kept).toEqual(['README.md'])
  expect(git(dir, 'status', '--porcelain', '--untracked-files=no')).toBe(
    ` D ${workflowFile}\n M README.md\nA  exam.md\n`,
  )
})

test('removes an obsolete file only if it is unmodified', () => {
  const dir = releasedRepository({ ...weekOne, 'a.ts': 'old', 'b.ts': 'old' })
  writeFiles(dir, { 'b.ts': 'mine' })
  expect(update(dir, weekOne).removed).toEqual(['a.ts'])
  expect(git(dir, 'ls-files', '?.ts')).toBe('b.ts\n')
})

test("doesn't commit if nothing has changed", () => {
  const dir = releasedRepository()
  expect(update(dir, weekTwo).commit).toHaveProperty('id')
  expect(update(dir, weekTwo)).toEqual({ added: [], updated: [], kept: [], removed: [], heldBack: [], commit: {} })
})

test('a second run commits the whole update if git was locked during the first run', () => {
  const dir = releasedRepository({ ...weekOne, 'obsolete.ts': 'old' })
  writeFileSync(join(dir, '.git', 'index.lock'), '')
  expect(update(dir, weekTwo).commit).toBeUndefined()
  rmSync(join(dir, '.git', 'index.lock'))
  update(dir, weekTwo)
  expect(git(dir, 'status', '--porcelain')).toBe('')
})

test('a second run removes the locks and temporary files of a run that was killed', () => {
  const dir = releasedRepository()
  const leftovers = ['.git/peerlab-committing', '.git/index.lock', '.git/refs/heads/main.lock', '.README.md.123.part']
  writeFiles(dir, Object.fromEntries(leftovers.map((path) => [path, ''])))
  expect(update(dir, weekTwo).commit).toHaveProperty('id')
  expect(git(dir, 'status', '--porcelain')).toBe('')
})

test('an updated package tarball gets a new file name so that npm installs it, even if the instructor edited package.json and the first commit failed', () => {
  const packaged = (tarball: string, history = new Map()): Texts =>
    Object.fromEntries(
      packagedFiles([gossip], Buffer.from(tarball), history).map(([path, text]) => [path, String(text)]),
    )
  const dir = releasedRepository({ ...weekOne, ...packaged('one') })
  writeFiles(dir, { 'package.json': '{ "name": "mine", "dependencies": { "peerlab": "file:peerlab.tgz" } }' })
  const latest = { ...weekOne, ...packaged('two', new Map(openClassRepository(dir)!.history)) }
  writeFileSync(join(dir, '.git', 'index.lock'), '')
  update(dir, latest)
  rmSync(join(dir, '.git', 'index.lock'))
  update(dir, latest)
  const name = git(dir, 'ls-files', '*.tgz').trim()
  expect(name).toMatch(/^peerlab-\w{8}\.tgz$/)
  expect(readFileSync(join(dir, name), 'utf8')).toBe('two')
  expect(JSON.parse(git(dir, 'show', 'HEAD:package.json'))).toEqual({
    name: 'mine',
    dependencies: { peerlab: `file:${name}` },
  })
})

test('a clone of Peerlab refuses to update a student repository that was created from a package', () => {
  const dir = releasedRepository({ [workflowFile]: 'jobs\n', 'peerlab.tgz': 'one' })
  expect(() => openClassRepository(dir)).toThrow('was created from an installed Peerlab package')
})

test('the update summary lists labs and top-level files by name, but gives only a count of internal files', () => {
  const labs = ['labs/00-hello/README.md', 'labs/03-gossip/README.md', 'labs/03-gossip/contract/tasks.ts']
  expect(summarizePaths(['engine/lab.ts', 'cli/main.ts', 'README.md', workflowFile, ...labs])).toEqual([
    'labs/00-hello/README.md',
    'labs/03-gossip (2 files)',
    'README.md',
    workflowFile,
    '2 files that Peerlab uses internally',
  ])
})

test("an update from a clone changes the message board's provided code, but not its starter", () => {
  const [provided, board] = ['labs/message-board/src/store.ts', 'labs/message-board/src/board.ts'] as const
  const dir = releasedRepository()
  update(dir, { ...weekOne, [provided]: '// old\n', [board]: '// old\n' })
  expect(update(dir, { ...weekOne, [provided]: '// new\n', [board]: '// new\n' }).heldBack).toEqual([board])
  expect(filesOf(dir)).toMatchObject({ [provided]: '// new\n', [board]: '// old\n' })
})
