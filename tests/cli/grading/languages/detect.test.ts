import { mkdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../../cli/grading/lab/starter.ts'
import { expectedFile } from '../../../../cli/grading/grading-job.ts'
import { writeFiles } from '../../../../cli/grading/languages/compiler.ts'
import {
  compiledStarter,
  detectInDirectory,
  detectLanguage,
  languagesOf,
} from '../../../../cli/grading/languages/index.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

restoreAfterEach()

const lab = findManifest('03-gossip')
const starters = {
  'gossip.ts': starterText(lab, 'gossip.ts'),
  'rust/src/gossip.rs': compiledStarter(lab, 'rust'),
  'go/gossip.go': compiledStarter(lab, 'go'),
}

const toFiles = (texts: Record<string, string>) => Object.entries(texts).map(([path, text]) => ({ path, text }))
const detect = (texts: Record<string, string>) => detectLanguage(lab, toFiles(texts))

describe('the language of a submission', () => {
  test('is the one with an edited main file, even if language.txt names an unchanged starter', () => {
    const found = detect({ ...starters, 'go/gossip.go': 'edited', 'language.txt': 'rust\n' })
    expect(found).toMatchObject({ language: 'go', isStarter: false })
  })

  test('ignores a starter that has only new comments and line endings', () => {
    const rust = `/* mine */ // mine\n${starters['rust/src/gossip.rs'].replaceAll('\n', '\r\n')}`
    expect(detect({ 'rust/src/gossip.rs': rust, 'go/gossip.go': 'edited' }).language).toBe('go')
  })

  test('follows language.txt when several languages have been edited', () => {
    expect(detect({ 'gossip.ts': 'edited', 'go/gossip.go': 'edited', 'language.txt': 'Go\r\n' })).toMatchObject({
      language: 'go',
    })
  })

  test('prefers TypeScript, then Rust, when several have been edited and there is no choice', () => {
    const edited = { 'gossip.rs': 'edited', 'gossip.go': 'edited' }
    expect(detect({ ...edited, 'gossip.ts': 'edited' }).language).toBe('ts')
    expect(detect({ ...edited, 'language.txt': 'zig' }).language).toBe('rust')
  })

  test('follows language.txt when nothing has been edited', () => {
    expect(detect({ ...starters, 'language.txt': 'rust' })).toMatchObject({ language: 'rust', isStarter: true })
  })

  test('is TypeScript for a lab that has no other starters', () => {
    const nat = findManifest('07-nat')
    expect(languagesOf(nat)).toEqual(['ts'])
    expect(detectLanguage(nat, toFiles({ [nat.files[0]!.replace('.ts', '.rs')]: 'edited' })).language).toBe('ts')
  })
})

test.each([
  ['main.go', 'gossip.go'],
  ['src/lib.rs', 'gossip.rs'],
  ['notes.txt', 'gossip.ts'],
])('a submission with only %s is told that %s is missing', (path, expected) => {
  const dir = createTempDir()
  writeFiles(dir, [{ path, text: '' }])
  expect(expectedFile(lab, dir)).toBe(expected)
})

describe('the source of a submission', () => {
  const pathsOf = (...paths: string[]) =>
    detect(Object.fromEntries(paths.map((path) => [path, 'edited']))).source!.files.map(({ path }) => path)

  test('includes Rust modules, but not the build script or build output', () => {
    const others = ['rust/build.rs', 'rust/Cargo.toml', 'rust/target/debug/out.rs', 'rust/tests/mine.rs']
    expect(pathsOf('rust/src/gossip.rs', 'rust/src/repair/mod.rs', ...others)).toEqual(['gossip.rs', 'repair/mod.rs'])
  })

  test.each([
    ['lib.rs', { 'rust/src/lib.rs': 'edited' }],
    ['lib.rs', { 'rust/src/lib.rs': 'pub mod gossip;', 'rust/src/gossip.rs': 'edited' }],
    ['lib.rs', { ...starters, 'rust/src/lib.rs': 'export!(Gossip);' }],
    ['gossip.rs', { 'rust/src/lib.rs': '// mod gossip;', 'rust/src/gossip.rs': 'edited' }],
  ])('has %s as the root of its crate (case %#)', (root, files) => {
    expect(detect(files).source!.main).toBe(root)
  })

  test('includes the files of one Go package, but not tests or assembly', () => {
    const others = ['go/gossip_test.go', 'go/_old.go', 'go/fast.s', 'go/go.mod', 'go/inner/inner.go']
    expect(pathsOf('go/gossip.go', 'go/repair.go', ...others)).toEqual(['gossip.go', 'repair.go'])
  })

  test('leaves out a stray Rust file whose name can’t be a module’s', () => {
    expect(pathsOf('gossip.rs', 'gossip (1).rs', 'Übung/old.rs')).toEqual(['gossip.rs'])
  })

  test('leaves out the Go files of other labs and older copies', () => {
    const gossip = starters['go/gossip.go']
    const others = { 'gossip (1).go': gossip, 'hello.go': compiledStarter(findManifest('00-hello'), 'go') }
    const { files } = detect({ 'gossip.go': gossip, 'seen.go': '', ...others }).source!
    expect(files.map(({ path }) => path)).toEqual(['gossip.go', 'seen.go'])
  })

  test.skipIf(process.platform === 'win32')('leaves out linked files and directories', () => {
    const dir = createTempDir()
    writeFiles(dir, toFiles({ 'lab/gossip.rs': 'edited', 'other/answer.rs': 'secret' }))
    mkdirSync(join(dir, 'lab', 'inner'))
    symlinkSync(join(dir, 'other'), join(dir, 'lab', 'linked'))
    symlinkSync(join(dir, 'other', 'answer.rs'), join(dir, 'lab', 'inner', 'answer.rs'))
    expect(detectInDirectory(lab, join(dir, 'lab')).source!.files).toEqual([{ path: 'gossip.rs', text: 'edited' }])
  })
})
