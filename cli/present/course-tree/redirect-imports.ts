import { posix } from 'node:path'
import { movedPath } from '../../../course/modules/moved-files.ts'

/** Finds paths in imports, style sheets, and code snippets. In a snippet, `@/` stands for slides/. */
const reference = /(?<![\w./@-])(?:\.\.?|peerlab|@)\/[\w./@-]*\w/g

/**
 * Updates the modules' references to files that Peerlab has moved or changed since a release.
 *
 * @param added the paths in `files` that came from a module
 */
export function redirectImports(files: Map<string, Buffer>, added: readonly string[]): void {
  for (const path of added.filter((each) => /\.(?:[cm]?[jt]sx?|vue|md|css)$/.test(each))) {
    const dir = posix.dirname(path)
    const text = files.get(path)!.toString()
    const redirected = text.replace(reference, (written) => {
      const target = targetOf(written, dir)
      // An author's own module can have the name of a directory that we no longer use.
      const isOwn = [target, `${target.replace(/\.js$/, '')}.ts`].some((each) => added.includes(each))
      const moved = isOwn ? undefined : movedPath(target)
      if (moved === undefined || !files.has(moved)) return written
      return written.startsWith('peerlab/') ? `peerlab/${moved}` : posix.relative(dir, moved).replace(/^(?!\.)/, './')
    })
    if (redirected !== text) files.set(path, Buffer.from(redirected))
  }
}

function targetOf(written: string, dir: string): string {
  const path = written.startsWith('.') ? posix.join(dir, written) : written.replace(/^@/, 'slides')
  return path.replace(/^(?:node_modules\/)?peerlab\//, '')
}
