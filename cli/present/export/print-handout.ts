import { messageOf } from '../../../shared/contain.ts'
import { privateLabsEntry } from '../../../stage/protocol/messages.ts'
import { Store } from '../../../stage/session/store.ts'
import { launchBrowser } from '../../shared/browser/launch-browser.ts'
import type { Context } from '../../shared/context.ts'
import { formatArgument } from '../../shared/format.ts'
import type { Presentation } from '../plan/presentation.ts'
import { findFreePort } from '../start/ports.ts'
import { withStageServer } from '../start/serve-stage.ts'
import { printSlides } from './print-slides.ts'

/**
 * Prints the audience's PDF during a session. A server of its own keeps the session's votes and code out of it.
 *
 * @param sessionPort the port of the server that the audience is on
 */
export async function printHandout(
  context: Context,
  presentation: Presentation,
  sessionPort: number,
  siteUrl?: string,
): Promise<Uint8Array> {
  const { deck, plan, shows, page, added } = presentation
  context.out.line("Printing the slides for the audience's summaries. Keep the server running until they have them.")
  try {
    let pdf: Uint8Array | undefined
    const browser = await launchBrowser()
    try {
      const options = { port: await findFreePort(sessionPort + 1), shows, page, entry: deck.path, added, siteUrl }
      await withStageServer(
        context,
        { ...options, store: storeWithPrivateLabs },
        async (url) => ({ pdf } = await printSlides(browser, url)),
      )
    } finally {
      await browser.close()
    }
    if (pdf === undefined) throw new Error('The server was stopped.')
    context.out.line('The audience can now download the slides.')
    return pdf
  } catch (error) {
    const subject = plan === undefined ? deck.id : `--plan ${formatArgument(plan.isBuiltIn ? plan.id : plan.path)}`
    const site = siteUrl === undefined ? '' : ` --site-url ${formatArgument(siteUrl)}`
    context.err.line(`Couldn't print the slides for the audience. ${messageOf(error)}`)
    context.err.line(`To send them a PDF afterward, run: npx peerlab export ${subject}${site}`)
    throw error
  }
}

/** The printing server isn't shared, so it would otherwise run the presenter's lab files. */
function storeWithPrivateLabs(): Store {
  const store = new Store()
  store.table('entries').set(privateLabsEntry, true)
  return store
}
