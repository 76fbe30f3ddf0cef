import { existsSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { readBytes } from '../../../shared/read-text.ts'
import { classHistoryFile } from '../../labs/workspace/update-workspace.ts'
import type { Output } from '../../shared/output.ts'
import { findInstalledPath } from '../../shared/project.ts'
import { launchFile, settingsFile } from './launch-config.ts'

const configFiles = ['tsconfig.json', 'slides/tsconfig.json', launchFile, settingsFile]

/** The start of a JSON string in which `init` wrote a path into the package. */
const writtenPath = /"(\$\{workspaceFolder\}\/|(?=\.\.?\/))([^"\n]*node_modules\/peerlab)(?=\/(?:engine|cli|ui)\/)/g

/** pnpm and Bun rename these directories whenever Peerlab's version or its optional packages change. */
const storePath = /\/(?:\.pnpm|\.bun|links)\//

/**
 * Replaces the paths to Peerlab that no longer exist, or that won't after the next install. It changes no other byte,
 * so the user's settings and comments are preserved.
 */
export function repairPaths(out: Output, dir: string): void {
  const installed = findInstalledPath(dir)
  // In a class repository, these files may come from git, and editing them would make the next pull fail.
  if (installed === undefined || existsSync(join(dir, classHistoryFile))) return
  for (const file of configFiles.filter((each) => existsSync(join(dir, each)))) {
    const text = readBytes(join(dir, file)).toString('latin1')
    const repaired = text.replace(writtenPath, (match, variable: string, path: string) => {
      const base = variable === '' ? join(dir, dirname(file)) : dir
      // With a baseUrl, TypeScript starts from another directory.
      const isMissing = !existsSync(join(base, path)) && !text.includes('"baseUrl"')
      if (!isMissing && !storePath.test(path)) return match
      const stable = relative(base, installed).replaceAll('\\', '/')
      return `"${variable || (stable.startsWith('.') ? '' : './')}${stable}`
    })
    if (repaired === text) continue
    writeFileSync(join(dir, file), repaired, 'latin1')
    out.line(`Updated the paths to Peerlab in ${file}`)
  }
}
