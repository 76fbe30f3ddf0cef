import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { pagePath } from '../../../../apps/book/manual/links.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { requireLab } from '../../../../cli/labs/resolve-lab.ts'
import { boardStarters, messageBoardFiles } from '../../../../cli/labs/workspace/message-board-files.ts'
import { writeHistory } from '../../../../cli/labs/workspace/sync-files.ts'
import { classHistoryFile, uninstalledLabs, updateWorkspace } from '../../../../cli/labs/workspace/update-workspace.ts'
import { workspaceFiles } from '../../../../cli/labs/workspace/workspace-files.ts'
import { checkMessageBoard } from '../../../../cli/setup/packaging/check-starters.ts'
import { saveDownloadedStarters } from '../../../../cli/setup/save-downloaded-starters.js'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { messageBoard } from '../../../../course/labs/message-board.ts'
import { blobId } from '../../../../course/labs/starter.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import lock from '../../../../package-lock.json' with { type: 'json' }
import { dirWith } from '../../support/class.ts'
import { cliErrorOf, restoreAfterEach } from '../../support/fakes.ts'

restoreAfterEach()

const originals = Object.fromEntries(messageBoardFiles())
const board = 'labs/message-board/src/board.ts'

function copyWith(files: { readonly [path: string]: string } = {}): string {
  return dirWith({ ...originals, ...files })
}

test.each(Object.entries(boardStarters))('the blob ID of %s is up to date', (file, id) => {
  const text = readFileSync(join(projectRoot, messageBoard.dir, file), 'utf8')
  expect(id, 'Update boardStarters, or students will get the old starter from Git').toBe(blobId(text))
})

test("the project pins the repository's version of each dependency", () => {
  const { dependencies, devDependencies } = JSON.parse(originals['labs/message-board/package.json']!)
  const pinned = { ...dependencies, ...devDependencies }
  const dirOf = (name: string): string => `node_modules/${name === 'typescript' ? 'typescript-7' : name}`
  const locked = Object.keys(pinned).map((name) => [name, lock.packages[dirOf(name)].version])
  expect(pinned).toEqual(Object.fromEntries(locked))
})

test("the site's link leads to the README's page in the manual", () => {
  expect(messageBoard.page).toBe(`read/manual/${pagePath(`${messageBoard.dir}/README.md`)}`)
})

test.each([
  ['08-dos', true],
  ['03-gossip', false],
])('a workspace with only %s gets the project and a link to it: %s', (lab, isIncluded) => {
  const manifests = [findManifest(lab)]
  const files = new Map(workspaceFiles(manifests, manifests, createTempDir()))
  expect(files.has(board)).toBe(isIncluded)
  expect(String(files.get('README.md')).includes('(labs/message-board/README.md)')).toBe(isIncluded)
})

test('a ZIP download hands out the starters after its owner has solved them', () => {
  const dir = copyWith()
  saveDownloadedStarters(dir)
  appendFileSync(join(dir, board), '// solved\n')
  appendFileSync(join(dir, 'labs/message-board/test/puzzles/why-wont-it-connect.test.ts'), '// solved\n')
  expect(Object.fromEntries(messageBoardFiles(dir))).toEqual(originals)
})

test("warns that restoring a starter discards the user's edits", async () => {
  const dir = copyWith({ [board]: '// solved' })
  expect(await cliErrorOf(() => messageBoardFiles(dir))).toBe(
    `3 Couldn't find the original of ${board} in ${dir}.\n` +
      'Restore the file with Git, which discards your edits to it, or run this command in a new copy of Peerlab.',
  )
})

test("a class's project isn't reported as a lab that needs installing", () => {
  const dir = createTempDir()
  writeHistory(join(dir, classHistoryFile), new Map([[board, ['0']]]))
  expect(uninstalledLabs(dir)).toEqual([])
})

test("init updates a class's provided code, and keeps the student's board", () => {
  const main = 'labs/message-board/src/main.ts'
  const dir = copyWith({ [main]: '// old', [board]: '// solved' })
  writeHistory(join(dir, classHistoryFile), new Map([main, board].map((path) => [path, [blobId('// old')]])))
  expect(updateWorkspace(dir)).toEqual({ added: [], updated: [main], kept: [board] })
})

test.each([board, 'labs/message-board/src/sync.ts'])("packing refuses the presenter's own %s", (path) => {
  expect(() => checkMessageBoard(copyWith({ [path]: '// solved' }))).toThrow(path)
})

test('packing allows what installing and running the project leaves behind', () => {
  const leftovers = ['node_modules/libp2p/index.js', 'package-lock.json', '.boards/alice/key']
  const dir = copyWith(Object.fromEntries(leftovers.map((file) => [`${messageBoard.dir}/${file}`, ''])))
  expect(() => checkMessageBoard(dir)).not.toThrow()
})

test.each(['message-board', 'labs/message-board/'])("a lab command explains that %s isn't a lab", (name) => {
  expect(() => requireLab(name)).toThrow('is an npm project')
})
