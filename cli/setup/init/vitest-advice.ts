import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readText } from '../../../shared/read-text.ts'
import { findOwnVitestConfig } from '../../labs/workspace/workspace-files.ts'
import { addCommand, packageManagerOf } from '../../shared/add-command.ts'
import { findInstalledPath } from '../../shared/project.ts'

/** Says what `npx vitest` still needs in a workspace. Usually, that's nothing. */
export function vitestSetupAdvice(dir: string): string[] {
  const advice: string[] = []
  const missing = missingPackages(dir)
  if (missing.length > 0)
    advice.push(`To also check the labs with Vitest, run: ${addCommand(dir, Object.fromEntries(missing))}`)
  const config = findOwnVitestConfig(dir)
  if (config !== undefined && !readText(join(dir, config)).includes('peerlab/vitest/plugin'))
    advice.push(
      `To check the labs with Vitest, add peerlab() from "peerlab/vitest/plugin" to the plugins in ${config}.`,
    )
  return advice
}

/** The offline package leaves Vitest out, pnpm hides it, and Yarn doesn't install Vite, which is its peer dependency. */
function missingPackages(dir: string): [name: string, version: string][] {
  const installed = findInstalledPath(dir)
  if (installed === undefined) return []
  const needed = { vitest: '5', ...(packageManagerOf(dir).lockFiles.includes('yarn.lock') && { vite: '8' }) }
  const packageDirs = [join(dir, 'node_modules'), dirname(installed)]
  return Object.entries(needed).filter(([name]) => !packageDirs.some((each) => existsSync(join(each, name))))
}
