import { readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { listFiles, recordFile } from '../../../../cli/present/build/site-record.ts'
import { updateSite } from '../../../../cli/present/build/update-site.ts'
import { createTempDir } from '../../../support/temp-dir.ts'
import { writeFiles } from '../../support/class.ts'

type Files = Readonly<Record<string, string>>

let root: string
let siteDir: string
beforeEach(() => {
  root = createTempDir()
  siteDir = join(root, 'site')
})

function read(dir: string): Files {
  const paths = listFiles(dir).filter((path) => path !== recordFile)
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(dir, path), 'utf8')]))
}

const publish = (files: Files): Promise<readonly string[]> =>
  updateSite({ siteDir, build: async (dir) => writeFiles(dir, files) })

test('a rebuild removes outdated generated files and directories, and keeps everything else', async () => {
  await publish({ 'index.html': 'one', 'assets/one.js': '1', 'deck/index.html': 'deck' })
  const own = { CNAME: 'example.org', 'assets/logo.svg': 'logo' }
  writeFiles(siteDir, { ...own, '.git/HEAD': 'main' })
  const next = { 'index.html': 'two', 'assets/two.js': '2' }
  expect(await publish(next)).toEqual([])
  expect(read(siteDir)).toEqual({ ...next, ...own })
  expect(readdirSync(siteDir).sort()).toEqual(['.git', recordFile, 'CNAME', 'assets', 'index.html'])
})

test.each<[string, Files, string]>([
  ['a page that the user edited', { 'index.html': 'edited' }, 'index.html'],
  ['a file that the user added', { 'deck/index.html': 'mine' }, 'deck/index.html'],
  ['a file that blocks a directory', { deck: 'mine' }, 'deck'],
])('a rebuild refuses to overwrite %s, and changes nothing', async (_, own, name) => {
  await publish({ 'index.html': 'one', 'old.js': '1' })
  writeFiles(siteDir, own)
  const before = read(siteDir)
  await expect(publish({ 'index.html': 'two', 'deck/index.html': 'deck' })).rejects.toThrow(`${siteDir}: ${name}`)
  expect(read(siteDir)).toEqual(before)
})

test('a rebuild keeps and reports a custom 404 page and an obsolete file that the user edited', async () => {
  await publish({ '404.html': 'one', 'old.html': 'one' })
  const own = { '404.html': 'mine', 'old.html': 'mine' }
  writeFiles(siteDir, own)
  expect(await publish({ '404.html': 'two' })).toEqual([
    'Kept your version of old.html.',
    'Kept your version of 404.html.',
  ])
  await publish({ '404.html': 'three' })
  expect(read(siteDir)).toEqual(own)
})

test("line endings that git converted don't count as an edit", async () => {
  await publish({ 'index.html': 'one\n' })
  writeFiles(siteDir, { 'index.html': 'one\r\n' })
  await publish({ 'index.html': 'two\n' })
  expect(read(siteDir)).toEqual({ 'index.html': 'two\n' })
})

test("a rebuild doesn't write through a symbolic link", async () => {
  writeFiles(root, { 'elsewhere/a.js': 'mine', 'site/CNAME': '' })
  symlinkSync(join(root, 'elsewhere'), join(siteDir, 'assets'), 'junction')
  await expect(publish({ 'assets/b.js': 'new' })).rejects.toThrow(`${siteDir}: assets`)
})

test('a failed build leaves the old site in place', async () => {
  await publish({ 'index.html': 'one' })
  const build = async (dir: string): Promise<void> => {
    writeFiles(dir, { 'index.html': 'two' })
    throw new Error('broken deck')
  }
  await expect(updateSite({ siteDir, build })).rejects.toThrow('broken deck')
  expect(read(siteDir)).toEqual({ 'index.html': 'one' })
})

test("if the build record is corrupt, a rebuild takes every file for the user's", async () => {
  await publish({ 'index.html': 'one' })
  writeFiles(siteDir, { [recordFile]: '' })
  await expect(publish({ 'index.html': 'two' })).rejects.toThrow(`${siteDir}: index.html`)
  expect(read(siteDir)).toEqual({ 'index.html': 'one' })
})

test.each(['', 'mine'])("the user's own .nojekyll doesn't stop a build if it contains %j", async (text) => {
  writeFiles(siteDir, { '.nojekyll': text })
  await publish({ 'index.html': 'one', '.nojekyll': '' })
  expect(read(siteDir)).toEqual({ 'index.html': 'one', '.nojekyll': text })
})

test('a build publishes .nojekyll although it is a hidden file', async () => {
  await publish({ '.nojekyll': '' })
  expect(readdirSync(siteDir)).toContain('.nojekyll')
})
