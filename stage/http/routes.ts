/** Declares every HTTP route and its access rule. WebSockets are handled in room.ts and session-network.ts. */
import type { IncomingMessage } from 'node:http'
import { renderSVG } from 'uqr'
import * as v from 'valibot'
import type { Audience } from '../audience/audience.ts'
import { messageOf } from '../../shared/contain.ts'
import { serveInstallRequest, packagePath } from './install-page.ts'
import { saveBrowserProgress } from '../../course/labs/browser-progress.ts'
import { offlineFile } from '../../course/labs/practice-files.ts'
import { readLabProgress } from '../labs/lab-progress.ts'
import { boardCommandSchema } from '../board/commands.ts'
import { labWorkSchema, maxLabBodyChars, type SessionLabs } from '../labs/session-labs.ts'
import { labBoardPath } from '../protocol/lab-board.ts'
import { labFilesPath } from '../protocol/lab-files.ts'
import { handoutPath } from '../protocol/summary.ts'
import type { Handout } from '../session/handout.ts'
import type { SessionNetwork } from '../session/session-network.ts'
import { networkFeedPath } from '../protocol/network-messages.ts'
import * as paths from '../protocol/messages.ts'
import { isLocalRequest } from './loopback-address.ts'
import { planFilesPath, presentationPath } from '../protocol/presentation.ts'
import { serveRecording } from './recorded.ts'
import { sendJson, sendNotFound, sendText, type Access, type Exchange, type Route } from './router.ts'
import { parseJsonBody, readBody, RejectedRequestError } from './parse-request.ts'
import { otherSiteRefusal } from './same-origin.ts'
import { audienceOrigin, notSharedRefusal } from './sharing.ts'
import { addTrailingSlash, lazyApps, pathOf, type Site } from './site.ts'
import type { App, StageOptions } from '../stage-options.ts'
import { sendLabCode } from '../labs/workspace.ts'
import { isLocalUser, workspaceRoutes } from './workspace-routes.ts'

/** The parts of the running server that handlers use. */
export interface Stage {
  readonly options: StageOptions
  readonly site: Site
  readonly audience: Audience
  readonly labs: SessionLabs
  readonly network: SessionNetwork | undefined
  readonly handout: Handout | undefined
  readonly runLive: () => Promise<unknown>
  readonly startNewSession: () => void
  /** Switches to the session of an offered plan, or back for an empty string. */
  readonly present: (plan: string) => void
}

type StageRoute = Route<Stage>
type Handler = StageRoute['handle']

/** The routes of Slidev's client-side router, including our own pages. */
const deckViews = ':number presenter notes notes-edit overview entry print export playground glossary systems'
  .split(' ')
  .flatMap((view) => [`/${view}`, `/${view}/*`])

