import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Browser } from 'playwright-core'
import { launchBrowser } from '../browser/launch-browser.ts'
import type { Context } from '../context.ts'
import { requireFolder } from '../doctor/check-folder.ts'
import { CouldNotRun } from '../failure.ts'
import { formatCount } from '../format.ts'
import { projectRoot } from '../project.ts'
import { defaultPort } from '../start/choose-port.ts'
import { askedDeck, readDecks, type Deck } from '../start/decks.ts'
import { freePort } from '../start/ports.ts'
import { whileServing } from '../start/serve-deck.ts'
import { SlideServer } from '../start/slide-server.ts'
import { askedWorkshop } from '../start/workshop.ts'
import { OutputFile } from './output-file.ts'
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

/** Serves a deck for printing; see there. */
export const printServer = fileURLToPath(new URL('print-server.ts', import.meta.url))

/** `peerlab export`: a PDF of a deck, or one of each, with a page for each slide. */
export async function exportDeck(context: Context, { module, output, plan, ...options }: ExportRequest): Promise<void> {
  requireFolder(projectRoot)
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
    for (const { deck, file } of files)
      await exportOne(context, browser, deck, file, { ...options, shows: workshop?.id })
  } finally {
    await browser.close()
  }
}

async function exportOne(
  { out, err }: Context,
  browser: Browser,
  deck: Deck,
  file: OutputFile,
  options: PrintOptions,
): Promise<void> {
  if (err.isTerminal) err.line(`Printing ${deck.id} …`)
  const { pdf, pages, broken, unframed } = await print(browser, deck.path, options)
  file.write(pdf)
  remark(err, broken, 'a demo could not run; the page shows its message.')
  const silent = unframed.filter((slide) => !broken.includes(slide))
  remark(err, silent, 'a demo has no frame set, so the page shows its start. The slide can set one: :at="250" (ms).')
  out.line(`Wrote ${file.path} (${formatCount(pages, options.withNotes ? 'slides, each with its notes' : 'pages')})`)
}

function remark(err: Context['err'], slides: readonly number[], what: string): void {
  if (slides.length > 0) err.line(`On ${slides.length === 1 ? 'slide' : 'slides'} ${slides.join(', ')} ${what}`)
}

async function print(browser: Browser, deck: string, options: PrintOptions): Promise<Printed> {
  // Not the usual port: a presentation that runs meanwhile keeps it.
  const server = new SlideServer(deck, await freePort(defaultPort + 1), { program: printServer, isQuiet: true })
  let printed: Printed | undefined
  await whileServing(server, async () => {
    if (!(await server.ready())) return
    printed = await Promise.race([printSlides(browser, server, options), server.ended().then(() => undefined)])
  })
  if (printed !== undefined) return printed
  throw new CouldNotRun('The export was stopped; nothing was written.', 'Start it again later.')
}
