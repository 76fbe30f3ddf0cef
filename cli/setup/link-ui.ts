import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { namesIn } from '../../shared/list-files.ts'

/**
 * Declares the types of `@peerlab/ui`, so that an editor finds them even if the workspace has no slides/tsconfig.json.
 * The builds resolve the code themselves. Like the engine's shim, these files last only until npm prunes them.
 *
 * @param root the directory of the installed package
 */
export function linkUiTypes(root: string): void {
  const packages = dirname(root)
  if (basename(packages) !== 'node_modules') return
  const dir = join(packages, '@peerlab', 'ui')
  try {
    for (const entry of namesIn(join(root, 'ui', 'public'))) {
      const name = basename(entry, '.ts')
      const file = join(dir, `${name}.d.ts`)
      if (existsSync(file)) continue
      mkdirSync(dir, { recursive: true })
      writeFileSync(file, `export * from '../../${basename(root)}/ui/public/${name}.js'\n`)
    }
  } catch {
    // A shared installation may be read-only.
  }
}
