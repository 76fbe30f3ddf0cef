import { existsSync, realpathSync } from 'node:fs'
import type { Store } from '../../../stage/store.ts'
import type { Context } from '../../shared/context.ts'
import { WrongUse } from '../../shared/failure.ts'
import { showInBrowser } from '../../shared/browser/open-browser.ts'
import { decksFolder } from './build-decks.ts'
import { buildInBackground } from './build-in-background.ts'
import { choosePort, usualPlace } from './choose-port.ts'
import { askedDeck, namedDeck, readDecks } from './decks.ts'
import { ownDecks, readyDeck, type OwnDeck } from './own-decks.ts'
import { writeReport } from '../room/report-room.ts'
import { openRoom, roomsFolder } from '../room/saved-room.ts'
import { serveDeck } from './serve-deck.ts'
import { whileOnStage } from './serve-stage.ts'
import { share, showShared } from './share.ts'
import { askedWorkshop } from './workshop.ts'

export interface PresentRequest {
  /** Undefined: the whole course. */
  readonly module: string | undefined
  readonly port: string | undefined
  readonly open: boolean
  /** The id of a workshop: only its slides are shown. */
  readonly plan?: string | undefined
  /** Other computers in the network may follow. */
  readonly share?: boolean | undefined
  /** The room of an earlier group does not go on. */
  readonly newRoom?: boolean | undefined
  /** For authors: Slidev's own server, which shows a saved file at once. */
  readonly edit?: boolean | undefined
}

/** `peerlab start`: serves the slides until Ctrl-C. Where they are served already, it only shows them. */
export async function presentSlides(context: Context, request: PresentRequest): Promise<void> {
  const { module, port: wanted, open, plan, edit = false } = request
  checkEdit(request)
  const own = module === undefined ? undefined : ownDeckNamed(module)
  if (own !== undefined) return await presentOwnDeck(context, own, request)
  const deck = askedDeck(module)
  const workshop = plan === undefined ? undefined : askedWorkshop(plan, module)
  const whole = workshop === undefined ? 'Peerlab' : `Peerlab, ${workshop.id},`
  const what = module === undefined ? whole : `The deck ${deck.id}`
  const show = (url: string, how: string): void => {
    context.out.line(`${what} is at ${url} (${how})`)
    if (open) showInBrowser(context, url)
  }
  const usual = await usualPlace(wanted)
  // What runs already may show other slides, and to this computer alone.
  const isAsUsual = workshop === undefined && request.share !== true && !edit && request.newRoom !== true
  if (isAsUsual && usual.deck === realpathSync(deck.path)) return show(usual.url, 'it was already running')
  const command = commandOf(request, deck.id)
  const port = await choosePort(context, usual, { isWanted: wanted !== undefined, command })
  if (edit) return await serveDeck(context, deck, port, (url) => show(url, 'Ctrl+C stops it'))
  const shared = request.share === true ? share(context, port) : undefined
  const shows = workshop?.id ?? (module === undefined ? undefined : deck.id)
  // "New group" opens another room, and each one gets its report.
  const files: (string | undefined)[] = []
  const store = (isNew: boolean): Store => {
    const room = openRoom(context, {
      port,
      shows,
      command: `npx peerlab ${command}`,
      isNew: isNew || request.newRoom === true,
    })
    files.push(room.file)
    return room
  }
  const isFirstStart = !existsSync(decksFolder())
  await whileOnStage(context, { port, shows, entry: deck.path, shared, store }, async (url, stopped) => {
    show(shared === undefined ? url : `${url}?key=${shared.key}`, 'Ctrl+C stops it')
    if (shared !== undefined) showShared(context, port, shared)
    else if (module === undefined)
      for (const { id } of ownDecks()) context.out.line(`Your own deck: npx peerlab start ${id}`)
    if (isFirstStart) buildInBackground()
    await stopped
  })
  if (shared === undefined) return
  for (const file of files)
    if (file !== undefined && existsSync(file))
      context.out.line(`Report of the room: ${writeReport(file, roomsFolder)}`)
}

/** Only what belongs to no deck of the course, so that those answer to their names as before. */
function ownDeckNamed(module: string): OwnDeck | undefined {
  const own = ownDecks()
  const ids = [...readDecks(), ...own]
  const deck = own.length === 0 ? undefined : namedDeck(module, ids)
  return own.find((each) => each === deck)
}

/** Slidev's own server shows it, with notes at /presenter. A saved file shows at once. */
async function presentOwnDeck(context: Context, deck: OwnDeck, request: PresentRequest): Promise<void> {
  const { port: wanted, open, plan, share: isShared = false } = request
  if (isShared || plan !== undefined) {
    throw new WrongUse(
      `${isShared ? '--share' : '--plan'} is for the decks of the course, and ${deck.id} is your own.`,
      `Leave it out. For other screens, publish the deck: npx peerlab build`,
    )
  }
  const ready = await readyDeck(context, deck)
  const command = commandOf(request, deck.id)
  const port = await choosePort(context, await usualPlace(wanted), { isWanted: wanted !== undefined, command })
  const show = (url: string): void => {
    context.out.line(`The deck ${deck.id} is at ${url} (Ctrl+C stops it)`)
    if (open) showInBrowser(context, url)
  }
  await serveDeck(context, ready, port, show, { program: ready.program })
}

/** The command as it was typed, without its port: for a way out that keeps everything else. */
function commandOf({ module, open, plan, share: isShared, edit }: PresentRequest, deck: string): string {
  return [
    'start',
    module === undefined ? '' : deck,
    plan === undefined ? '' : `--plan ${plan}`,
    isShared === true ? '--share' : '',
    edit === true ? '--edit' : '',
    open ? '' : '--no-open',
  ]
    .filter((part) => part !== '')
    .join(' ')
}

/** Slidev's server saves what is typed in its editor: nobody else may reach it. */
function checkEdit({ edit = false, share = false, plan }: PresentRequest): void {
  if (!edit || (!share && plan === undefined)) return
  throw new WrongUse(
    `--edit is for authors, and cannot be used with ${share ? '--share' : '--plan'}.`,
    'Leave one of them out. Without --edit, changed decks are also built again.',
  )
}
