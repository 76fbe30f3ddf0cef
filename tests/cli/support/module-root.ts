import { onTestFinished } from 'vitest'
import { moduleRoots } from '../../../cli/shared/module-roots.ts'
import { writeFiles } from './class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/** Adds a module root with these files until the test ends. */
export function addModuleRoot(files: { readonly [path: string]: string }): string {
  const root = createTempDir()
  const roots = moduleRoots() as string[]
  roots.push(root)
  onTestFinished(() => {
    roots.splice(roots.indexOf(root), 1)
  })
  writeFiles(root, files)
  return root
}
