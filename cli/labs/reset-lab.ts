import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import type { Context } from '../shared/context.ts'
import { backUp } from './workspace/back-up.ts'
import { printPlan, updateWorkspace } from './workspace/update-workspace.ts'
import { isInstalled, workspaceRoot } from '../shared/project.ts'
import { requireLab } from './resolve-lab.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { workFileOf } from '../grading/languages/language.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { labLanguage } from './languages/lab-language.ts'
import { resetProject } from './languages/reset-project.ts'
import { keepLanguage } from './languages/use-language.ts'
import { ProgressFile } from './progress.ts'
import { starterText } from '../grading/lab/starter.ts'

/** Implements `peerlab lab reset`, which backs up the student's files and restores the starter code. */
export function resetLab({ out }: Context, lab: string): void {
  const manifest = requireLab(lab)
  const { id } = manifest
  const language = labLanguage(manifest)
  const files = language === 'ts' ? manifest.files : [workFileOf(manifest, language)]
  const backup = language === 'ts' ? resetScripts(manifest) : resetProject(manifest, language, (own) => backUp(id, own))
  keepLanguage(manifest, language)
  new ProgressFile().update(id, (before) => ({ ...before, passed: [] }))
  out.line(`Restored the starter files for ${id}: ${files.join(', ')}.`)
  if (existsSync(backup)) out.line(`Your previous files are saved in ${relative(process.cwd(), backup)}.`)
  // The starter code comes from the installed package, so the instructions have to come from the same version.
  if (isInstalled) printPlan(out, updateWorkspace(workspaceRoot, manifest))
}

/** Returns the backup's directory. */
function resetScripts(manifest: Manifest): string {
  const { id, files } = manifest
  const starters = files.map((file) => [file, starterText(manifest, file)] as const)
  const dir = foldersOf(id).work
  const backup = backUp(id, files)
  for (const [file, text] of starters) {
    mkdirSync(dirname(join(dir, file)), { recursive: true })
    writeFileSync(join(dir, file), text)
  }
  return backup
}
