import { exitOnSignals } from '../../shared/batch/stop-signals.ts'
import type { Context } from '../../shared/context.ts'
import { CouldNotRun, exitCodes } from '../../shared/failure.ts'
import { howToRepair, isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'
import { defaultPort } from '../../present/start/choose-port.ts'
import { systemFailureIn } from '../../shared/system-failure.ts'
import { checkBrowser } from './check-browser.ts'
import { checkDisk } from './check-disk.ts'
import { checkEsbuild } from './check-esbuild.ts'
import { checkFolder } from '../../shared/check-folder.ts'
import { checkJudging } from './check-judging.ts'
import { checkPackages } from './check-packages.ts'
import { checkPort } from './check-port.ts'
import { checkRenaming } from './check-renaming.ts'
import { checkWatching } from './check-watching.ts'
import type { Finding } from '../../shared/finding.ts'

const checks: readonly (readonly [name: string, look: () => Finding | Promise<Finding>])[] = [
  // An older one would not have come so far: the launcher refuses it.
  ['node', () => ({ check: 'node', message: `Peerlab runs on Node ${process.versions.node}.` })],
  ['packages', () => (isInstalled ? installed() : checkPackages(projectRoot))],
  ['install-scripts', () => checkEsbuild()],
  // Where this is refused nothing else happens for seconds, so it comes before the checks that look at a clock.
  ['renaming', () => checkRenaming(workspaceRoot)],
  ['judging', () => checkJudging(workspaceRoot)],
  ['browser', () => checkBrowser()],
  ['folder', () => checkFolder(projectRoot, isInstalled)],
  ['port', () => checkPort(defaultPort)],
  ['file-watching', () => checkWatching(workspaceRoot)],
  ['disk', () => checkDisk(projectRoot)],
]

/** `peerlab doctor`: a line for each check. */
export async function showDoctor({ out, plain }: Context, isJson: boolean): Promise<void> {
  exitOnSignals()
  const findings = await Promise.all(checks.map(([name, look]) => lookSafely(name, look)))
  const isWell = findings.every(({ fix }) => fix === undefined)
  if (isJson) {
    const report = findings.map(({ check, message, fix = null }) => ({ check, ok: fix === null, message, fix }))
    out.line(JSON.stringify(report, null, 2))
  } else {
    for (const { message, fix } of findings) {
      const sign = plain ? (fix === undefined ? 'well:' : 'wrong:') : fix === undefined ? out.green('✓') : out.red('✗')
      out.line([sign, message, ...(fix === undefined ? [] : [fix])].join(' '))
    }
  }
  if (!isWell) process.exitCode = exitCodes.checksFailed
}

/** Beside the packages that a participant has, there is no lock file that says which they must be. */
const installed = (): Finding => ({ check: 'packages', message: `Peerlab is a package here: ${projectRoot}` })

/** A check that breaks is a finding as well, and the others are still told. */
async function lookSafely(check: string, look: () => Finding | Promise<Finding>): Promise<Finding> {
  try {
    return await look()
  } catch (error) {
    const [why = ''] = (error instanceof Error ? error.message : String(error)).split('\n', 1)
    const system = systemFailureIn(why)
    if (system !== undefined) return { check, message: system.message, fix: system.wayOut }
    return {
      check,
      message: `The check "${check}" could not run: ${why}`,
      fix: (error instanceof CouldNotRun && error.wayOut) || howToRepair,
    }
  }
}
