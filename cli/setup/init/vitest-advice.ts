import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readText } from '../../../shared/read-text.ts'
import { findOwnVitestConfig } from '../../labs/workspace/workspace-files.ts'
import { addCommand } from '../../shared/add-command.ts'

/** Says what `npx vitest` still needs in a workspace. Usually, that's nothing. */
export function vitestSetupAdvice(dir: string): string[] {
  const advice: string[] = []
  // The offline package leaves Vitest out, and pnpm hides a dependency's dependencies.
  if (existsSync(join(dir, 'node_modules', 'peerlab')) && !existsSync(join(dir, 'node_modules', 'vitest')))
    advice.push(`To also check the labs with Vitest, run: ${addCommand(dir, { vitest: '5' })}`)
  const config = findOwnVitestConfig(dir)
  if (config !== undefined && !readText(join(dir, config)).includes('peerlab/vitest/plugin'))
    advice.push(
      `To check the labs with Vitest, add peerlab() from "peerlab/vitest/plugin" to the plugins in ${config}.`,
    )
  return advice
}
