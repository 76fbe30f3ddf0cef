import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { isWithin } from '../student-repo/student-files.ts'
import { packageManagerOf } from '../../shared/add-command.ts'
import type { Context } from '../../shared/context.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import { foldersOf, labsFolder } from '../../grading/lab/lab-folders.ts'
import { isExtra, readPackagedManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'
import {
  classHistoryFile,
  labsOf,
  outdatedLabs,
  printPlan,
  uninstalledLabs,
  updateWorkspace,
} from '../../labs/workspace/update-workspace.ts'
import { repairPaths } from './repair-paths.ts'
import { vitestSetupAdvice } from './vitest-advice.ts'
import { addLaunchConfigurations, addVitestSettings, launchFile, settingsFile } from './launch-config.ts'

/** `peerlab init`: writes the labs, a README, and a tsconfig.json, or updates them without touching the student's work. */
export function initWorkspace({ out }: Context, cwd: string): void {
  if (!isInstalled) {
    throw new UsageError(
      `You don't need "peerlab init" in a clone. The labs are already in ${join(projectRoot, 'labs')}`,
      'To get started, run: npx peerlab lab next',
    )
  }
  // If the command runs inside a lab directory, update the enclosing workspace instead of creating a nested workspace.
  const dir = isWithin(labsFolder, cwd) ? workspaceRoot : cwd
  const manifests = readPackagedManifests()
  const labs = manifests.map(({ id }) => id)
  const missing = labs.filter((id) => !existsSync(join(dir, 'labs', id)))
  const plan = updateWorkspace(dir)
  const newLabs = labsOf(plan.added).filter((id) => missing.includes(id))
  if (newLabs.length === labs.length) {
    out.line(`Copied ${describeLabs(manifests)} to ${join(dir, 'labs')}`)
    printPlan(out, { ...plan, added: [] })
  } else {
    const added = plan.added.filter((path) => !newLabs.some((id) => path.startsWith(`labs/${id}/`)))
    printPlan(out, { ...plan, added })
    const summary = newLabs.length === 0 ? 'There are no new labs.' : `New labs: ${newLabs.join(', ')}.`
    out.line(`${summary} Your work wasn't changed.`)
  }
  // In a class repository, an existing file may come from git, and editing it would make the next pull fail.
  const mayEdit = !existsSync(join(dir, classHistoryFile))
  repairPaths(out, dir)
  for (const [file, what, outcome] of [
    [launchFile, 'debug configurations', addLaunchConfigurations(dir, mayEdit)],
    [settingsFile, 'test settings', addVitestSettings(dir, mayEdit)],
  ]) {
    if (outcome === 'added') out.line(`Added VS Code ${what} to ${file}`)
    if (outcome === 'unreadable') out.line(`Skipped ${file} because it isn't valid. Fix it and run this again.`)
  }
  for (const line of vitestSetupAdvice(dir)) out.line(line)
  out.line('Next: npx peerlab lab next')
}

/** Shows how many labs are graded, because the course overview counts neither the warm-up nor the challenges. */
export function describeLabs(manifests: readonly Manifest[]): string {
  const labs = manifests.filter((lab) => !isExtra(lab))
  const graded = labs.filter((lab) => lab.graded).length
  const kinds = graded === labs.length ? '' : ` (${graded} graded and ${formatCount(labs.length - graded, 'warm-ups')})`
  const challenges = manifests.filter(({ challengeOf }) => challengeOf !== undefined).length
  return `${formatCount(labs.length, 'labs')}${kinds}${challenges === 0 ? '' : ` and ${formatCount(challenges, 'challenges')}`}`
}

/** npm doesn't run `peerlab init` after updating the package, so the student commands print a reminder to run it. */
export function announceUpdates({ err }: Context, dir: string): void {
  if (!existsSync(join(dir, 'labs'))) return
  try {
    const uninstalled = uninstalledLabs(dir)
    const outdated = outdatedLabs(dir)
    if (uninstalled.length > 0) {
      err.line(`Note: Your class has new labs that aren't installed yet: ${uninstalled.join(', ')}.`)
      err.line(`To install them, run: ${packageManagerOf(dir).install}`)
    } else if (outdated.length > 0 && hasCopiedLabs(dir)) {
      err.line(`Note: Peerlab has new files for ${outdated.join(', ')}.`)
      err.line('To get them without changing your work, run: npx peerlab init')
    }
  } catch {
    // A failure to print the notice must never stop the student's command. `peerlab init` reports the underlying
    // problem.
  }
}

/** An author who has only their own labs has never asked for ours. */
function hasCopiedLabs(dir: string): boolean {
  const labDir = (id: string): string => join(dir, 'labs', id)
  return readPackagedManifests().some(({ id }) => existsSync(labDir(id)) && foldersOf(id).source !== labDir(id))
}
