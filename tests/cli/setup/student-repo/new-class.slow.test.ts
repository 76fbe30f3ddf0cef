/**
 * Tests `peerlab class new` with most of the project's files hidden. new-class.students-repository.slow.test.ts copies them
 * all.
 */
import { execFileSync } from 'node:child_process'
import fs, { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it, vi } from 'vitest'
import { createOrUpdateClass, type NewClassRequest } from '../../../../cli/setup/student-repo/new-class.ts'
import { chooseAnswers } from '../../../../cli/labs/answers-choice.ts'
import { UsageError } from '../../../../cli/shared/failure.ts'
import { projectRoot, workspaceRoot } from '../../../../cli/shared/project.ts'
import { captureOutput, writeFiles } from '../../support/class.ts'
import { replaceBuiltin } from '../../support/replace-builtin.ts'
import { labsFolder } from '../../../../cli/grading/lab/lab-folders.ts'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { starterFiles } from '../../../../cli/labs/workspace/workspace-files.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

/** The copy of the labs under `labsFolder` has no test files. */
const testFiles = new Map(
  ['00-hello', '03-gossip', '03-gossip-challenge']
    .flatMap((lab) => starterFiles(findManifest(lab)))
    .filter(([path]) => path.endsWith('.test.ts'))
    .map(([path, text]) => [join(projectRoot, path), Buffer.from(text)]),
)

let folder: string
const at = (name: string): string => join(folder, name)
const read = (name: string): string => readFileSync(at(name), 'utf8')
beforeEach(() => {
  folder = createTempDir()
  rmSync(join(workspaceRoot, '.peerlab', 'no-answers.txt'), { force: true })
})

/** @param env environment variables to override */
function make(
  name: string,
  more: Partial<NewClassRequest> = {},
  env: { readonly [name: string]: string } = {},
): string {
  const list = fs.readdirSync as (path: string, options?: object) => (string | fs.Dirent)[]
  const isVisible = (entry: string | fs.Dirent): boolean =>
    typeof entry === 'string' || /^(?:protocols|gossip\.ts|lab\.ts)$/.test(entry.name)
  const restore = replaceBuiltin(fs, 'readdirSync', (path: string, options?: object) =>
    list(path, options).filter((entry) => !String(path).startsWith(projectRoot) || isVisible(entry)),
  )
  // Some of these tests disable Git, which is how Peerlab would recover the starter of a solved lab.
  const readFile = fs.readFileSync
  const restoreRead = replaceBuiltin(
    fs,
    'readFileSync',
    (path, options) =>
      testFiles.get(path) ??
      readFile(
        typeof path === 'string' && /labs.[\w-]+.[\w-]+\.ts$/.test(path)
          ? path.replace(join(projectRoot, 'labs'), labsFolder)
          : path,
        options,
      ),
  )
  for (const [variable, value] of Object.entries(env)) vi.stubEnv(variable, value)
  try {
    const { context, said } = captureOutput()
    createOrUpdateClass(context, { folder: at(name), key: at('secret/key'), labs: 'gossip', ...more })
    return said()
  } finally {
    restore()
    restoreRead()
    vi.unstubAllEnvs()
  }
}

it("creates the same commit regardless of the instructor's git settings, and reuses an existing grading key", () => {
  const git = (name: string, ...args: string[]): string =>
    execFileSync('git', args, { cwd: at(name), encoding: 'utf8' }).trim()
  const said = make('first')
  const key = read('secret/key')
  const commit = git('first', 'rev-parse', 'HEAD')
  expect(said).toContain(`${at('first')} (commit ${commit.slice(0, 10)}).\n`)
  expect(said).toContain('Keep a backup of this file')
  expect(key).toMatch(/^[0-9a-f]{64}\n$/)
  if (process.platform !== 'win32') expect(statSync(at('secret/key')).mode & 0o777).toBe(0o600)
  expect(git('first', 'log', '--all', '--format=%an <%ae> %at')).toBe('Peerlab <peerlab@localhost> 946684800')
  expect(git('first', 'status', '--porcelain')).toBe('')
  // An empty directory is treated like a missing one.
  mkdirSync(at('again'))
  expect(make('again', {}, { GIT_DIR: at('other'), GIT_AUTHOR_NAME: 'Ann' })).toContain('Using the existing key')
  expect(read('secret/key')).toEqual(key)
  expect(git('again', 'rev-parse', 'HEAD')).toEqual(commit)
  expect(readdirSync(folder).sort()).toEqual(['again', 'first', 'secret'])
})

