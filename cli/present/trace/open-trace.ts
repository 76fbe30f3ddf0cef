import { setTimeout } from 'node:timers/promises'
import type { PubsubTrace } from '../../../recording/traces/pubsub-trace.ts'
import { replayModule } from '../../../recording/traces/replay-module.ts'
import type { Context } from '../../shared/context.ts'
import { showInBrowser } from '../../shared/browser/open-browser.ts'
import { choosePort, usualPlace } from '../start/choose-port.ts'
import { askedDeck } from '../start/decks.ts'
import { whileOnStage } from '../start/serve-stage.ts'
import { readTraces } from './read-traces.ts'

/**
 * Shows a trace in the playground of a server of its own, until Ctrl+C. The page loads while the trace is read.
 *
 * @param show prints what came of the messages
 */
export async function openTrace(
  context: Context,
  paths: readonly string[],
  { port: wanted, show }: { readonly port: string | undefined; readonly show: (trace: PubsubTrace) => void },
): Promise<void> {
  const port = await choosePort(context, await usualPlace(wanted), { isWanted: wanted !== undefined, command: 'trace' })
  const begun = Promise.withResolvers<void>()
  const trace = readTraces(paths, begun.resolve)
  // A file that is not a trace is refused before anything opens.
  await Promise.race([begun.promise, trace])
  const module = trace.then(replayModule)
  module.catch(() => {}) // `await module` below reports it.
  const shown = { port, entry: askedDeck(undefined).path, scenario: () => module }
  await whileOnStage(context, shown, async (server, stopped) => {
    const url = `${server}playground/replay`
    showInBrowser(context, url)
    await module
    // Printing the summary keeps the server busy, so the page gets the trace first.
    await setTimeout(500)
    show(await trace)
    context.out.line(`The trace is at ${url} (Ctrl+C stops it)`)
    await stopped
  })
}
