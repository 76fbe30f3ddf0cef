/**
 * `npm run update [remote/branch]`: like `git pull`, but a lab file that the student has changed stays exactly as it is,
 * whether or not it's committed. Merging a new starter into a solution line by line would break it.
 *
 * We never write to such a file, and we replace the others atomically, so an interruption can't lose work or damage this
 * script. The next run recognizes the new files by their content, and finishes the update.
 *
 * A clone that doesn't have this script yet pipes it from `git show` into Node, so it must be plain ASCII
 * JavaScript that imports only Node's modules.
 */
import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { dirname, join, resolve } from 'node:path'

const couldNotRun = 3
/** The same directory that `peerlab init` uses in a package's workspace. */
const newVersionsDir = '.peerlab/new'
/** Has a directory for each run that hasn't ended. It's in the clone, because a rename can't cross file systems. */
const runsDir = '.peerlab/update'
const runDir = `${runsDir}/${process.pid}-${Date.now()}`
/** Lab files and editor settings. A lab's checks and manifest don't count, because they have to match the rest. */
const studentFile = /^labs\/(?:[^/]+\/(?!contract\/|manifest\.json$)|.*\.test\.ts$)|^\.vscode\//
/** Git's status letter for a deleted file, which we also use in place of its blob ID. */
const deleted = 'D'
const lockTimeoutMs = 1500
const lockPollIntervalMs = 100

try {
  enterClone()
  run()
} catch (error) {
  console.error(`Error: ${error.message}`)
  if (error.code !== undefined) console.error("Your work wasn't changed. Fix that, and update again.")
  process.exitCode = couldNotRun
}

function run() {
  const wasKilled = listDirectory(runsDir).length > 0
  const hadStaleLocks = removeStaleLocks(wasKilled)
  fs.mkdirSync(runDir, { recursive: true })
  try {
    update(fetchUpstream(process.argv.slice(2)), wasKilled || hadStaleLocks)
    remove(runsDir)
  } finally {
    remove(runDir)
  }
}

function enterClone() {
  const root = tryGit(['rev-parse', '--show-toplevel'])
  if (root === undefined || tryGit(['cat-file', '-e', 'HEAD:cli/bin/peerlab.js']) === undefined) {
    fail(
      `${process.cwd()} isn't a Git clone of Peerlab, or Git isn't installed.`,
      'Get a new copy of Peerlab, and copy the files that you wrote into its labs directory.',
    )
  }
  process.chdir(root)
  const operations = { MERGE_HEAD: 'merge', 'rebase-merge': 'rebase', 'rebase-apply': 'rebase' }
  for (const [marker, operation] of Object.entries(operations)) {
    if (fs.existsSync(gitPath(marker)))
      fail(
        `A Git ${operation} is in progress.`,
        `Finish it or run "git ${operation} --abort", and then update again.\n` +
          `Aborting can discard the edits that you've made since the ${operation} began, so copy those files first.`,
      )
  }
  const unmerged = listChanges('--diff-filter=U')
  if (unmerged.length > 0) {
    fail(
      `These files have unresolved conflicts: ${unmerged.join(', ')}.`,
      'If "git stash pop" caused them, get your version back with: git checkout stash -- <file>\n' +
        "That overwrites the file, so copy it first if you've edited it since.",
    )
  }
}

/** Removes the locks that a killed Git process has left, and returns whether there were any. */
function removeStaleLocks(wasKilled) {
  const candidates = ['index.lock', 'HEAD.lock', 'packed-refs.lock', 'shallow.lock'].map(gitPath)
  let locks = [...candidates, ...listFiles(gitPath('refs')).filter((path) => path.endsWith('.lock'))]
  // An editor takes the lock for a moment whenever it refreshes its Git status.
  for (let waitedMs = 0; waitedMs <= lockTimeoutMs; waitedMs += lockPollIntervalMs) {
    locks = locks.filter((path) => fs.existsSync(path))
    if (locks.length === 0) return false
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, lockPollIntervalMs)
  }
  // Where we can't list processes, we only remove what our own killed run may have left.
  const isStale = fs.existsSync('/proc/self/cwd') ? !isGitRunningHere() : wasKilled
  if (!isStale) {
    fail(
      'Another Git command seems to be running in this clone, so nothing was updated.',
      `Let it finish, and update again. If there is none, delete ${locks.join(' and ')} first.`,
    )
  }
  for (const path of locks) remove(path)
  return true
}

function isGitRunningHere() {
  return fs.readdirSync('/proc').some((pid) => {
    try {
      const isGit = fs.readFileSync(`/proc/${pid}/comm`, 'utf8').trim() === 'git'
      return isGit && `${fs.readlinkSync(`/proc/${pid}/cwd`)}/`.startsWith(`${process.cwd()}/`)
    } catch {
      return false // It isn't a process, or it has just exited.
    }
  })
}