it('"class new" writes the student repository even if git isn\'t installed, and lists the files that resemble a solution', () => {
  const said = make('students', {}, { PATH: folder })
  expect(said).toContain("no commit, because git wasn't found")
  expect(said.match(/^ {2}.*/gm)).toEqual([
    expect.stringMatching(/^ {2}engine\/protocols\/gossip\.ts: [1-9]\d+% of 03-gossip$/),
  ])
  const paths = ['.gitignore', '.github/workflows/labs.yml', 'engine/lab.ts', 'labs/03-gossip/gossip.ts', 'README.md']
  expect([...paths, '.git', 'labs/00-hello'].filter((path) => existsSync(at(`students/${path}`)))).toEqual(paths)
  expect(read('students/package.json')).toContain('"test": "peerlab grade"')
  expect(make('other', { labs: 'hello' }, { PATH: folder })).not.toContain('parts of a solution')
})

const hintParts = (lab) => [...new Set(read(`students/labs/${lab}/tasks.md`).match(/### (?:Hint|Answer)|```/g))]

it('withholds the answers by default, also from a lab that is added later', () => {
  make('students')
  expect(make('students', { labs: 'eclipse' })).toContain('The hints have no answers')
  expect(['03-gossip', '05-eclipse'].flatMap(hintParts)).toEqual(['### Hint', '### Hint'])
})

it('keeps the answers in a repository that has them, until the instructor withholds them', () => {
  make('students', { answers: true })
  make('students', { labs: 'eclipse' })
  expect(hintParts('05-eclipse')).toContain('### Answer')
  expect(make('students', { answers: false })).toContain('Earlier commits')
  expect(hintParts('05-eclipse')).toEqual(['### Hint'])
})

it('makes the workspace withhold the answers for as long as the repository does', () => {
  make('students')
  expect(chooseAnswers(undefined).note).toContain(`because you withhold them in ${at('students')}.`)
  make('students', { answers: true })
  expect(chooseAnswers(undefined).answers).toBe(true)
})

it("asks coding assistants to stay out of the answers that there are, and keeps the instructor's edits", () => {
  make('students', { answers: true })
  expect(read('students/AGENTS.md')).toMatch(/`labs\/\*\/tasks.md`.* contain the answers/)
  make('students', { answers: false })
  expect(read('students/AGENTS.md')).toContain('hints have no answers')
  writeFiles(at('students'), { 'AGENTS.md': 'Mine' })
  make('students', { answers: true })
  expect(make('students', { agentsMd: false })).toContain('Kept AGENTS.md')
  expect(read('students/AGENTS.md')).toBe('Mine')
})

it('leaves out an AGENTS.md that was omitted or deleted, until the instructor asks for it', () => {
  const hasFileAfter = (more: Partial<NewClassRequest>): boolean => {
    make('students', more)
    return existsSync(at('students/AGENTS.md'))
  }
  expect([{ agentsMd: false }, {}, { agentsMd: true }].map(hasFileAfter)).toEqual([false, false, true])
  rmSync(at('students/AGENTS.md'))
  expect(hasFileAfter({ agentsMd: true })).toBe(true)
  rmSync(at('students/AGENTS.md'))
  expect([{}, {}].map(hasFileAfter)).toEqual([false, false])
  expect(execFileSync('git', ['status', '--porcelain'], { cwd: at('students'), encoding: 'utf8' })).toBe('')
})

it('adds a lab to an existing student repository, and refuses to create a second grading key', () => {
  make('students')
  expect(() => make('students', { key: at('typo') })).toThrow("a new key would change this class's grades")
  expect(make('students', { labs: 'eclipse' })).toContain('New labs: 05-eclipse.')
  expect(readdirSync(at('students/labs/05-eclipse'))).toContain('attacker.ts')
  expect(read('students/README.md')).toMatch(/\[03-gossip\].*\n.*\[03-gossip-challenge\].*\n.*\[05-eclipse\]/)
})

it.each([
  ['a non-empty directory', 'full', 'secret/key', "isn't empty"],
  ['a file', 'file', 'secret/key', 'is a file'],
  ['a key inside the repository', 'fourth', 'fourth/key', 'would be inside the student repository'],
  [
    'a key that a symlink puts inside the repository',
    'full/new',
    'link/new/key',
    'would be inside the student repository',
  ],
  ['a key that is too short', 'fourth', 'file', "so that students can't guess it"],
])('rejects %s and changes nothing', (_, name, key, expected) => {
  writeFiles(folder, { 'full/mine.txt': 'mine', file: 'mine' })
  symlinkSync(at('full'), at('link'), 'junction')
  expect(() => make(name, { key: at(key) })).toThrow(UsageError)
  expect(() => make(name, { key: at(key) })).toThrow(expected)
  expect(readdirSync(folder).sort()).toEqual(['file', 'full', 'link'])
  expect(read('full/mine.txt')).toBe('mine')
  expect(read('file')).toBe('mine')
})

it('requires a grading key and a target directory outside the project', () => {
  expect(() => createOrUpdateClass(captureOutput().context, { folder: at('students') })).toThrow('needs a secret key')
  expect(() => make('', { folder: join(projectRoot, 'dist', 'students') })).toThrow("is inside Peerlab's own directory")
})
