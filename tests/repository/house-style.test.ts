/** Style rules that the linter can't enforce. They apply to every tracked or unignored file. */
import { execFileSync } from 'node:child_process'
import { existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { readSource, isAddedByStudent } from '../support/read-source.ts'

const root = path.join(import.meta.dirname, '..', '..')

interface TextFile {
  readonly name: string
  readonly text: string
}

/** Skips deleted files, symlinked directories, binary files, and the frozen fixtures of released versions. */
function listFiles(): TextFile[] {
  const listed = execFileSync('git', ['ls-files', '-co', '--exclude-standard', '-z'], { cwd: root, encoding: 'utf8' })
  return listed
    .split('\0')
    .filter((name) => name !== '' && !/^tests\/released\/\w+\//.test(name))
    .filter((name) => !isAddedByStudent(name))
    .filter((name) => statSync(path.join(root, name), { throwIfNoEntry: false })?.isFile())
    .map((name) => ({ name, text: readSource(name) }))
    .filter(({ text }) => !text.includes('\0'))
}

// Without Git metadata, as in a downloaded archive, we can't tell project files from a student's own.
const files = existsSync(path.join(root, '.git')) ? listFiles() : []

const code = /\.[jt]s$/
/** A snapshot records a program's output, including its whitespace. */
const isHandwritten = (name: string): boolean => !name.includes('/snapshots/')
const doc = /^\/\*\*\n \* [A-Z][^]*?\n \*\//

/** Returns `file:line` for each matching line. */
function findMatches(pattern: RegExp, isChecked: (name: string) => boolean = () => true): string[] {
  return files
    .filter(({ name }) => isChecked(name))
    .flatMap(({ name, text }) =>
      text.split('\n').flatMap((line, i) => (pattern.test(line) ? [`${name}:${i + 1}`] : [])),
    )
}

function invalidNames(isValid: (name: string) => boolean): string[] {
  return files.map(({ name }) => name).filter((name) => !isValid(name))
}

describe.skipIf(files.length === 0)('house style', () => {
  it('no line has trailing whitespace', () => {
    expect(findMatches(/[ \t\r]$/, isHandwritten), 'Remove it, and save with LF line endings').toEqual([])
  })

  it('code is indented with spaces', () => {
    expect(
      findMatches(/\t/, (name) => code.test(name)),
      'Replace the tabs',
    ).toEqual([])
  })

  // The formatter wraps code at 120 columns but can't break long strings, so this limit catches those.
  it('no line of code exceeds 160 columns', () => {
    expect(
      findMatches(/^.{161,}$/u, (name) => code.test(name)),
      'Split the string',
    ).toEqual([])
  })

  it('every file ends with exactly one newline', () => {
    const invalid = files.filter(({ text }) => text !== '' && !/[^\n]\n$/.test(text))
    expect(invalid.map(({ name }) => name).filter(isHandwritten), 'Add or remove one').toEqual([])
  })

  // Vitest reports an obsolete inline snapshot, but not an obsolete file.
  it('every snapshot is named by a test beside its directory', () => {
    const unused = invalidNames((name) => {
      const [dir, snapshot] = name.split('/snapshots/')
      if (snapshot === undefined) return true
      const mention = new RegExp(`['\`/]${path.posix.parse(snapshot).name}['\`.]`)
      return files.some((file) => path.posix.dirname(file.name) === dir && mention.test(file.text))
    })
    expect(unused, "Delete the file, or spell out its name in the test's source").toEqual([])
  })

  it('only lab starter files contain to-do markers', () => {
    const words = ['TO' + 'DO', 'FIX' + 'ME']
    expect(
      findMatches(
        new RegExp(`\\b(?:${words.join('|')})\\b`),
        // markers.ts writes the to-do comments of generated starters, and task-place.ts and sync.ts look for them.
        (name) =>
          !/^(?:(?:tests\/new-module\/)?labs|sdk\/starters)\/|^cli\/labs\/starter\/markers\.ts$|\/task-place\.|^tools\/labs\/sync\./.test(
            name,
          ),
      ),
      'Do the work or open an issue, and remove the marker',
    ).toEqual([])
  })

  it('no file contains a machine-specific absolute path', () => {
    const folders = ['work', 'home', 'root', 'Users']
    expect(findMatches(new RegExp(`(?<![\\w.~-])/(?:${folders.join('|')})/`)), 'Use a relative path').toEqual([])
  })

  it('no file hard-codes a package registry URL', () => {
    expect(findMatches(/\/\/[\w.-]*registry[\w-]*\.\w|^\s*"resolved": "http|^registry\s*=/), 'Remove the URL').toEqual(
      [],
    )
  })

  it('code files have kebab-case names', () => {
    const kebab = /^[a-z0-9]+(?:-[a-z0-9]+)*(?:\.[a-z0-9]+(?:-[a-z0-9]+)*)*$/
    expect(
      invalidNames((name) => !code.test(name) || kebab.test(path.posix.basename(name))),
      'Rename the file',
    ).toEqual([])
  })

  it('every protocol file starts with a descriptive header comment', () => {
    const isProtocol = ({ name, text }: TextFile): boolean =>
      name.startsWith('engine/protocols/') && /^export class .* implements Protocol\b/m.test(text)
    const protocols = files.filter(isProtocol)
    expect(protocols.length).toBeGreaterThan(4)
    expect(protocols.filter(({ text }) => (doc.exec(text)?.[0].length ?? 0) < 100).map(({ name }) => name)).toEqual([])
  })

  it('no protocol file exceeds 200 lines', () => {
    const isProtocol = (name: string): boolean => name.startsWith('engine/protocols/') && !name.endsWith('/index.ts')
    const long = files.filter(({ name, text }) => isProtocol(name) && text.split('\n').length > 201)
    expect(
      long.map(({ name }) => name),
      'Split the file',
    ).toEqual([])
  })
})
