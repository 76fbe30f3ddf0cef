import { spawn, spawnSync } from 'node:child_process'
import { on } from 'node:events'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { projectRoot } from '../../../cli/shared/project.ts'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const script = join(projectRoot, 'cli', 'bin', 'update.js')
const solved = 'labs/07-nat/punch.ts'
const untouched = 'labs/08-dos/dos.ts'
const checks = 'labs/07-nat/contract/index.ts'
const identity = ['-c', 'user.name=Ann', '-c', 'user.email=a@example.org']

let origin: string
let clone: string

beforeEach(() => {
  const dir = createTempDir()
  origin = join(dir, 'origin')
  clone = join(dir, 'a clone')
  git(dir, 'init', '--initial-branch=main', origin)
  write(origin, 'cli/bin/peerlab.js', '')
  write(origin, '.gitignore', '.peerlab/')
  release('v1')
  git(dir, 'clone', origin, clone)
})

describe.each([
  ['uncommitted', () => {}, ` M ${solved}\n`],
  ['staged', () => git(clone, 'add', '--all'), `M  ${solved}\n`],
  ['committed', () => commit(clone), ''],
])('with %s work', (_state, save, status) => {
  beforeEach(() => {
    write(clone, solved, 'my solution')
    save()
  })

  it('keeps the work and updates everything else, twice in a row', () => {
    for (const version of ['v2', 'v3']) {
      release(version)
      expect(update()).toMatchObject({ status: 0, stdout: expect.stringContaining(solved) })
      expect(read(solved)).toBe('my solution')
      for (const path of [untouched, checks, `.peerlab/new/${solved}`]) expect(read(path)).toBe(version)
      expect(git(clone, 'status', '--porcelain')).toBe(status)
    }
    expect(update().stdout).toContain('already up to date')
  })

  it('keeps the work when the update deletes its starter', () => {
    git(origin, 'rm', solved, untouched)
    commit(origin)
    expect(update().status).toBe(0)
    expect(read(solved)).toBe('my solution')
    expect(existsSync(join(clone, untouched))).toBe(false)
  })

  it('changes nothing if a course file has changed on both sides', () => {
    write(clone, checks, 'my checks')
    save()
    release('v2')
    expect(update()).toMatchObject({ status: 3, stderr: expect.stringContaining(`new version: ${checks}.`) })
    expect([solved, checks, untouched].map(read)).toEqual(['my solution', 'my checks', 'v1'])
  })
})

it("keeps a branch's commits and the edits made since", () => {
  git(clone, 'switch', '--create', 'work')
  write(clone, solved, 'first try')
  write(clone, 'notes.md', 'my notes')
  commit(clone)
  write(clone, solved, 'second try')
  release('v2')
  expect(update().status).toBe(0)
  expect([solved, 'notes.md', untouched].map(read)).toEqual(['second try', 'my notes', 'v2'])
  expect(git(clone, 'show', `work:${solved}`)).toBe('first try')
})

it.each(['labs/07-nat/größe [1].ts', '.vscode/settings.json'])(
  'keeps an untracked %s when the update adds one',
  (path) => {
    write(clone, path, 'mine')
    write(origin, path, 'ours')
    commit(origin)
    expect(update().status).toBe(0)
    expect(read(path)).toBe('mine')
  },
)

it("keeps a student's edited, new, and ignored test files", () => {
  const [edited, created, ignored] = ['07-nat/punch', '07-nat/contract/mine', '08-dos/dos'].map(
    (name) => `labs/${name}.test.ts`,
  )
  write(origin, edited, 'checks\nexample\n')
  commit(origin)
  update()
  write(clone, '.git/info/exclude', ignored)
  for (const path of [edited, created, ignored]) {
    write(clone, path, 'checks\n')
    write(origin, path, 'checks\nnew example\n')
  }
  commit(origin)
  expect(update().status).toBe(0)
  expect([edited, created, ignored].map(read)).toEqual(['checks\n', 'checks\n', 'checks\n'])
  expect(read(`.peerlab/new/${ignored}`)).toBe('checks\nnew example\n')
})

it('replaces a file with a directory, and a directory with a file', () => {
  git(origin, 'rm', '-r', untouched, 'labs/07-nat/contract')
  write(origin, `${untouched}/index.ts`, 'v2')
  write(origin, 'labs/07-nat/contract', 'v2')
  commit(origin)
  expect(update().status).toBe(0)
  expect(git(clone, 'status', '--porcelain')).toBe('')
})

