import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { listDemoRuns } from '../../../recording/demo-runs.ts'
import type { Context } from '../../shared/context.ts'
import { buildEngine } from '../../shared/engine-build.ts'
import { graderPackage, packedGraderPackage } from '../../class/platforms/grader-lock.ts'
import { builtPrograms } from '../../grading/programs/programs.ts'
import { readManifests } from '../../grading/lab/manifest.ts'
import { packedRuns, projectRoot } from '../../shared/project.ts'
import { removeFolder } from '../../shared/remove-folder.ts'
import { builtDecks, builtDemos, builtPhonePage, builtPractice, builtBook } from '../../present/start/build-decks.ts'
import { bundledPackagesDir } from '../../present/course-tree/build-tools.ts'
import { bundlePackages } from './bundle-packages.ts'
import { checkMessageBoard, checkStarters } from './check-starters.ts'

/**
 * Builds the files that ship with the package, so that participants don't need Slidev or Vite. npm runs this before
 * packing, including when it installs from git.
 */
export async function preparePackage(context: Context): Promise<void> {
  checkStarters(projectRoot, readManifests())
  checkMessageBoard(projectRoot)
  const folder = (name: string): string => join(projectRoot, 'stage', 'dist', name)
  const builtIn = { builtInOnly: true }
  replace(folder('practice'), await builtPractice(context, builtIn))
  replace(folder('read'), await builtBook(context, builtIn))
  replace(folder('phone'), await builtPhonePage(context))
  replace(folder('decks'), await builtDecks(context, builtIn))
  replace(folder('demos'), await builtDemos(context, builtIn))
  removeFolder(folder('engine'))
  buildEngine(folder('engine'))
  removeFolder(bundledPackagesDir)
  await bundlePackages(bundledPackagesDir)
  replace(folder('grader'), await builtPrograms())
  writeFileSync(packedGraderPackage, JSON.stringify(graderPackage()))
  writeFileSync(packedRuns, JSON.stringify(await listDemoRuns()))
}

function replace(target: string, source: string): void {
  removeFolder(target)
  copyDirectory(source, target)
}
