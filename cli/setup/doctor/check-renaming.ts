import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { replacePath } from '../../../shared/replace-path.ts'
import type { DoctorResult } from '../../shared/doctor-result.ts'
import { withWorkspaceTempDir } from '../../shared/workspace-temp-dir.ts'

const check = 'renaming'

/**
 * Fills a directory and immediately renames it, as a build does. This fails if a virus scanner holds new files open.
 */
export async function checkRenaming(workspace: string, rename = replacePath): Promise<DoctorResult> {
  return await withWorkspaceTempDir(workspace, (folder) => {
    const fresh = join(folder, 'new')
    const done = join(folder, 'done')
    mkdirSync(fresh)
    for (let i = 0; i < 20; i++) writeFileSync(join(fresh, `${i}.js`), `export const number = ${i}\n`)
    try {
      rename(fresh, done)
      return { check, message: 'Newly created directories can be renamed.' }
    } catch (error) {
      const reason = error instanceof Error ? error.message.split('\n', 1)[0] : String(error)
      return {
        check,
        message: `Can't rename a newly created directory: ${reason}`,
        fix: `Exclude this directory from your virus scanner or file sync app: ${workspace}`,
      }
    }
  })
}