export const routes: readonly StageRoute[] = [
  // Pages and files
  get('/', 'anyone', sendHomePage),
  ...['/index.html', ...deckViews].map((path) => get(path, 'anyone', (exchange, { site }) => site.sendDecks(exchange))),
  ...appFiles('/', 'decks'),
  ...appFiles(paths.phonePath, 'phone'),
  ...appFiles(pathOf('stills'), 'stills'),
  ...lazyApps.flatMap((app) => [get(`/${app}`, 'anyone', addTrailingSlash), ...appFiles(`/${app}/`, app)]),
  get(pathOf('practice') + offlineFile, 'anyone', (exchange, { site }) => site.sendOfflinePage(exchange)),
  get(`${paths.recordedPath}*`, 'anyone', sendRecording),
  get(`/${planFilesPath}*`, 'anyone', (exchange, { site }) => site.sendPlanFile(exchange)),
  get(paths.scenarioPath, 'anyone', sendScenario),
  get(paths.installPath, 'anyone', sendInstaller),
  get(packagePath, 'anyone', sendInstaller),

  // The session
  { method: 'POST', path: paths.roomPath, access: 'same-origin', refusal: otherSiteRefusal, handle: answerProbe },
  get('/room.svg', 'anyone', (exchange, { options }) => sendQrCode(exchange, options, '/')),
  get('/leader.svg', 'presenter', (exchange, { options }) =>
    sendQrCode(exchange, options, `/presenter?key=${options.shared?.key}`),
  ),
  post(paths.liveRunPath, 'presenter', 'Only the presenter can start a live run.', async ({ response }, { runLive }) =>
    sendJson(response, await runLive()),
  ),
  post(paths.newRoomPath, 'presenter', 'Only the presenter can start a new session.', ({ response }, stage) => {
    stage.startNewSession()
    response.writeHead(204).end()
  }),
  post(presentationPath, 'presenter', 'Only the presenter can choose the slides.', switchPresentation),
  get(networkFeedPath, 'same-origin', async ({ response }, { network }) => {
    if (network === undefined) return sendNotFound(response)
    const snapshot = await network.snapshot()
    if (snapshot !== undefined) sendJson(response, snapshot)
    else sendText(response, 409, "The saved network can't be loaded. The presenter's terminal says what to do.")
  }),

  // Phones
  get(paths.participantPath, 'anyone', (exchange, { audience }) => audience.sendParticipant(exchange)),
  post(paths.participantPath, 'same-origin', otherSiteRefusal, (exchange, { audience }) => audience.receive(exchange)),
  get(paths.summaryPath, 'anyone', (exchange, { audience, options, handout }) =>
    audience.sendSummary(exchange, options.siteUrl, handout),
  ),
  get(handoutPath, 'anyone', sendHandout),

  // Labs
  ...workspaceRoutes,
  get(paths.labQrCodePath('*'), 'anyone', sendLabQrCode),
  get(`/${paths.progressPath}`, 'anyone', sendLabProgress),
  post(`/${paths.progressPath}`, 'same-origin', otherSiteRefusal, receiveLabProgress),
  get(`/${paths.labCodePath('*')}`, 'anyone', sendCodeToRun),
  get(`/${paths.arenaPath('*')}`, 'anyone', (exchange, { labs }) => labs.arena.sendStandings(exchange)),
  get(labFilesPath, 'same-origin', sendLabFiles),
  post(paths.labWorkPath, 'same-origin', otherSiteRefusal, receiveLabWork),
  post(labBoardPath, 'presenter', 'Only the presenter can use the lab board.', runBoardCommand),
]

export function isPhone({ headers }: IncomingMessage): boolean {
  return headers['user-agent']?.includes('Mobi') === true
}

function get(path: string, access: Access, handle: Handler): StageRoute {
  return { method: 'GET', path, access, handle }
}

/** Without an audience, only this computer can post. Any other client is a proxy, or a site that uses DNS rebinding. */
function post(path: string, access: Access, refusal: string, receive: Handler): StageRoute {
  const handle: Handler = (exchange, stage) => {
    if (stage.options.shared === undefined && !exchange.isPresenter) throw new RejectedRequestError(notSharedRefusal)
    return receive(exchange, stage)
  }
  return { method: 'POST', path, access, refusal, handle }
}

/** An app's files are public, except for the speaker notes. The wildcards also cover their compressed copy. */
function appFiles(prefix: string, app: App): readonly StageRoute[] {
  const handle: Handler = (exchange, { site }) => site.sendFile(app, exchange)
  return [get(`${prefix}*`, 'anyone', handle), get(`${prefix}*${paths.notesPath}*`, 'presenter', handle)]
}

/** A participant who scans the QR code wants the phone page, which links to the slides. */
async function sendHomePage(exchange: Exchange, { site }: Stage): Promise<void> {
  const { request, response, isPresenter } = exchange
  if (isPresenter || !isPhone(request)) return await site.sendDecks(exchange)
  response.writeHead(302, { location: paths.phonePath, 'cache-control': 'no-store' }).end()
}

/** Tells a disconnected window that it can open its WebSocket again. It changes nothing, so any audience may ask. */
function answerProbe({ response }: Exchange): void {
  response.writeHead(204).end()
}

async function switchPresentation({ request, response }: Exchange, { present }: Stage): Promise<void> {
  present(await readBody(request, 100))
  response.writeHead(204).end()
}

function sendRecording(exchange: Exchange, { site, options }: Stage): Promise<void> {
  return site.sendFile('decks', exchange, () => serveRecording(options.record, exchange.request, exchange.response))
}

/** If the scenario fails to build, we send a module that throws the error, so that the page can display it. */
async function sendScenario({ response }: Exchange, { options }: Stage): Promise<void> {
  if (options.scenario === undefined) return sendNotFound(response)
  const module = await options
    .scenario()
    .catch((error: unknown) => `throw new Error(${JSON.stringify(messageOf(error))})`)
  response.writeHead(200, { 'content-type': 'text/javascript; charset=utf-8', 'cache-control': 'no-store' }).end(module)
}

