import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readManifests } from '../../cli/grading/lab/manifest.ts'
import { ProgressFile } from '../../cli/labs/progress.ts'
import { projectRoot, workspaceRoot } from '../../cli/shared/project.ts'
import { isUntouchedLab } from '../../course/labs/untouched.ts'
import { assertNoUserStateAccess } from '../support/guard-user-state.ts'

test('tests save progress outside the clone', () => {
  expect(new ProgressFile().path).not.toContain(projectRoot)
})

test("a test's child process uses the same temporary workspace", () => {
  const printed = execFileSync(process.execPath, ['-p', 'process.env.PEERLAB_WORKSPACE'], { encoding: 'utf8' })
  expect(printed.trim()).toBe(workspaceRoot)
})

test("tests see every lab's starter, whatever the user has written", () => {
  expect(readManifests().filter(({ id }) => !isUntouchedLab(workspaceRoot, id))).toEqual([])
})

// These files don't exist, so that a broken guard does no harm.
test.each([
  ['reads', '.peerlab/missing.json', readFileSync],
  ['deletes', '.peerlab/missing.json', rmSync],
  ['reads', 'labs/00-hello/missing.ts', readFileSync],
  ['deletes', 'labs/00-hello/missing.ts', rmSync],
])("a test fails if it %s the user's %s, even if it catches the error", (_, path, access) => {
  expect(() => access(join(projectRoot, path))).toThrow('belongs to the user')
  expect(assertNoUserStateAccess).toThrow(path)
})
