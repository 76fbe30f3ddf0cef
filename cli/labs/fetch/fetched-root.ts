/** Keeps a presenter's module apart from the participant's files, as if it were an installed package. */
import { hash } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { replacePath } from '../../../shared/replace-path.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { fetchedDir } from '../../shared/module-roots.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'
import { filesIn } from '../workspace/module-files.ts'
import { contentId, fileId, type Files } from '../workspace/sync-files.ts'

/** Each set of labs has its own root, so that two presenters' files can have the same name. */
const rootOf = (labs: readonly string[]): string =>
  join(fetchedDir, hash('sha256', labs.toSorted().join(' ')).slice(0, 12))

/** Whether these labs already use exactly these files. */
export function hasRoot(labs: readonly string[], files: Files): boolean {
  const root = rootOf(labs)
  return (
    labs.every((lab) => foldersOf(lab).root === root) &&
    filesIn(root, '.').every((path) => files.has(path)) &&
    files.entries().every(([path, content]) => fileId(root, path) === contentId(content))
  )
}

/** Replaces the labs' root as a whole, so that a check that the presenter has deleted goes too. */
export function writeRoot(labs: readonly string[], files: Files): void {
  const root = rootOf(labs)
  const stagingDir = `${root}.${process.pid}.part`
  try {
    for (const [path, content] of files) {
      mkdirSync(dirname(join(stagingDir, path)), { recursive: true })
      writeFileSync(join(stagingDir, path), content)
    }
    tryRemoveFolder(root)
    replacePath(stagingDir, root)
  } finally {
    tryRemoveFolder(stagingDir)
  }
}
