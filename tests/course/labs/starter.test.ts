import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { saveDownloadedStarters } from '../../../cli/setup/save-downloaded-starters.js'
import { maxPoints, type Manifest } from '../../../course/labs/manifest.ts'
import { blobId, findStarter, savedStarterPath } from '../../../course/labs/starter.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const starter = '// Zoë\nexport {}\n'

test('findStarter reads an unmodified starter from disk, and recovers a modified or deleted one from a saved copy or git', () => {
  const root = createTempDir()
  const file = join(root, 'labs', 'one', 'a.ts')
  const manifest = { id: 'one', starter: { 'a.ts': blobId(starter) } } as unknown as Manifest
  const find = (): string | undefined => findStarter(root, manifest, 'a.ts')
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: root, input: starter, encoding: 'utf8' })
  mkdirSync(join(file, '..'), { recursive: true })
  writeFileSync(file, starter)
  expect(find()).toBe(starter)
  writeFileSync(join(file, '..', 'manifest.json'), JSON.stringify(manifest))
  saveDownloadedStarters(root)
  writeFileSync(file, 'my work')
  saveDownloadedStarters(root)
  expect(find()).toBe(starter)
  writeFileSync(savedStarterPath(root, blobId(starter)), starter.slice(0, 3))
  expect(find()).toBeUndefined()
  git('init', '--quiet', '--template=')
  expect(git('hash-object', '-w', '--stdin').trim()).toBe(blobId(starter.replaceAll('\n', '\r\n')))
  expect(find()).toBe(starter)
  rmSync(file)
  expect(find()).toBe(starter)
})

test("maxPoints sums the points of a lab's tasks", () => {
  expect(maxPoints({ tasks: [{ points: 60 }, { points: 0 }, { points: 15 }] } as unknown as Manifest)).toBe(75)
})
