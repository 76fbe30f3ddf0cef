import type { Browser } from 'playwright-core'
import { addNotesScript, notesStyle } from './add-notes.ts'
import { layOutSlides, slideSize, type LayOutOptions } from './lay-out-slides.ts'
import { printStatusScript, type PrintStatus } from './page-scripts.ts'

export interface PrintOptions extends LayOutOptions {
  /** Whether to add a page of speaker notes after each slide. Defaults to false. */
  readonly withNotes?: boolean
}

export interface PrintedDeck {
  readonly pdf: Uint8Array
  readonly pages: number
  /** The numbers of the slides where a demo shows an error instead of a run. */
  readonly broken: readonly number[]
  /** The numbers of the slides where a demo doesn't specify a frame, and so is printed at time 0. */
  readonly unframed: readonly number[]
}

/** Only the browser can count the pages, because notes can take several. A `@page` margin box would lie under the slide. */
const pageNumbers = {
  displayHeaderFooter: true,
  headerTemplate: '<span></span>',
  footerTemplate:
    '<div class="pageNumber" style="position: fixed; right: 10px; bottom: 9px; color: #5a6472; font: 18px sans-serif"></div>',
}

/** Prints a server's slides to a PDF, with each demo at the frame that its slide specifies. */
export async function printSlides(
  browser: Browser,
  stageUrl: string,
  { withNotes = false, ...options }: PrintOptions = {},
): Promise<PrintedDeck> {
  const page = await layOutSlides(browser, stageUrl, options)
  if (withNotes) {
    await page.addStyleTag({ content: notesStyle })
    await page.evaluate(addNotesScript)
  }
  // Without this rule, the PDF would end with a blank page.
  await page.addStyleTag({ content: ':is(.print-slide-container, .print-notes):last-child { break-after: auto }' })
  const { pages, broken, unframed } = await page.evaluate<PrintStatus>(printStatusScript)
  const pdfOptions = { printBackground: true, preferCSSPageSize: true, tagged: true, outline: true }
  return { pdf: await page.pdf({ ...slideSize, ...pdfOptions, ...pageNumbers }), pages, broken, unframed }
}
