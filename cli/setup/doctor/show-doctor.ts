import { exitOnSignals } from '../../shared/batch/stop-signals.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, exitCodes } from '../../shared/failure.ts'
import { reinstallHint, isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'
import { defaultPort } from '../../present/start/choose-port.ts'
import { explainSystemError } from '../../shared/system-failure.ts'
import { checkBrowser } from './check-browser.ts'
import { checkDisk } from './check-disk.ts'
import { checkEsbuild } from './check-esbuild.ts'
import { checkFolder } from '../../shared/check-folder.ts'
import { checkGrading } from './check-grading.ts'
import { parseLanguage } from '../../labs/languages/lab-language.ts'
import { checkLanguage, languagesToCheck } from './check-language.ts'
import { checkPackages } from './check-packages.ts'
import { checkPort } from './check-port.ts'
import { checkRenaming } from './check-renaming.ts'
import { checkWatching } from './check-watching.ts'
import type { DoctorResult } from '../../shared/doctor-result.ts'

const checks: readonly (readonly [name: string, run: () => DoctorResult | Promise<DoctorResult>])[] = [
  ['node', () => checkRuntime()],
  ['packages', () => (isInstalled ? installedPackageResult() : checkPackages(projectRoot))],
  ['install-scripts', () => checkEsbuild()],
  // A failing rename blocks the event loop for seconds, so the rename check runs before the checks that have timeouts.
  ['renaming', () => checkRenaming(workspaceRoot)],
  ['judging', () => checkGrading(workspaceRoot)],
  ['browser', () => checkBrowser()],
  ['folder', () => checkFolder(projectRoot, isInstalled)],
  ['port', () => checkPort(defaultPort)],
  ['file-watching', () => checkWatching(workspaceRoot)],
  ['disk', () => checkDisk(projectRoot)],
]

/** `peerlab doctor`: prints one line per check. */
export async function runDoctor({ out, err, plain }: Context, isJson: boolean, lang?: string): Promise<void> {
  exitOnSignals()
  const languages = languagesToCheck(lang === undefined ? undefined : parseLanguage(lang))
  const findings = await Promise.all(checks.map(([name, run]) => runCheck(name, run)))
  // A first build takes every core, so it waits for the checks that have timeouts.
  for (const language of languages)
    findings.push(await runCheck(language, () => checkLanguage(language, (message) => err.line(message))))
  const allPassed = findings.every(({ fix }) => fix === undefined)
  if (isJson) {
    const report = findings.map(({ check, message, fix = null }) => ({ check, ok: fix === null, message, fix }))
    out.line(JSON.stringify(report, null, 2))
  } else {
    const markers = plain
      ? { ok: 'OK:', warning: 'Warning:', problem: 'Problem:' }
      : { ok: out.green('✓'), warning: out.bold('!'), problem: out.red('✗') }
    for (const { message, fix, isWarning } of findings)
      out.line(
        fix === undefined
          ? `${isWarning ? markers.warning : markers.ok} ${message}`
          : `${markers.problem} ${message} ${fix}`,
      )
    const summary = findings.some(({ isWarning }) => isWarning)
      ? 'The slides and labs will work.'
      : 'No problems found.'
    if (allPassed) out.line(`${summary} To see what to do next, run: npx peerlab`)
  }
  if (!allPassed) process.exitCode = exitCodes.checksFailed
}

/** Always passes, because the launcher has already rejected an old Node, and the grader's check fails on Bun. */
export function checkRuntime(): DoctorResult {
  const { bun, node } = process.versions
  return { check: 'node', message: `Peerlab is running on ${bun === undefined ? `Node ${node}` : `Bun ${bun}`}.` }
}

/** An installed package has no lockfile to compare its dependencies with. */
const installedPackageResult = (): DoctorResult => ({
  check: 'packages',
  message: `Peerlab is installed as a package in ${projectRoot}`,
})

/** Reports an exception as a failed check, so that the other results are still printed. */
async function runCheck(check: string, run: () => DoctorResult | Promise<DoctorResult>): Promise<DoctorResult> {
  try {
    return await run()
  } catch (error) {
    const [reason = ''] = (error instanceof Error ? error.message : String(error)).split('\n', 1)
    const system = explainSystemError(reason)
    if (system !== undefined) return { check, message: system.message, fix: system.fix }
    return {
      check,
      message: `The "${check}" check couldn't run: ${reason}`,
      fix: (error instanceof ExecutionError && error.fix) || reinstallHint,
    }
  }
}
