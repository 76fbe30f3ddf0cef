import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { lecturePlan } from '../../../course/decks/deck-link.ts'
import { offeredPlanElementId } from '../../../course/decks/workshops.ts'
import { offeredPlansTag, planFilesPath, type PresentationPage } from '../../../stage/protocol/presentation.ts'
import { resolvePresentation, workshopElement } from '../plan/presentation.ts'
import { slidesPage } from './page-script/urls.ts'
import { editFile } from './public-urls.ts'

/** Adds a plan's HTML to the head of a site's slides, and its images to the site. */
export function addPlan(dir: string, head: string, files: PresentationPage['files']): void {
  editFile(join(dir, slidesPage), (page) => page.replace('<head>', () => `<head>\n${head}`))
  if (files.size > 0) mkdirSync(join(dir, planFilesPath), { recursive: true })
  for (const [name, { bytes }] of files) writeFileSync(join(dir, planFilesPath, name), bytes)
}

/** Adds the lecture, which the slides show if a link selects it. */
export function addLecture(dir: string, { withNotes }: { readonly withNotes: boolean }): void {
  const { plan, page } = resolvePresentation(undefined, lecturePlan)
  const element = workshopElement(plan!.workshop, withNotes, offeredPlanElementId(lecturePlan))
  addPlan(dir, `<meta name="${offeredPlansTag}" content="${lecturePlan}">\n${element}`, page.files)
}
