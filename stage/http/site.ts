import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import sirv from 'sirv'
import { html } from '../../shared/html.ts'
import { workspaceIdName } from '../protocol/lab-workspace.ts'
import { scenarioPath, scenarioTag, stageTag } from '../protocol/messages.ts'
import { isLocalRequest } from './loopback-address.ts'
import { setParticipantCookie } from '../audience/phones.ts'
import { offeredPlansTag, probeHeader, planFilesPath, slidesVersionName } from '../protocol/presentation.ts'
import { sendNotFound, type Exchange } from './router.ts'
import type { Presented, StageOptions } from '../stage-options.ts'

/** Apps that are built when they're first requested. Each is served at `/<name>/`. */
export const lazyApps = ['practice', 'embed', 'read'] as const

export type App = 'decks' | 'phone' | (typeof lazyApps)[number]

type FileServer = ReturnType<typeof sirv>

/**
 * The decks use hash routing, so this moves the path into the URL fragment. An existing fragment, such as a link to a
 * run, is kept.
 */
const toHashRoute = `<base href="/">
<script>history.replaceState(null, '', '/#' + location.pathname + location.search + location.hash)</script>`

/** Serves the built files of the decks and the other apps. */
export class Site {
  readonly #options: StageOptions
  readonly #presented: () => Presented
  readonly #fileServers: Partial<Record<App, FileServer>>
  readonly #directories: Partial<Record<App, string>> = {}

  constructor(options: StageOptions, presented: () => Presented) {
    this.#presented = presented
    this.#options = options
    this.#fileServers = { phone: serveDirectory(options.phone) }
  }

  /** Sends the decks' only HTML page, which opens the slide or view that the path names. */
  async sendDecks({ request, response, pathname, isPresenter }: Exchange): Promise<void> {
    const isProbe = probeHeader in request.headers
    const built = isProbe ? '<head>' : readFileSync(join(await this.#directoryOf('decks'), 'index.html'), 'utf8')
    setParticipantCookie(request, response)
    const { entry, scenario, offeredPlans } = this.#options
    const { shows = '', page: presentation } = this.#presented()
    const tags = [pathname === '/' || pathname === '/index.html' ? '' : toHashRoute, metaTag('name', stageTag, shows)]
    if (scenario !== undefined) tags.push(metaTag('name', scenarioTag, scenarioPath))
    if (isPresenter && offeredPlans !== undefined)
      tags.push(metaTag('name', offeredPlansTag, [...offeredPlans.keys()].join(' ')))
    if (isLocalRequest(request)) tags.push(metaTag('property', 'slidev:entry', entry))
    if (presentation !== undefined)
      tags.push(metaTag('name', slidesVersionName, presentation.version), presentation.head(isPresenter))
    const page = built.replace('<head>', () => ['<head>', ...tags].join('\n'))
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }).end(page)
  }

  /** Sends the practice page that edits a workspace. Other sites can't frame it, since a click there can change files. */
  async sendWorkspacePage({ response }: Exchange, workspaceId: string): Promise<void> {
    const built = readFileSync(join(await this.#directoryOf('practice'), 'index.html'), 'utf8')
    const page = built.replace('<head>', () => `<head>${metaTag('name', workspaceIdName, workspaceId)}`)
    const headers = { 'cache-control': 'no-store', 'content-security-policy': "frame-ancestors 'self'" }
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', ...headers }).end(page)
  }

  /** Sends an image from the presenter's plan. */
  sendPlanFile({ response, pathname }: Exchange): void {
    const file = this.#presented().page?.files.get(pathname.slice(`/${planFilesPath}`.length))
    if (file === undefined) return sendNotFound(response)
    // The sandbox keeps an SVG file from running scripts if it's opened as a page.
    const headers = { 'cache-control': 'max-age=31536000, immutable', 'content-security-policy': 'sandbox' }
    response.writeHead(200, { 'content-type': file.type, ...headers }).end(file.bytes)
  }

  /** @param onMissing answers the request if the app has no such file */
  async sendFile(
    app: App,
    { request, response, pathname }: Exchange,
    onMissing = (): unknown => sendNotFound(response),
  ): Promise<void> {
    // No file name contains a percent sign, so such a request could only be a percent-encoded form of a presenter-only
    // path.
    if (pathname.includes('%')) return sendNotFound(response)
    if (app === 'phone') setParticipantCookie(request, response)
    else this.#fileServers[app] ??= serveDirectory(await this.#directoryOf(app))
    request.url = app === 'decks' ? pathname : pathname.slice(`/${app}`.length)
    let isMissing = false
    this.#fileServers[app]!(request, response, () => {
      isMissing = true
    })
    if (isMissing) await onMissing()
  }

  /** Keeps an app's first build, so that its page and its files match even if the sources change. */
  async #directoryOf(app: Exclude<App, 'phone'>): Promise<string> {
    return (this.#directories[app] ??= await this.#options[app]())
  }
}

function metaTag(attribute: 'name' | 'property', key: string, content: string): string {
  // oxfmt-ignore
  return html`<meta ${attribute}="${key}" content="${content}">`.text
}

/** Assets have a content hash in their names, so browsers can cache them forever. */
function serveDirectory(directory: string): FileServer {
  return sirv(directory, {
    etag: true,
    gzip: true,
    setHeaders: (response, path) => {
      response.setHeader('cache-control', path.includes('/assets/') ? 'max-age=31536000, immutable' : 'no-cache')
    },
  })
}
