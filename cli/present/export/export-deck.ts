import { join } from 'node:path'
import { launchBrowser } from '../../shared/browser/launch-browser.ts'
import type { Context } from '../../shared/context.ts'
import { isAdded } from '../../shared/course-contents.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { formatArgument, formatCount } from '../../shared/format.ts'
import { defaultPort } from '../start/choose-port.ts'
import { presentableDecks, resolveDeck, type Deck } from '../start/decks.ts'
import { findFreePort } from '../start/ports.ts'
import { withStageServer } from '../start/serve-stage.ts'
import { parseSiteUrl } from '../start/share.ts'
import { loadPresentation } from '../plan/presentation.ts'
import { OutputFile } from '../../shared/output-file.ts'
import { StalledError } from './lay-out-slides.ts'
import { printSlides, type PrintOptions, type PrintedDeck } from './print-slides.ts'

export interface ExportRequest {
  /** If undefined, exports every deck to a separate PDF. */
  readonly module: string | undefined
  /** The PDF's path, or the output directory if there's no module. */
  readonly output: string | undefined
  /** A built-in plan's name or a plan file, whose slides to export as one PDF. */
  readonly plan?: string | undefined
  /** The published course, which the slides' links lead to. */
  readonly siteUrl?: string | undefined
  /** Whether to print a page for each press of Next. */
  readonly withClicks: boolean
  readonly withNotes: boolean
}

/**
 * `peerlab export`: prints one deck or all of them as PDFs. It uses the built decks, so it doesn't need Slidev.
 *
 * @param serve Tests replace this so that they don't have to build the decks.
 */
export async function exportDeck(context: Context, request: ExportRequest, serve = withStageServer): Promise<void> {
  const { module, output, plan, ...options } = request
  const siteUrl = request.siteUrl === undefined ? undefined : parseSiteUrl(request.siteUrl)
  const defaultFileName = ({ id }: Deck): string => `peerlab-${id}.pdf`
  const { plan: workshop, page, added } = plan === undefined ? {} : await loadPresentation(module, plan)
  const targets =
    module === undefined && workshop === undefined
      ? presentableDecks(context).map((deck) => ({ deck, path: join(output ?? '.', defaultFileName(deck)) }))
      : [{ ...resolveDeck(module), ...(workshop && { id: workshop.id }) }].map((deck) => ({
          deck,
          path: output ?? defaultFileName(deck),
        }))
  const files = targets.map(({ deck, path }) => ({ deck, file: new OutputFile(path) }))
  for (const { file } of files) file.check(workshop?.files.paths)
  const browser = await launchBrowser()
  try {
    for (const { deck, file } of files) {
      if (context.err.isTerminal) context.err.line(`Exporting ${deck.id}…`)
      // Leave the default port free for a presentation.
      const port = await findFreePort(defaultPort + 1)
      const served = { port, siteUrl, shows: deck.id, page, entry: deck.path, added: isAdded(deck) ? [deck.id] : added }
      let printed: PrintedDeck | undefined
      await serve(context, served, async (url) => (printed = await printSlides(browser, url, options))).catch(
        (error: unknown) => {
          throw error instanceof StalledError
            ? new ExecutionError(error.message, stallFix(request, deck, file), error)
            : error
        },
      )
      if (printed === undefined)
        throw new ExecutionError(
          'The export was interrupted before the PDF was written.',
          'Run the command again to retry.',
        )
      save(context, file, printed, options)
      // An open page would keep using memory, and would connect to the next deck's server.
      for (const each of browser.contexts()) await each.close()
    }
  } finally {
    await browser.close()
  }
}

/** The commands cover only the deck that stalled, because the ones before it have been written. */
function stallFix({ plan, siteUrl, withClicks, withNotes }: ExportRequest, deck: Deck, file: OutputFile): string {
  const subject = plan === undefined ? deck.id : `--plan ${formatArgument(plan)}`
  const options = [
    `--out ${formatArgument(file.path)}`,
    withClicks && '--with-clicks',
    withNotes && '--with-notes',
    siteUrl !== undefined && `--site-url ${formatArgument(siteUrl)}`,
  ].filter(Boolean)
  return `To inspect the slides, run: npx peerlab start ${subject}\nTo try again, run: npx peerlab export ${subject} ${options.join(' ')}`
}

function save({ out, err }: Context, file: OutputFile, printed: PrintedDeck, { withNotes }: PrintOptions): void {
  const { pdf, pages, broken, unframed } = printed
  file.write(pdf)
  warnAboutSlides(err, broken, 'a demo failed to run, so the PDF shows its error message.')
  const withoutFrame = unframed.filter((slide) => !broken.includes(slide))
  warnAboutSlides(
    err,
    withoutFrame,
    'a demo doesn\'t specify a frame, so the PDF shows its first one. To choose a time in ms, set a prop such as :at="250".',
  )
  out.line(`Wrote ${file.path} (${formatCount(pages, 'pages')}${withNotes ? ', plus speaker notes' : ''})`)
}

function warnAboutSlides(err: Context['err'], slides: readonly number[], problem: string): void {
  if (slides.length > 0) err.line(`On ${slides.length === 1 ? 'slide' : 'slides'} ${slides.join(', ')}, ${problem}`)
}
