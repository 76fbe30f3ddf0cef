import { once } from 'node:events'
import { join } from 'node:path'
import { dialRoom } from '../../../network/node/uplink.ts'
import { messageOf } from '../../../shared/contain.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { openInBrowser } from '../../shared/browser/open-browser.ts'
import { formatCount } from '../../shared/format.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { getOrCreateKey } from '../../node/data-dir.ts'
import { choosePort, probePreferredPort } from '../start/choose-port.ts'
import { withStageServer } from '../start/serve-stage.ts'
import { loadPresentation } from '../plan/presentation.ts'
import { maxBots, startBots } from './node-bots.ts'
import { SimulatedParticipant } from './participant.ts'
import type { RehearseRequest } from './rehearse.ts'
import { SimulatedLab } from './simulated-lab.ts'

/** The maximum number of participants that the presentation server accepts. */
const maxParticipants = 400

export interface RoomRequest extends RehearseRequest {
  /** The number of simulated participants. */
  readonly audience: string
  readonly port?: string | undefined
}

/** `peerlab rehearse --audience 40`: connects simulated participants until Ctrl+C, starting a server if none is running. */
export async function rehearseRoom(context: Context, request: RoomRequest): Promise<void> {
  const { audience, module, plan, port: requestedPort } = request
  const count = parseParticipantCount(audience)
  const { deck, shows, page: presentationPage, added } = await loadPresentation(module, plan)
  const preferred = await probePreferredPort(requestedPort)
  if (preferred.deck !== undefined) {
    const stopped = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM'), once(process, 'SIGHUP')])
    return await runAudience(context, preferred.url, count, stopped)
  }
  const port = await choosePort(context, preferred, {
    isExplicit: requestedPort !== undefined,
    command: `rehearse --audience ${count}`,
  })
  await withStageServer(
    context,
    { port, shows, page: presentationPage, entry: deck.path, added },
    async (url, stopped) => {
      openInBrowser(context, `${url}presenter`)
      await runAudience(context, url, count, stopped)
    },
  )
}

async function runAudience({ out }: Context, url: string, count: number, stopped: Promise<unknown>): Promise<void> {
  const participants = Array.from({ length: count }, (_, i) => new SimulatedParticipant(url, i))
  const seed = getOrCreateKey(join(workspaceRoot, '.peerlab', 'bots'))
  let stopBots: (() => void) | undefined
  // Most presentations have no finale, so the bots wait until a slide or a real node starts the network.
  const networkPoll = setInterval(() => {
    if (stopBots !== undefined || !participants[0]!.isNetworkRunning) return
    const botCount = Math.min(count, maxBots)
    out.line(`Joining the network with ${formatCount(botCount, 'full nodes')}.`)
    const onFailure = (name: string, { message }: Error): void => out.line(`${name} left the network: ${message}.`)
    stopBots = startBots({ dial: dialRoom(url), count: botCount, seed, onFailure })
  }, 1000)
  let simulatedLab: SimulatedLab | undefined
  const labPoll = setInterval(() => {
    const { currentLab, shownRule } = participants[0]!
    simulatedLab?.tick(shownRule)
    if (currentLab === undefined || currentLab === simulatedLab?.lab) return
    simulatedLab?.end()
    simulatedLab = new SimulatedLab(currentLab)
    out.line(`Working on lab ${currentLab}. Some participants will stay stuck until you show their bug or help them.`)
    simulatedLab
      .start(url, count)
      .catch((error: unknown) => out.line(`Couldn't simulate all of the lab: ${messageOf(error)}`))
  }, 1000)
  try {
    // Join sequentially, so that the server numbers the participants in order.
    for (const participant of participants) await participant.join()
    out.line(`Connected ${count} simulated participants to ${url}presenter (press Ctrl+C to stop)`)
    out.line(
      "Go through your slides. They'll vote, ask questions, do the labs, and act as nodes when you invite them to a demo.",
    )
    await stopped
  } catch (error) {
    throw new ExecutionError(
      `The simulated participants couldn't connect to ${url}: ${error instanceof Error ? error.message : String(error)}`,
      'Restart the slides without --edit: npx peerlab start --share',
      error,
    )
  } finally {
    clearInterval(networkPoll)
    clearInterval(labPoll)
    simulatedLab?.end()
    stopBots?.()
    for (const participant of participants) participant.leave()
  }
}

function parseParticipantCount(text: string): number {
  const count = /^\d+$/.test(text) ? Number(text) : NaN
  if (count >= 1 && count <= maxParticipants) return count
  throw new UsageError(
    `Invalid value "${text}" for --audience.`,
    `Use a number of participants from 1 to ${maxParticipants}, such as --audience 40.`,
  )
}