/** Fetches the branch to update from, and returns its name. */
function fetchUpstream(args) {
  const upstream = args.join(' ') || tryGit(['rev-parse', '--abbrev-ref', '@{upstream}']) || 'origin/HEAD'
  const [remote] = upstream.split('/')
  const isRemote = git(['remote']).split('\n').includes(remote)
  if (isRemote && spawnSync('git', ['fetch', remote], { stdio: 'inherit' }).status !== 0)
    fail(`Couldn't fetch from ${remote}, so nothing was updated.`, "Fix the problem in Git's output, and update again.")
  if (!isRemote || tryGit(['merge-base', 'HEAD', upstream]) === undefined) {
    fail(
      `"${upstream}" isn't a remote branch that shares this clone's history.`,
      'Name a branch that "git branch --remotes" lists, as in: npm run update origin/main',
    )
  }
  return upstream
}

function update(upstream, wasKilled) {
  const base = git(['merge-base', 'HEAD', upstream])
  if (base === git(['rev-parse', upstream])) return console.log(`Peerlab is already up to date with ${upstream}.`)

  const versions = listVersions(base, upstream)
  const upstreamPaths = new Set(listPaths(['ls-tree', '-r', '--name-only', upstream]))
  const touched = [...versions.keys()]
  checkOut(
    upstream,
    touched.filter((path) => upstreamPaths.has(path)),
  )

  const changed = listChanges(base, upstream)
  const committed = listChanges(base, 'HEAD')
  const { staged, edited, leftovers } = inspectChanges(versions, wasKilled)
  const own = new Set([...committed, ...staged, ...edited])
  const overlapping = changed.filter((path) => own.has(path))
  const outdated = new Set([...listChanges(upstream), ...edited])
  const kept = overlapping.filter((path) => outdated.has(path))
  requireStudentFiles(kept, base)

  const target = base === git(['rev-parse', 'HEAD']) ? upstream : createMerge(upstream, committed)
  const saved = kept.filter((path) => upstreamPaths.has(path))
  for (const path of saved) move(incoming(path), join(newVersionsDir, path))
  const replaced = [...new Set([...changed, ...leftovers])].filter((path) => !own.has(path))
  // Deletions come first, since a new directory may take the name of an old file, or the other way around.
  for (const path of replaced) if (!upstreamPaths.has(path)) deleteFile(path)
  for (const path of replaced) if (upstreamPaths.has(path)) move(incoming(path), path)
  copyToIndex(target, [...replaced, ...overlapping.filter((path) => !staged.includes(path))])
  git(['update-index', '-q', '--refresh'])
  git(['update-ref', '-m', 'npm run update', 'HEAD', target])

  console.log(`Updated Peerlab to ${git(['rev-parse', '--short', upstream])}. Your work wasn't changed.`)
  if (saved.length > 0)
    console.log(`Kept your version of these files (Peerlab's latest version is in ${newVersionsDir}):`)
  for (const path of saved) console.log(`  ${path}`)
  console.log('Next: npm start')
}

/**
 * Maps each path that upstream has touched since `base` to all the blob IDs that it has had, because an interrupted
 * update may have been to an earlier commit.
 */
function listVersions(base, upstream) {
  const versions = new Map()
  const commits = listBlobChanges('log', '--format=', '--no-show-signature', '-m', `${base}..${upstream}`)
  for (const { path, before, after } of [...listBlobChanges('diff', base, upstream), ...commits])
    versions.set(path, new Set([...(versions.get(path) ?? []), before, after]))
  return versions
}

/**
 * Sorts the uncommitted changes to upstream's paths. `staged` and `edited` are the user's. `leftovers` hold nothing that
 * upstream doesn't have, so they're safe to replace.
 */
function inspectChanges(versions, wasKilled) {
  const indexChanges = listBlobChanges('diff', '--cached').filter(({ path }) => versions.has(path))
  const staged = indexChanges.filter(({ path, after }) => !versions.get(path).has(after)).map(({ path }) => path)
  const untracked = listPaths(['ls-files', '--others', '--exclude-standard'])
  // A student may have told Git to ignore their own files, such as tests.
  const untrackedInLabs = listPaths(['ls-files', '--others', 'labs/'])
  const all = [...indexChanges.map(({ path }) => path), ...listChanges(), ...untracked, ...untrackedInLabs]
  const dirty = [...new Set(all)].filter((path) => versions.has(path))

  const files = dirty.filter((path) => statOf(path)?.isFile())
  const ids = git(['hash-object', '--stdin-paths'], { input: files.map((path) => `${path}\n`).join('') }).split('\n')
  const unknown = files.filter((path, index) => !versions.get(path).has(ids[index]))
  const wasInterrupted = wasKilled || unknown.length < files.length
  const links = dirty.filter((path) => statOf(path)?.isSymbolicLink())
  const edited = [...links, ...unknown.filter((path) => !isHalfWritten(path, wasInterrupted))]
  return { staged, edited, leftovers: dirty.filter((path) => !edited.includes(path)) }
}

/**
 * An interrupted write or a power failure can cut a file short. But so can a student, who usually deletes whole
 * lines.
 */