function sendHandout({ response }: Exchange, { handout }: Stage): void {
  if (handout?.pdf === undefined) sendNotFound(response)
  else response.writeHead(200, { 'content-type': 'application/pdf', 'cache-control': 'no-store' }).end(handout.pdf)
}

function sendInstaller({ request, response }: Exchange, { options }: Stage): void {
  if (!serveInstallRequest(options.packed, request, response, options.shared?.publicOrigin)) sendNotFound(response)
}

function sendQrCode({ response }: Exchange, { shared, port }: StageOptions, path: string): void {
  const origin = audienceOrigin(shared, port)
  if (origin === undefined) return sendNotFound(response)
  const image = renderSVG(origin + path)
  response.writeHead(200, { 'content-type': 'image/svg+xml', 'cache-control': 'no-store' }).end(image)
}

function sendLabQrCode(exchange: Exchange, { options }: Stage): void {
  const [, lab] = /\/([\w.-]{1,100})\.svg$/.exec(exchange.pathname) ?? []
  if (lab === undefined) sendNotFound(exchange.response)
  else sendQrCode(exchange, options, `/${paths.practicePath(lab)}`)
}

/** Some proxies are indistinguishable from a local client, so a public session also requires the presenter token. */
function isFromThisComputer({ request, isPresenter }: Exchange, { shared }: StageOptions): boolean {
  return isLocalRequest(request) && (isPresenter || shared?.publicOrigin === undefined)
}

/** Progress is private to this computer, so other devices get an empty record. */
function sendLabProgress(exchange: Exchange, { options }: Stage): void {
  if (!isFromThisComputer(exchange, options)) return sendJson(exchange.response, { isReadable: true, labs: {} })
  exchange.response.setHeader('accept-post', 'application/json')
  sendJson(exchange.response, readLabProgress(options.workspace))
}

async function receiveLabProgress(exchange: Exchange, { options }: Stage): Promise<void> {
  if (!isLocalUser(exchange)) throw new RejectedRequestError('Only this computer can save lab progress.')
  const schema = v.object({ lab: v.string(), passed: v.array(v.string()) })
  const { lab, passed } = parseJsonBody(schema, await readBody(exchange.request, 10_000))
  saveBrowserProgress(options.workspace, lab, passed)
  exchange.response.writeHead(204).end()
}

/** The starter code is for when there's nothing else. */
async function sendCodeToRun(exchange: Exchange, { options, labs }: Stage): Promise<void> {
  const { request, response, pathname } = exchange
  const isPresenter = exchange.isPresenter && exchange.isSameOrigin
  const wantsOwn = request.url!.endsWith(paths.ownCodeQuery)
  // Without an audience, any other client is a proxy, or a website that has pointed its domain at this machine.
  const isTrusted = isPresenter || options.shared !== undefined
  const [, lab = ''] = /^\/[^/]+\/([^/]+)\.json$/.exec(pathname) ?? []
  const code = isTrusted ? await labs.codeToRun(lab, { isPresenter, wantsOwn }) : undefined
  sendLabCode(response, code ?? (await options.starterCode?.(lab)))
}

async function sendLabFiles({ response }: Exchange, { options }: Stage): Promise<void> {
  if (options.shared === undefined) throw new RejectedRequestError(notSharedRefusal)
  const files = await options.labFiles?.()
  if (files !== undefined) return sendJson(response, files)
  throw new RejectedRequestError(
    "The presenter's labs can't be fetched, and their terminal says why.\nLet them know, and use the browser for now.",
  )
}

async function receiveLabWork({ request, response }: Exchange, { options, labs }: Stage): Promise<void> {
  const work = parseJsonBody(labWorkSchema, await readBody(request, maxLabBodyChars))
  if (options.shared === undefined && work.simulated === undefined) throw new RejectedRequestError(notSharedRefusal)
  sendJson(response, await labs.receive(work))
}

async function runBoardCommand({ request, response }: Exchange, { labs }: Stage): Promise<void> {
  const command = parseJsonBody(boardCommandSchema, await readBody(request, maxLabBodyChars))
  sendJson(response, await labs.board.run(command))
}
