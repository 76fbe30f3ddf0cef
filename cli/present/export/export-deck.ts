import { join } from 'node:path'
import { launchBrowser } from '../../shared/browser/launch-browser.ts'
import type { Context } from '../../shared/context.ts'
import { CouldNotRun } from '../../shared/failure.ts'
import { formatCount } from '../../shared/format.ts'
import { defaultPort } from '../start/choose-port.ts'
import { askedDeck, readDecks, type Deck } from '../start/decks.ts'
import { freePort } from '../start/ports.ts'
import { whileOnStage } from '../start/serve-stage.ts'
import { askedWorkshop } from '../start/workshop.ts'
import { OutputFile } from '../../shared/output-file.ts'
import { printSlides, type PrintOptions, type Printed } from './print-slides.ts'

export interface ExportRequest {
  /** Undefined: the decks of all modules, each in a PDF of its own. */
  readonly module: string | undefined
  /** The PDF; without a module, the folder of the PDFs. */
  readonly output: string | undefined
  /** The id of a workshop: one PDF of what it shows. */
  readonly plan?: string | undefined
  /** A page for each click, and not only for the last one of a slide. */
  readonly withClicks: boolean
  readonly withNotes: boolean
}

/**
 * `peerlab export`: prints one deck or all of them as PDFs. It uses the built decks, so it doesn't need Slidev.
 *
 * @param serve Tests replace this so that they don't have to build the decks.
 */
export async function exportDeck(context: Context, request: ExportRequest, serve = whileOnStage): Promise<void> {
  const { module, output, plan, ...options } = request
  const nameOf = ({ id }: Deck): string => `peerlab-${id}.pdf`
  const workshop = plan === undefined ? undefined : askedWorkshop(plan, module)
  const wanted =
    module === undefined && workshop === undefined
      ? readDecks().map((deck) => ({ deck, path: join(output ?? '.', nameOf(deck)) }))
      : [{ ...askedDeck(module), ...(workshop && { id: workshop.id }) }].map((deck) => ({
          deck,
          path: output ?? nameOf(deck),
        }))
  const files = wanted.map(({ deck, path }) => ({ deck, file: new OutputFile(path) }))
  for (const { file } of files) file.check([plan])
  const browser = await launchBrowser()
  try {
    for (const { deck, file } of files) {
      if (context.err.isTerminal) context.err.line(`Printing ${deck.id} …`)
      // Leave the default port free for a presentation.
      const shown = { port: await freePort(defaultPort + 1), shows: deck.id, entry: deck.path }
      let printed: Printed | undefined
      await serve(context, shown, async (url) => (printed = await printSlides(browser, url, options)))
      if (printed === undefined)
        throw new CouldNotRun('The export was stopped; nothing was written.', 'Start it again later.')
      save(context, file, printed, options)
      // An open page would keep using memory, and would connect to the next deck's server.
      for (const each of browser.contexts()) await each.close()
    }
  } finally {
    await browser.close()
  }
}

function save({ out, err }: Context, file: OutputFile, printed: Printed, { withNotes }: PrintOptions): void {
  const { pdf, pages, broken, unframed } = printed
  file.write(pdf)
  remark(err, broken, 'a demo could not run; the page shows its message.')
  const silent = unframed.filter((slide) => !broken.includes(slide))
  remark(err, silent, 'a demo has no frame set, so the page shows its start. The slide can set one: :at="250" (ms).')
  out.line(`Wrote ${file.path} (${formatCount(pages, withNotes ? 'slides, each with its notes' : 'pages')})`)
}

function remark(err: Context['err'], slides: readonly number[], what: string): void {
  if (slides.length > 0) err.line(`On ${slides.length === 1 ? 'slide' : 'slides'} ${slides.join(', ')} ${what}`)
}
