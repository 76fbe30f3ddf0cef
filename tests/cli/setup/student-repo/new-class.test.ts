/** `peerlab class new` on a project that seems to have only a few files. students-repository.test.ts copies all of it. */
import { execFileSync } from 'node:child_process'
import fs, {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { newClass, type NewClassRequest } from '../../../../cli/setup/student-repo/new-class.ts'
import { WrongUse } from '../../../../cli/shared/failure.ts'
import { projectRoot } from '../../../../cli/shared/project.ts'
import { listening, writeFiles } from '../../support/class.ts'
import { replaceBuiltin } from '../../support/replace-builtin.ts'

let folder: string
const at = (name: string): string => join(folder, name)
const read = (name: string): string => readFileSync(at(name), 'utf8')
beforeEach(() => void (folder = realpathSync(mkdtempSync(join(tmpdir(), 'peerlab-new-class-')))))
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** @param env what differs in the environment */
function make(
  name: string,
  more: Partial<NewClassRequest> = {},
  env: { readonly [name: string]: string } = {},
): string {
  const list = fs.readdirSync as (path: string, options?: object) => (string | fs.Dirent)[]
  const isSeen = (entry: string | fs.Dirent): boolean =>
    typeof entry === 'string' || /^(?:protocols|gossip\.ts|lab\.ts)$/.test(entry.name)
  const restore = replaceBuiltin(fs, 'readdirSync', (path: string, options?: object) =>
    list(path, options).filter((entry) => !String(path).startsWith(projectRoot) || isSeen(entry)),
  )
  for (const [variable, value] of Object.entries(env)) vi.stubEnv(variable, value)
  try {
    const { context, said } = listening()
    newClass(context, { folder: at(name), key: at('secret/key'), labs: 'gossip', ...more })
    return said()
  } finally {
    restore()
    vi.unstubAllEnvs()
  }
}

it("the same files give the same commit, whatever the instructor's git is set to, and the key stays", () => {
  const git = (name: string, ...args: string[]): string =>
    execFileSync('git', args, { cwd: at(name), encoding: 'utf8' }).trim()
  const said = make('first')
  const [key, commit] = [read('secret/key'), git('first', 'rev-parse', 'HEAD')]
  expect(said).toContain(`${at('first')}, commit ${commit.slice(0, 10)}.\n`)
  expect(said).toContain('which is new')
  expect(key).toMatch(/^[0-9a-f]{64}\n$/)
  if (process.platform !== 'win32') expect(statSync(at('secret/key')).mode & 0o777).toBe(0o600)
  expect(git('first', 'log', '--all', '--format=%an <%ae> %at')).toBe('Peerlab <peerlab@localhost> 946684800')
  expect(git('first', 'status', '--porcelain')).toBe('')
  // An empty folder is as good as none.
  mkdirSync(at('again'))
  expect(make('again', {}, { GIT_DIR: at('other'), GIT_AUTHOR_NAME: 'Ann' })).toContain('which was not changed')
  expect(read('secret/key')).toEqual(key)
  expect(git('again', 'rev-parse', 'HEAD')).toEqual(commit)
  expect(readdirSync(folder).sort()).toEqual(['again', 'first', 'secret'])
})

it('without git there is a repository all the same, and only files that resemble a solution are named', () => {
  const said = make('students', {}, { PATH: folder })
  expect(said).toContain('without git, which was not found')
  expect(said.match(/^ {2}.*/gm)).toEqual([
    expect.stringMatching(/^ {2}engine\/protocols\/gossip\.ts: [1-9]\d+ % of 03-gossip$/),
  ])
  const paths = ['.gitignore', '.github/workflows/labs.yml', 'engine/lab.ts', 'labs/03-gossip/gossip.ts', 'README.md']
  expect([...paths, '.git', 'labs/00-hello'].filter((path) => existsSync(at(`students/${path}`)))).toEqual(paths)
  expect(read('students/package.json')).toContain('"test": "peerlab grade"')
  expect(make('other', { labs: 'hello' }, { PATH: folder })).not.toContain('parts of a solution')
})

it('adds a lab to an existing repository, and refuses to create a second key for it', () => {
  make('students')
  expect(() => make('students', { key: at('typo') })).toThrow("a new key would change this class's grades")
  expect(make('students', { labs: 'eclipse' })).toContain('New labs: 05-eclipse.')
  expect(readdirSync(at('students/labs/05-eclipse'))).toContain('attacker.ts')
  expect(read('students/README.md')).toMatch(/\[03-gossip\].*\n.*\[05-eclipse\]/)
})

it.each([
  ['a folder that is not empty', 'full', 'secret/key', 'is not empty'],
  ['a file', 'file', 'secret/key', 'is a file'],
  ['a key inside of it', 'fourth', 'fourth/key', 'would be in the students'],
  ['a key that a link puts inside of it', 'full/new', 'link/new/key', 'would be in the students'],
  ['a key that is too short', 'fourth', 'file', 'could be guessed'],
])('%s is refused, and nothing changes', (_, name, key, why) => {
  writeFiles(folder, { 'full/mine.txt': 'mine', file: 'mine' })
  symlinkSync(at('full'), at('link'), 'junction')
  expect(() => make(name, { key: at(key) })).toThrow(WrongUse)
  expect(() => make(name, { key: at(key) })).toThrow(why)
  expect(readdirSync(folder).sort()).toEqual(['file', 'full', 'link'])
  expect(read('full/mine.txt')).toBe('mine')
  expect(read('file')).toBe('mine')
})

it('a class needs a key, and a folder outside of the project', () => {
  expect(() => newClass(listening().context, { folder: at('students') })).toThrow('needs a secret key')
  expect(() => make('', { folder: join(projectRoot, 'dist', 'students') })).toThrow(
    'is in the folder of Peerlab itself',
  )
})
