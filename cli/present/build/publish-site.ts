/** The steps that `peerlab build` and `npm run build` share. */
import { copyFileSync, existsSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { notesPath, progressPath } from '../../../stage/protocol/messages.ts'
import { checkShownSolutions } from '../../class/handout/shown-solutions.ts'
import type { Context } from '../../shared/context.ts'
import { courseContents, isAdded } from '../../shared/course-contents.ts'
import { projectRoot, workspaceRoot } from '../../shared/project.ts'
import { assertSupportedSlidev, hasBuildTools, requireBuildTools } from '../course-tree/build-tools.ts'
import { assembleCourse } from '../course-tree/course-tree.ts'
import { builtDecks, builtDemos, builtPractice, builtBook, showsBuildStatus } from '../start/build-decks.ts'
import { addDecks } from './add-decks.ts'
import { addEntryPages } from './add-entry-pages.ts'
import { addOfflineFile, enableServiceWorker } from './add-offline-labs.ts'
import { addPageScript } from './add-page-script.ts'
import { addLecture } from './add-plans.ts'
import { declareUtf8 } from './declare-utf8.ts'
import { slidesPage } from './page-script/urls.ts'
import { publishStarters } from './publish-starters.ts'
import { addPublicUrls, checkPublicUrls, type PublicUrls } from './public-urls.ts'
import { updateSite } from './update-site.ts'
import { chooseAnswers, recordAnswersChoice } from '../../labs/answers-choice.ts'
import { noAnswersFile, noAnswersNote, removeAnswers } from '../../labs/withhold-answers.ts'

export interface SiteOptions extends PublicUrls {
  readonly siteDir: string
  /** Whether to publish the speaker notes. */
  readonly withNotes: boolean
  /** Whether the hints include the answers. Default: true, unless the site or the workspace withholds them. */
  readonly answers?: boolean | undefined
  /** Publishes authors' slides that show a solution, even though the answers are withheld. */
  readonly allowSolutions?: boolean | undefined
  /** These run once the directory contains the course. */
  readonly extraSteps: readonly SiteStep[]
}

export interface SiteStep {
  /** A status message, such as "Building the book". */
  readonly title: string
  /** Adds files to the temporary directory `dir`. The course's sources are in `courseDir`. */
  readonly run: (dir: string, courseDir: string) => Promise<void> | void
}

/** Builds the course as static files, then prints the output directory and any files that were skipped. */
export async function publishSite(context: Context, options: SiteOptions): Promise<void> {
  const { siteDir, withNotes, extraSteps } = options
  const siteChoice = options.answers ?? (existsSync(join(siteDir, noAnswersFile)) ? false : undefined)
  const { answers, note } = chooseAnswers(siteChoice)
  const urls = checkPublicUrls(options)
  checkShownSolutions(context, { isAllowed: answers || options.allowSolutions === true })
  const courseDir = findCourseDir()
  // The slides' build checks this too, but only after the book's has taken a minute.
  if (courseDir !== projectRoot) assertSupportedSlidev()
  const steps = [
    ...appSteps(context),
    { title: 'Adding the entry pages', run: (dir: string) => addPages(context, dir, { withNotes, answers }) },
    ...extraSteps,
  ]
  let editedLabFiles: readonly string[] = []
  const messages = await updateSite({
    siteDir,
    async build(dir) {
      editedLabFiles = await publishStarters(dir, courseDir, workspaceRoot)
      for (const [index, { title, run }] of steps.entries()) {
        if (showsBuildStatus(context)) context.err.line(`[${index + 1}/${steps.length}] ${title}…`)
        await run(dir, courseDir)
      }
      addPublicUrls(dir, urls)
      await addPageScript(dir)
      enableServiceWorker(dir)
      declareUtf8(dir)
    },
  })
  if (siteChoice !== undefined) recordAnswersChoice(siteDir, { answers })
  context.out.line(`Built the site in ${siteDir}`)
  context.out.line(note)
  for (const file of editedLabFiles) context.out.line(`Published the starter code instead of your version of ${file}.`)
  for (const message of messages) context.out.line(message)
  if (urls.address === undefined)
    context.out.line("To add link previews and a sitemap, pass the site's public URL with --site-url <url>.")
}

/** Returns the directory with the sources of all modules. Throws if the site would have to leave out an author's work. */
function findCourseDir(): string {
  const { modules, labs, scenarios } = courseContents()
  const [first] = [
    ...modules.filter(isAdded).map(({ id, deck }) => `The ${deck === undefined ? 'chapter' : 'deck'} ${id}`),
    ...labs.filter(isAdded).map(({ id }) => `The lab ${id}`),
  ]
  if (first !== undefined) requireBuildTools(first)
  return first !== undefined || (scenarios.some(isAdded) && hasBuildTools()) ? assembleCourse() : projectRoot
}

function appSteps(context: Context): readonly SiteStep[] {
  // The book comes first, so that a mistake in a chapter doesn't have to wait for the other builds.
  const apps = [
    { title: 'Building the book and the manual', subdirectory: 'read', build: builtBook },
    { title: 'Building the slides', subdirectory: '', build: builtDecks },
    { title: 'Building the practice site', subdirectory: 'practice', build: builtPractice },
    { title: 'Building the embeddable demos', subdirectory: 'embed', build: builtDemos },
  ]
  return apps.map(({ title, subdirectory, build }) => ({
    title,
    async run(dir) {
      const filter = (path: string): boolean => isPublished(path, subdirectory)
      copyDirectory(await build(context, { isQuiet: true }), join(dir, subdirectory), { filter })
    },
  }))
}

/**
 * Hosts compress text themselves, but many skip WebAssembly unless it comes with a compressed copy, so the labs' assets
 * keep theirs. Slidev's _redirects would serve the home page for every missing file.
 */
function isPublished(path: string, app: string): boolean {
  if (path.endsWith('.gz')) return app === 'practice' && basename(dirname(path)) === 'assets'
  return basename(path) !== '_redirects'
}

async function addPages(
  context: Context,
  dir: string,
  { withNotes, answers }: { readonly withNotes: boolean; readonly answers: boolean },
): Promise<void> {
  addHostingFiles(dir)
  if (!answers) {
    removeAnswers(dir)
    writeFileSync(join(dir, noAnswersFile), noAnswersNote)
  }
  await addOfflineFile(dir)
  if (!withNotes) writeFileSync(join(dir, notesPath), '[]')
  await addDecks(context, dir, withNotes)
  addEntryPages(dir)
  addLecture(dir, { withNotes })
}

function addHostingFiles(dir: string): void {
  copyFileSync(join(dir, 'index.html'), join(dir, slidesPage))
  copyFileSync(join(projectRoot, 'stage', 'http', 'not-found.html'), join(dir, '404.html'))
  // Without this, GitHub Pages runs Jekyll on a branch, which drops the scripts whose names start with an underscore.
  writeFileSync(join(dir, '.nojekyll'), '')
  // The pages request this file to detect the presentation server, and browsers would log a 404 as an error.
  writeFileSync(join(dir, progressPath), JSON.stringify({ isReadable: true, labs: {} }))
}
