/**
 * `npm run update [remote/branch]`: like `git pull`, but a lab file that the student has changed stays exactly as it is,
 * whether or not it's committed. Merging a new starter into a solution line by line would break it.
 *
 * We never write to such a file, so an interruption can't lose work. A clone that doesn't have this script yet pipes it
 * from `git show` into the system's Node, so it must be plain ASCII JavaScript that imports only Node's modules.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

const couldNotRun = 3
/** The same directory that `peerlab init` uses in a package's workspace. */
const newVersionsDir = '.peerlab/new'
/** A lab's checks and manifest have to match the rest of Peerlab, so they don't count as the student's work. */
const studentFile = /^labs\/[^/]+\/(?!contract\/|manifest\.json$)/

try {
  enterClone()
  update(fetchUpstream(process.argv.slice(2)))
} catch (error) {
  console.error(`Error: ${error.message}`)
  process.exitCode = couldNotRun
}

function enterClone() {
  const root = tryGit(['rev-parse', '--show-toplevel'])
  if (root === undefined || !existsSync(join(root, 'cli', 'bin', 'peerlab.js'))) {
    fail(
      `${process.cwd()} isn't a Git clone of Peerlab, or Git isn't installed.`,
      'Get a new copy of Peerlab, and copy the files that you wrote into its labs directory.',
    )
  }
  process.chdir(root)
  const operations = { MERGE_HEAD: 'merge', 'rebase-merge': 'rebase', 'rebase-apply': 'rebase' }
  for (const [marker, operation] of Object.entries(operations)) {
    if (existsSync(git(['rev-parse', '--git-path', marker])))
      fail(`A Git ${operation} is in progress.`, `Finish it or run "git ${operation} --abort", and then update again.`)
  }
  const unmerged = listChanges('--diff-filter=U')
  if (unmerged.length > 0) {
    fail(
      `These files have unresolved conflicts: ${unmerged.join(', ')}.`,
      'If "git stash pop" caused them, get your version back with: git checkout stash -- <file>',
    )
  }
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

function update(upstream) {
  const base = git(['merge-base', 'HEAD', upstream])
  if (base === git(['rev-parse', upstream])) return console.log(`Peerlab is already up to date with ${upstream}.`)

  const committed = listChanges(base, 'HEAD')
  const staged = listChanges('--cached')
  const unstaged = listChanges('--diff-filter=d')
  const untracked = listPaths(['ls-files', '--others', '--exclude-standard'])
  const own = new Set([...committed, ...staged, ...unstaged, ...untracked])
  const overlapping = listChanges(base, upstream).filter((path) => own.has(path))
  const outdated = new Set(listChanges(upstream))
  const kept = overlapping.filter((path) => outdated.has(path))
  requireStudentFiles(kept, base)

  const target = base === git(['rev-parse', 'HEAD']) ? upstream : createMerge(upstream, committed)
  const saved = saveNewVersions(upstream, kept)
  // Git updates only the files that differ between the two trees, so it skips the overlapping ones.
  git(['update-index', '-q', '--refresh'])
  git(['read-tree', '-m', '-u', overlayTree('HEAD', target, overlapping), target])
  const notStaged = overlapping.filter((path) => !staged.includes(path))
  copyToIndex(target, notStaged)
  git(['update-ref', '-m', 'npm run update', 'HEAD', target])

  console.log(`Updated Peerlab to ${git(['rev-parse', '--short', upstream])}. Your work wasn't changed.`)
  if (saved.length > 0)
    console.log(`Kept your version of these files (Peerlab's latest version is in ${newVersionsDir}):`)
  for (const path of saved) console.log(`  ${path}`)
  console.log('Next: npm start')
}

function requireStudentFiles(paths, base) {
  const others = paths.filter((path) => !studentFile.test(path))
  if (others.length === 0) return
  fail(
    `Nothing was updated, because you've changed course files that also have a new version: ${others.join(', ')}.`,
    'Set each one aside with "git stash push --include-untracked <file>", and update again. If you committed the\n' +
      `change, undo it with "git checkout ${base.slice(0, 10)} -- <file>" and commit that, or merge with "git pull --no-rebase".`,
  )
}

/** Returns a merge commit that has the student's version of every file that they committed. */
function createMerge(upstream, committed) {
  const hasIdentity = tryGit(['var', 'GIT_COMMITTER_IDENT']) !== undefined
  const identity = hasIdentity ? [] : ['-c', 'user.name=Peerlab', '-c', 'user.email=peerlab@localhost']
  const tree = overlayTree(upstream, 'HEAD', committed)
  return git([...identity, 'commit-tree', tree, '-p', 'HEAD', '-p', upstream, '-m', 'Update Peerlab'])
}

/** Returns the paths that it saved, which are the ones that still exist upstream. */
function saveNewVersions(upstream, paths) {
  const existing = paths.filter((path) => tryGit(['cat-file', '-e', `${upstream}:${path}`]) !== undefined)
  for (const path of existing) {
    const copy = join(newVersionsDir, path)
    mkdirSync(dirname(copy), { recursive: true })
    writeFileSync(copy, runGit(['cat-file', 'blob', `${upstream}:${path}`]))
  }
  return existing
}

/** Returns the tree of `commit`, with `paths` taken from `source`. */
function overlayTree(commit, source, paths) {
  const dir = mkdtempSync(join(tmpdir(), 'peerlab-update-'))
  const options = { env: { ...process.env, GIT_INDEX_FILE: join(dir, 'index') } }
  try {
    git(['read-tree', commit], options)
    copyToIndex(source, paths, options)
    return git(['write-tree'], options)
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}

function copyToIndex(source, paths, options) {
  if (paths.length === 0) return // Without paths, `git reset` would move the branch.
  const args = ['--literal-pathspecs', 'reset', '--quiet', '--pathspec-from-file=-', '--pathspec-file-nul', source]
  git(args, { ...options, input: paths.join('\0') })
}

function listChanges(...args) {
  return listPaths(['diff', '--name-only', '--no-renames', ...args])
}

function listPaths(args) {
  const output = runGit([...args, '-z']).toString()
  return output.split('\0').filter(Boolean)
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
