import type { Browser } from 'playwright-core'
import { addNotes, notesStyle } from './add-notes.ts'
import { layOutSlides, slideSize, type LayOutOptions } from './lay-out-slides.ts'
import { survey, type Survey } from './survey.ts'

export interface PrintOptions extends LayOutOptions {
  /** The speaker's notes, on pages of their own behind each slide. Default: false. */
  readonly withNotes?: boolean
}

/** A printed deck. */
export interface Printed {
  readonly pdf: Uint8Array
  readonly pages: number
  /** The numbers of slides on which a demo shows a problem in the place of a run. */
  readonly broken: readonly number[]
  /** The numbers of slides with a demo that names no frame, and so is printed at its beginning. */
  readonly unframed: readonly number[]
}

/** Prints all slides of a server, each demo at the frame that its slide asks for. */
export async function printSlides(
  browser: Browser,
  stageUrl: string,
  { withNotes = false, ...options }: PrintOptions = {},
): Promise<Printed> {
  const page = await layOutSlides(browser, stageUrl, options)
  if (withNotes) {
    await page.addStyleTag({ content: notesStyle })
    await page.evaluate(addNotes)
  }
  // Otherwise an empty page would follow the last one.
  await page.addStyleTag({ content: ':is(.print-slide-container, .print-notes):last-child { break-after: auto }' })
  const { pages, broken, unframed } = await page.evaluate<Survey>(survey)
  const how = { printBackground: true, preferCSSPageSize: true, tagged: true, outline: true }
  return { pdf: await page.pdf({ ...slideSize, ...how }), pages, broken, unframed }
}