function isHalfWritten(path, wasInterrupted) {
  if (!statOf(incoming(path))?.isFile()) return false
  const text = fs.readFileSync(path, 'latin1')
  if (!fs.readFileSync(incoming(path), 'latin1').startsWith(text)) return false
  const endsMidLine = !text.endsWith('\n')
  return studentFile.test(path) ? wasInterrupted && endsMidLine : wasInterrupted || endsMidLine
}

function requireStudentFiles(paths, base) {
  const others = paths.filter((path) => !studentFile.test(path))
  if (others.length === 0) return
  fail(
    `Nothing was updated, because you've changed course files that also have a new version: ${others.join(', ')}.`,
    'Set each one aside with "git stash push --include-untracked <file>", and update again. If you committed the\n' +
      `change, undo it with "git checkout ${base.slice(0, 10)} -- <file>" and commit that, or merge with "git pull --no-rebase".\n` +
      "The checkout also discards the file's uncommitted edits, so set those aside first.",
  )
}

/** Returns a merge commit that has the student's version of every file that they committed. */
function createMerge(upstream, committed) {
  const hasIdentity = tryGit(['var', 'GIT_COMMITTER_IDENT']) !== undefined
  const identity = hasIdentity ? [] : ['-c', 'user.name=Peerlab', '-c', 'user.email=peerlab@localhost']
  const tree = overlayTree(upstream, 'HEAD', committed)
  return git([...identity, 'commit-tree', tree, '-p', 'HEAD', '-p', upstream, '-m', 'Update Peerlab'])
}

/** Writes a commit's version of each path to `incoming(path)`. */
function checkOut(commit, paths) {
  const options = { ...readIntoOwnIndex(commit), input: paths.join('\0') }
  git(['checkout-index', `--prefix=${incoming('')}`, '-z', '--stdin'], options)
}

function incoming(path) {
  return `${runDir}/files/${path}`
}

/** Returns the tree of `commit`, with `paths` taken from `source`. */
function overlayTree(commit, source, paths) {
  const options = readIntoOwnIndex(commit)
  copyToIndex(source, paths, options)
  return git(['write-tree'], options)
}

/** Returns the options that make Git use that index. */
function readIntoOwnIndex(commit) {
  const options = { env: { ...process.env, GIT_INDEX_FILE: resolve(runDir, 'index') } }
  git(['read-tree', commit], options)
  return options
}

function copyToIndex(source, paths, options) {
  if (paths.length === 0) return // Without paths, `git reset` would move the branch.
  const args = ['--literal-pathspecs', 'reset', '--quiet', '--pathspec-from-file=-', '--pathspec-file-nul', source]
  git(args, { ...options, input: paths.join('\0') })
}

function listChanges(...args) {
  return listPaths(['diff', '--name-only', '--no-renames', ...args])
}

/** Like `listChanges`, with each file's blob ID before and after. */
function listBlobChanges(command, ...args) {
  const output = runGit([command, '--raw', '--no-abbrev', '--no-renames', '-z', ...args]).toString()
  const entries = [...output.matchAll(/:\d+ \d+ (\w+) (\w+) (\w)\0([^\0]+)/g)]
  return entries.map(([, before, after, status, path]) => ({
    path,
    before,
    after: status === deleted ? deleted : after,
  }))
}

function listPaths([command, ...args]) {
  const output = runGit([command, '-z', ...args]).toString()
  return output.split('\0').filter(Boolean)
}

function gitPath(name) {
  return git(['rev-parse', '--git-path', name])
}

function move(from, to) {
  fs.mkdirSync(dirname(to), { recursive: true })
  fs.renameSync(from, to)
}

/** Also deletes the directories that this leaves empty, as Git does. */
function deleteFile(path) {
  if (statOf(path)?.isDirectory() === false) fs.unlinkSync(path)
  for (let dir = dirname(path); dir !== '.' && listDirectory(dir).length === 0; dir = dirname(dir))
    if (statOf(dir)?.isDirectory()) fs.rmdirSync(dir)
}

function remove(path) {
  fs.rmSync(path, { recursive: true, force: true, maxRetries: 3 })
}

function listFiles(path) {
  return statOf(path)?.isDirectory() ? listDirectory(path).flatMap((name) => listFiles(join(path, name))) : [path]
}

function listDirectory(path) {
  return statOf(path)?.isDirectory() ? fs.readdirSync(path) : []
}

function statOf(path) {
  try {
    return fs.lstatSync(path)
  } catch {
    return undefined // The path is missing, or one of its directories is a file.
  }
}

/** Like `git`, but returns undefined if the command fails. */
function tryGit(args) {
  try {
    return git(args)
  } catch {
    return undefined
  }
}

function git(args, options) {
  return runGit(args, options).toString().trim()
}

function runGit(args, options) {
  const { status, stdout, stderr, error } = spawnSync('git', args, { maxBuffer: Infinity, ...options })
  if (status !== 0)
    fail(`Git failed: ${String(error || stderr).trim()}`, "Your work wasn't changed. Fix that, and update again.")
  return stdout
}

function fail(problem, fix) {
  throw new Error(`${problem}\n${fix}`)
}
