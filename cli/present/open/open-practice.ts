import type { Context } from '../../shared/context.ts'
import { showInBrowser } from '../../shared/browser/open-browser.ts'
import { choosePort, usualPlace } from '../start/choose-port.ts'
import { askedDeck } from '../start/decks.ts'
import { whileOnStage } from '../start/serve-stage.ts'

/** `peerlab practice`: shows the practice site of a server that is there, or of one that is started for it. */
export async function openPractice(
  context: Context,
  { port: wanted, open }: { readonly port?: string | undefined; readonly open: boolean },
): Promise<void> {
  const show = (server: string, how = ''): void => {
    const url = `${server}practice/`
    context.out.line(`The practice site is at ${url}${how}`)
    if (open) showInBrowser(context, url)
  }
  const usual = await usualPlace(wanted)
  if (usual.deck !== undefined) return show(usual.url)
  const port = await choosePort(context, usual, { isWanted: wanted !== undefined, command: 'practice' })
  await whileOnStage(context, { port, entry: askedDeck(undefined).path }, async (server, stopped) => {
    show(server, ' (Ctrl+C stops it)')
    await stopped
  })
}
