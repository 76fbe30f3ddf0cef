import { once } from 'node:events'
import type { Context } from '../../shared/context.ts'
import { CouldNotRun, WrongUse } from '../../shared/failure.ts'
import { showInBrowser } from '../../shared/browser/open-browser.ts'
import { choosePort, usualPlace } from '../start/choose-port.ts'
import { askedDeck } from '../start/decks.ts'
import { whileOnStage } from '../start/serve-stage.ts'
import { askedWorkshop } from '../start/workshop.ts'
import { Participant } from './participant.ts'
import type { RehearseRequest } from './rehearse.ts'

/** As many as a stage takes. */
const most = 400

export interface RoomRequest extends RehearseRequest {
  /** How many come. */
  readonly room: string
  readonly port?: string | undefined
}

/** `peerlab rehearse --room 40`: fills the room of slides that are shown already, or of its own, until Ctrl+C. */
export async function rehearseRoom(context: Context, request: RoomRequest): Promise<void> {
  const { room, module, plan, port: wanted } = request
  const count = readPeople(room)
  const deck = askedDeck(module)
  const workshop = plan === undefined ? undefined : askedWorkshop(plan, module)
  const usual = await usualPlace(wanted)
  if (usual.deck !== undefined) {
    const stopped = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM'), once(process, 'SIGHUP')])
    return await fill(context, usual.url, count, stopped)
  }
  const port = await choosePort(context, usual, { isWanted: wanted !== undefined, command: `rehearse --room ${count}` })
  const shows = workshop?.id ?? (module === undefined ? undefined : deck.id)
  await whileOnStage(context, { port, shows, entry: deck.path }, async (url, stopped) => {
    showInBrowser(context, `${url}presenter`)
    await fill(context, url, count, stopped)
  })
}

async function fill({ out }: Context, url: string, count: number, stopped: Promise<unknown>): Promise<void> {
  const people = Array.from({ length: count }, (_, i) => new Participant(url, i))
  try {
    // One after the other: the first phone is number 1.
    for (const each of people) await each.join()
    out.line(`${count} invented people are in the room of ${url}presenter (Ctrl+C ends this)`)
    out.line('They vote, ask questions, and act as nodes within half a minute. Go through your slides.')
    await stopped
  } catch (error) {
    throw new CouldNotRun(
      `The invented people could not connect to ${url}: ${error instanceof Error ? error.message : String(error)}`,
      'Start the slides again, without --edit: npx peerlab start --share',
      error,
    )
  } finally {
    for (const each of people) each.leave()
  }
}

function readPeople(text: string): number {
  const count = /^\d+$/.test(text) ? Number(text) : NaN
  if (count >= 1 && count <= most) return count
  throw new WrongUse(`--room cannot be "${text}".`, `It is the number of people, from 1 to ${most}: --room 40`)
}
