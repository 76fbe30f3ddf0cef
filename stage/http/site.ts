import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { gunzip, gzip } from 'node:zlib'
import sirv from 'sirv'
import { html } from '../../shared/html.ts'
import { remotePageName, workspaceIdName } from '../protocol/lab-workspace.ts'
import { checksTag } from '../protocol/lab-files.ts'
import { scenarioPath, scenarioTag, stageTag } from '../protocol/messages.ts'
import { isLocalRequest } from './loopback-address.ts'
import { setParticipantCookie } from '../audience/phones.ts'
import {
  audienceTag,
  localStillsPath,
  offeredPlansTag,
  probeHeader,
  planFilesPath,
  proxiedTag,
  slidesVersionName,
} from '../protocol/presentation.ts'
import { sendNotFound, type Exchange } from './router.ts'
import { allowFraming, isolateFromOpener } from './same-origin.ts'
import type { App, Presented, StageOptions } from '../stage-options.ts'

/** Apps that are built when they're first requested. Each is served at `/<name>/`. */
export const lazyApps = ['practice', 'embed', 'read'] as const

/** Other sites may frame these apps' static files, as on a published site, because they can't present or edit labs. */
const embeddableApps: readonly App[] = ['practice', 'embed', 'read']

const compress = promisify(gzip)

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
  readonly #fileServers: Partial<Record<App, FileServer>> = {}
  readonly #directories: Partial<Record<App, string>> = {}
  readonly #practicePages = new Map<string, Promise<Buffer>>()
  #offlinePage: Promise<Buffer> | undefined

  constructor(options: StageOptions, presented: () => Presented) {
    this.#presented = presented
    this.#options = options
  }

  /** Sends the decks' only HTML page, which opens the slide or view that the path names. */
  async sendDecks(exchange: Exchange): Promise<void> {
    const { request, response, pathname, isPresenter } = exchange
    const built = probeHeader in request.headers ? '<head>' : await this.#pageOf('decks', exchange)
    if (built === undefined) return
    isolateFromOpener(response)
    setParticipantCookie(request, response)
    const { entry, scenario, offeredPlans, shared, siteUrl } = this.#options
    const { shows = '', page: presentation } = this.#presented()
    const tags = [pathname === '/' || pathname === '/index.html' ? '' : toHashRoute, metaTag('name', stageTag, shows)]
    if (scenario !== undefined) tags.push(metaTag('name', scenarioTag, scenarioPath))
    if (isPresenter && offeredPlans !== undefined)
      tags.push(metaTag('name', offeredPlansTag, [...offeredPlans.keys()].join(' ')))
    if (!isPresenter && shared !== undefined) tags.push(metaTag('name', audienceTag, ''))
    if (isLocalRequest(request)) tags.push(metaTag('property', 'slidev:entry', entry))
    else if (shared === undefined) tags.push(metaTag('name', proxiedTag, ''))
    if (siteUrl !== undefined) tags.push(html`<link rel="canonical" href="${siteUrl}" />`.text)
    if (presentation !== undefined)
      tags.push(metaTag('name', slidesVersionName, presentation.version), presentation.head(isPresenter))
    const page = built.replace('<head>', () => ['<head>', ...tags].join('\n'))
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }).end(page)
  }

  /** Sends the practice page that edits a workspace. Other sites can't frame it, since a click there can change files. */
  sendWorkspacePage(exchange: Exchange, workspaceId: string): Promise<void> {
    isolateFromOpener(exchange.response)
    return this.#sendPracticePage(exchange, metaTag('name', workspaceIdName, workspaceId))
  }

  /**
   * Sends a practice page that keeps its code in the browser. A browser IDE may show it in a frame.
   *
   * @param mayBeOwner whether the page should explain why it can't edit the workspace
   */
  sendRemotePage(exchange: Exchange, mayBeOwner: boolean): Promise<void> {
    allowFraming(exchange.response)
    return this.#sendPracticePage(exchange, mayBeOwner ? metaTag('name', remotePageName, '') : '')
  }

  async #sendPracticePage(exchange: Exchange, tag: string): Promise<void> {
    const built = await this.#pageOf('practice', exchange)
    if (built === undefined) return
    const page = this.#practicePages.getOrInsertComputed(tag, () => {
      const { labs, shared } = this.#options
      const digests = Object.fromEntries(labs.entries().map(([id, { checks }]) => [id, checks]))
      const tags = shared === undefined ? tag : tag + metaTag('name', checksTag, JSON.stringify(digests))
      return compress(built.replace('<head>', () => `<head>${tags}`))
    })
    await sendCompressedPage(exchange, await page)
  }

  /** Sends the practice site as one file. Few people want it, so we bundle it on the first request. */
  async sendOfflinePage(exchange: Exchange): Promise<void> {
    const directory = await this.#directoryOf('practice', exchange)
    if (directory === undefined) return
    const { bundleOfflinePage } = await import('./offline-page.ts')
    this.#offlinePage ??= bundleOfflinePage(directory).then((page) => compress(page))
    this.#offlinePage.catch(() => (this.#offlinePage = undefined))
    await sendCompressedPage(exchange, await this.#offlinePage)
  }

  /** Sends an image or an attachment from the presenter's plan. */
  sendPlanFile({ response, pathname }: Exchange): void {
    const file = this.#presented().page?.files.get(pathname.slice(`/${planFilesPath}`.length))
    if (file === undefined) return sendNotFound(response)
    // The sandbox keeps an SVG file from running scripts if it's opened as a page. It would also block a download.
    if (file.type.startsWith('image/')) response.setHeader('content-security-policy', 'sandbox')
    const headers = { 'cache-control': 'max-age=31536000, immutable', 'x-content-type-options': 'nosniff' }
    response.writeHead(200, { 'content-type': file.type, ...headers }).end(file.bytes)
  }

  /** @param onMissing answers the request if the app has no such file */
  async sendFile(
    app: App,
    exchange: Exchange,
    onMissing = (): unknown => sendNotFound(exchange.response),
  ): Promise<void> {
    const { request, response, pathname } = exchange
    // No file name contains a percent sign, so such a request could only be a percent-encoded form of a presenter-only
    // path.
    if (pathname.includes('%')) return sendNotFound(response)
    if (embeddableApps.includes(app)) allowFraming(response)
    const directory = await this.#directoryOf(app, exchange)
    if (directory === undefined) return
    if (app === 'phone') setParticipantCookie(request, response)
    const path = pathname.slice(pathOf(app).length - 1)
    const isPage = app !== 'decks' && !path.endsWith('/') && existsSync(join(directory, path, 'index.html'))
    if (isPage) return addTrailingSlash(exchange)
    request.url = path
    const serve = (this.#fileServers[app] ??= serveDirectory(directory))
    let isMissing = false
    serve(request, response, () => {
      isMissing = true
    })
    if (isMissing) await onMissing()
  }

  async #pageOf(app: App, exchange: Exchange): Promise<string | undefined> {
    const directory = await this.#directoryOf(app, exchange)
    return directory && readFileSync(join(directory, 'index.html'), 'utf8')
  }

  /**
   * Keeps an app's first build, so that its page and its files match even if the sources change. Resolves to undefined
   * if there's no build, in which case the request has been answered.
   */
  async #directoryOf(app: App, exchange: Exchange): Promise<string | undefined> {
    if (this.#directories[app] !== undefined) return this.#directories[app]
    const build = this.#options[app]
    if (build === undefined) return void sendNotFound(exchange.response)
    if (await this.#options.answerWhileBuilding?.(app, exchange)) return undefined
    return (this.#directories[app] ??= await build())
  }
}

/** Returns the URL path under which an app's files are served, with a trailing slash. */
export function pathOf(app: App): string {
  if (app === 'decks') return '/'
  return app === 'stills' ? `/${localStillsPath}` : `/${app}/`
}

/** The apps' pages use relative URLs, which resolve correctly only from a path that ends in a slash. */
export function addTrailingSlash({ request, response, pathname }: Exchange): void {
  const query = /\?.*/.exec(request.url!)?.[0] ?? ''
  response.writeHead(302, { location: `${pathname}/${query}` }).end()
}

async function sendCompressedPage({ request, response }: Exchange, gzipped: Buffer): Promise<void> {
  const acceptsGzip = request.headers['accept-encoding']?.includes('gzip') === true
  const body = acceptsGzip ? gzipped : await promisify(gunzip)(gzipped)
  if (acceptsGzip) response.setHeader('content-encoding', 'gzip')
  response.writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }).end(body)
}

function metaTag(attribute: 'name' | 'property', key: string, content: string): string {
  // oxfmt-ignore
  return html`<meta ${attribute}="${key}" content="${content}">`.text
}

/** Assets have a content hash in their names, so browsers can cache them forever. */
export function serveDirectory(directory: string): FileServer {
  return sirv(directory, {
    etag: true,
    gzip: true,
    setHeaders: (response, path) => {
      response.setHeader('cache-control', path.includes('/assets/') ? 'max-age=31536000, immutable' : 'no-cache')
    },
  })
}
