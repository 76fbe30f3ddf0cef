import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { replacePath } from '../../../shared/replace-path.ts'
import type { Finding } from '../../shared/finding.ts'
import { inOwnFolder } from '../../shared/in-own-folder.ts'

const check = 'renaming'

/** Fills a folder and renames it at once, as builds of the decks do. Virus scanners keep new files open. */
export async function checkRenaming(workspace: string, rename = replacePath): Promise<Finding> {
  return await inOwnFolder(workspace, (folder) => {
    const [fresh, done] = [join(folder, 'new'), join(folder, 'done')]
    mkdirSync(fresh)
    for (let i = 0; i < 20; i++) writeFileSync(join(fresh, `${i}.js`), `export const number = ${i}\n`)
    try {
      rename(fresh, done)
      return { check, message: 'A new folder can be renamed at once.' }
    } catch (error) {
      const why = error instanceof Error ? error.message.split('\n', 1)[0] : String(error)
      return {
        check,
        message: `A new folder cannot be renamed: ${why}`,
        fix: `Exclude this folder in your virus scanner or sync program: ${workspace}`,
      }
    }
  })
}
