/**
 * `npm run pack:branch`: the package as the branch `package` of this repository, from which npm installs it as it is.
 * From the sources npm would first install what authors need, and build the decks.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { projectRoot } from '../../shared/project.ts'
import { withUnpacked } from './unpacked.ts'

const branch = 'package'
/** A machine that only builds has no name of its own. */
const nobody = {
  GIT_AUTHOR_NAME: 'Peerlab',
  GIT_AUTHOR_EMAIL: 'peerlab@localhost',
  GIT_COMMITTER_NAME: 'Peerlab',
  GIT_COMMITTER_EMAIL: 'peerlab@localhost',
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { repository: { type: 'string', default: projectRoot } },
})

withUnpacked(positionals[0], (folder, { version }) => {
  const repository = execFileSync('git', ['rev-parse', '--absolute-git-dir'], {
    cwd: values.repository,
    encoding: 'utf8',
  })
  const env = {
    ...process.env,
    GIT_DIR: repository.trim(),
    GIT_WORK_TREE: folder,
    GIT_INDEX_FILE: join(folder, '..', 'index'), // what is staged in the repository stays so
    ...nobody,
  }
  const git = (...args: readonly string[]): string =>
    execFileSync('git', args, { cwd: folder, env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }).trim()
  const owner = git('for-each-ref', '--format=%(committeremail)', `refs/heads/${branch}`)
  if (owner !== '' && owner !== `<${nobody.GIT_COMMITTER_EMAIL}>`) {
    throw new Error(
      `The branch "${branch}" has commits that this script didn't create.\nRename it first: git branch -m ${branch} <name>`,
    )
  }
  // Git for Windows would change the ends of lines, and with them the starters of labs.
  writeFileSync(join(folder, '.gitattributes'), '* -text\n')
  git('add', '--all', '--force', '.')
  const source = git('rev-parse', 'HEAD')
  const commit = git('commit-tree', git('write-tree'), '-m', `Peerlab ${version}, packed from ${source}`)
  git('update-ref', `refs/heads/${branch}`, commit)
})
console.log(
  `The branch "${branch}" has the package. To install it: npm install --allow-git=all git+${pathToFileURL(values.repository).href}#${branch}`,
)