describe('after an interruption', () => {
  it('finishes, although files are new, half-written, or missing, Git is locked, and upstream has moved on', () => {
    write(clone, solved, 'my solution')
    write(origin, 'temporary/new.ts', 'v2')
    release('v2')
    git(origin, 'rm', '-r', 'temporary')
    release('v3')
    write(clone, 'temporary/new.ts', 'v2')
    write(clone, checks, 'v2')
    write(clone, untouched, 'v')
    rmSync(join(clone, 'cli/bin/peerlab.js'))
    write(origin, 'cli/bin/peerlab.js', 'v3')
    commit(origin)
    for (const name of ['index', 'refs/heads/main', 'refs/remotes/origin/main']) write(clone, `.git/${name}.lock`, '')
    write(clone, '.peerlab/update/1-1/index', '')
    expect(update()).toMatchObject({ status: 0 })
    expect([solved, checks, untouched].map(read)).toEqual(['my solution', 'v3', 'v3'])
    expect(git(clone, 'status', '--porcelain')).toBe(` M ${solved}\n`)
    expect(existsSync(join(clone, '.peerlab/update'))).toBe(false)
  })

  it("doesn't remove the lock of a Git command that's still running", async () => {
    release('v2')
    const holder = spawn('git', ['update-ref', '--stdin'], { cwd: clone })
    onTestFinished(() => void holder.kill())
    holder.stdin.write('start\nupdate refs/heads/other HEAD\nprepare\n')
    for await (const [output] of on(holder.stdout, 'data')) if (String(output).includes('prepare: ok')) break
    expect(update()).toMatchObject({ status: 3, stderr: expect.stringContaining('other.lock') })
    expect(read(checks)).toBe('v1')
  })
})

it('restores a deleted starter that has a new version', () => {
  rmSync(join(clone, untouched))
  release('v2')
  update()
  expect(read(untouched)).toBe('v2')
})

it('runs from standard input, in a clone that predates the script', () => {
  write(clone, solved, 'my solution')
  release('v2')
  run(join(clone, 'labs'), [process.execPath, '--input-type=module'], readFileSync(script, 'ascii'))
  expect([solved, untouched].map(read)).toEqual(['my solution', 'v2'])
})

it('explains how to recover from the conflicts of "git stash pop"', () => {
  write(clone, solved, 'my solution')
  release('v2')
  git(clone, 'stash')
  git(clone, 'pull')
  run(clone, ['git', 'stash', 'pop'])
  expect(errorLines()).toEqual([
    `Error: These files have unresolved conflicts: ${solved}.`,
    'If "git stash pop" caused them, get your version back with: git checkout stash -- <file>',
    "That overwrites the file, so copy it first if you've edited it since.",
  ])
  git(clone, 'checkout', 'stash', '--', solved)
  expect(update().status).toBe(0)
  expect(read(solved)).toBe('my solution')
})

it.each(['merge', 'rebase'])('warns that aborting a %s can discard edits', (operation) => {
  write(clone, solved, 'my solution')
  commit(clone)
  release('v2')
  git(clone, 'fetch')
  run(clone, ['git', ...identity, operation, 'origin/main'])
  expect(errorLines()).toEqual([
    `Error: A Git ${operation} is in progress.`,
    `Finish it or run "git ${operation} --abort", and then update again.`,
    `Aborting can discard the edits that you've made since the ${operation} began, so copy those files first.`,
  ])
})

it('warns that checking out a course file discards its uncommitted edits', () => {
  write(clone, checks, 'my checks')
  release('v2')
  expect(errorLines().at(-1)).toBe("The checkout also discards the file's uncommitted edits, so set those aside first.")
})

function errorLines(): string[] {
  return update().stderr.trimEnd().split('\n')
}

function update() {
  return run(clone, [process.execPath, script])
}

function release(version: string): void {
  for (const path of [solved, untouched, checks]) write(origin, path, version)
  commit(origin)
}

function commit(dir: string): void {
  git(dir, 'add', '--all')
  git(dir, 'commit', '--message', 'Work')
}

function git(cwd: string, ...args: string[]): string {
  const { status, stdout, stderr } = run(cwd, ['git', ...identity, ...args])
  expect(status, stderr).toBe(0)
  return stdout
}

/** Runs a command without the user's Git settings. */
function run(cwd: string, [program, ...args]: readonly string[], input = '') {
  const env = { PATH: process.env['PATH'], HOME: cwd, GIT_CONFIG_NOSYSTEM: '1' }
  return spawnSync(program!, args, { cwd, env, input, encoding: 'utf8' })
}

function write(dir: string, path: string, text: string): void {
  writeAtomically(join(dir, path), text, { flush: false })
}

function read(path: string): string {
  return readFileSync(join(clone, path), 'utf8')
}
