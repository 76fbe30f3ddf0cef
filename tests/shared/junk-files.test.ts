import { readdirSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { isAbsolute, join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { buildDirOf } from '../../cli/shared/build-cache.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import manifest from '../../package.json' with { type: 'json' }
import { copyDirectory } from '../../shared/copy-directory.ts'
import { junkPatterns, npmJunkRule } from '../../shared/junk-files.ts'
import { filesUnder } from '../../shared/list-files.ts'
import { replaceEmptyDirectory } from '../../shared/replace-path.ts'
import { writeFiles } from '../cli/support/class.ts'
import { createTempDir } from '../support/temp-dir.ts'

const systemFiles = ['.DS_Store', '._a.ts', '__MACOSX/a.ts', 'Thumbs.db', 'desktop.ini', '.directory']
const editorFiles = ['a.ts~', '.a.ts.swp', '.a.ts.swo', '#a.ts#', '.#a.ts', '.~lock.a.csv#', '~$a.xlsx']
const junk = [...systemFiles, ...editorFiles]
const sources = ['#1.md', '.npmrc', 'Thumbs.db.ts', '_a.ts', 'a.swf', 'a.ts']

function write(dir: string, names: readonly string[]): string {
  writeFiles(dir, Object.fromEntries(names.map((name) => [name, name])))
  return dir
}

test('a listing has only the real files', () => {
  const dir = write(createTempDir(), [...sources, ...junk])
  expect(filesUnder(dir)).toEqual(sources.map((name) => join(dir, name)))
})

test('a copy has only the real files, even if the directory itself is named like a backup', () => {
  const copy = createTempDir()
  copyDirectory(write(join(createTempDir(), 'slides~'), [...sources, ...junk]), copy)
  expect(readdirSync(copy).sort()).toEqual(sources)
})

/** A build's sources are relative to the project, and on Windows, no such path leads to another drive. */
const isOnAnotherDrive = isAbsolute(relative(projectRoot, tmpdir()))

test.skipIf(isOnAnotherDrive)("a build's cache key ignores junk, but not other dotfiles", () => {
  const dir = write(createTempDir(), ['a.ts'])
  const key = (): string => buildDirOf({ name: 'test', sources: [relative(projectRoot, dir)] })
  const original = key()
  write(dir, junk)
  expect(key()).toBe(original)
  write(dir, ['.env'])
  expect(key()).not.toBe(original)
})

test('a directory with only junk is replaced like an empty one, and nothing in it is lost', () => {
  const target = write(createTempDir(), ['.DS_Store', 'notes~'])
  replaceEmptyDirectory(write(createTempDir(), ['a.ts']), target)
  expect(readdirSync(target).sort()).toEqual(['.DS_Store', 'a.ts', 'notes~'])
})

test('.gitignore and the package leave out the same files', () => {
  expect(readFileSync(join(projectRoot, '.gitignore'), 'utf8')).toContain(junkPatterns.join('\n'))
  expect(manifest.files.at(-1)).toBe(npmJunkRule)
})
