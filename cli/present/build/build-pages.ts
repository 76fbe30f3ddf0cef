import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { namesIn } from '../../../shared/list-files.ts'
import type { Context } from '../../shared/context.ts'
import { addedModules, courseContents, isAdded } from '../../shared/course-contents.ts'
import { UsageError } from '../../shared/failure.ts'
import { isInstalled } from '../../shared/project.ts'
import { loadPresentation } from '../plan/presentation.ts'
import { addPlan } from './add-plans.ts'
import { slidesPage } from './page-script/urls.ts'
import { publishSite, type SiteOptions } from './publish-site.ts'
import { redirectTo } from './redirect-page.ts'
import { recordFile } from './site-record.ts'

export interface BuildRequest extends Omit<SiteOptions, 'siteDir' | 'withNotes' | 'extraSteps'> {
  readonly out: string
  readonly withNotes?: boolean
  /** A built-in plan's name or a plan file, whose slides replace the whole course. */
  readonly plan?: string
}

/** The files that a repository for a static host typically contains before its first build. */
const hostingFiles = /^(?:\.|CNAME$|README|LICENSE)/i

/** `peerlab build`: builds the course, including the author's modules. */
export async function buildPages(
  context: Context,
  { out, withNotes = false, plan, ...options }: BuildRequest,
): Promise<void> {
  const siteDir = resolve(out)
  checkOutputDir(siteDir)
  const page = plan === undefined ? undefined : (await loadPresentation(undefined, plan)).page
  const addExtras = (dir: string): void => {
    if (page !== undefined) addPlan(dir, page.head(withNotes), page.files)
    addApiFallback(dir)
  }
  const extraSteps = [{ title: 'Finishing the site', run: addExtras }]
  await publishSite(context, { ...options, siteDir, withNotes, extraSteps })
  if (plan !== undefined) context.out.line(`  Your workshop is at ${slidesPage}`)
  for (const { id, deck, chapter } of addedModules()) {
    if (deck !== undefined) context.out.line(`  Your deck ${id} is in ${id}/`)
    if (chapter !== undefined) context.out.line(`  Your chapter ${id} is in read/${id}/`)
  }
  for (const { id } of courseContents().labs.filter(isAdded)) context.out.line(`  Your lab ${id} is at practice/#${id}`)
  if (!isInstalled) context.out.line('To include the API reference and recorded demos, run "npm run build" instead.')
}

/** Redirects the overview's API link to the engine guide, because only `npm run build` generates the API reference. */
function addApiFallback(dir: string): void {
  if (existsSync(join(dir, 'api'))) return // Skip this directory if an author's deck already has the same name.
  mkdirSync(join(dir, 'api'))
  writeFileSync(
    join(dir, 'api', 'index.html'),
    redirectTo('../read/manual/files/engine-readme-md/', 'Open the engine guide'),
  )
}

/** Catches a mistake such as `--out .`, which would scatter hundreds of files among the user's own. */
function checkOutputDir(siteDir: string): void {
  if (!existsSync(siteDir)) return
  const fix = 'Choose a new or empty directory with --out.'
  if (!statSync(siteDir).isDirectory()) throw new UsageError(`${siteDir} is a file, not a directory.`, fix)
  if (existsSync(join(siteDir, recordFile))) return
  const other = namesIn(siteDir).find((name) => !hostingFiles.test(name))
  if (other !== undefined)
    throw new UsageError(`${siteDir} isn't a Peerlab site and contains other files, such as ${other}.`, fix)
}
