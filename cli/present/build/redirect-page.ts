import { moduleParameter } from '../../../course/decks/deck-link.ts'
import { html } from '../../../shared/html.ts'
import { slidesPage } from './page-script/urls.ts'

/**
 * A page, one directory below the site's root, that redirects to a route of the slides. It keeps the query, as in
 * `playground/?seed=7`, and the other form of a replay link, `playground/#peerlab:gossip?seed=7`.
 */
export function redirectPage(route: string, linkText: string): string {
  return redirectTo(`../${slidesPage}#/${route}`, linkText)
}

/** A page that opens one module's deck. It keeps the route, so `relays/#/3` is the deck's third slide. */
export function deckRedirectPage(module: string): string {
  const route = html`(/^#\\/./.test(location.hash) ? location.hash : '#/1')`
  const separator = html`(location.hash.includes('?') ? '&' : '?')`
  const query = html`'${moduleParameter}=${encodeURIComponent(module)}'`
  return redirectTo(`../${slidesPage}`, 'Open the slides', html`${route} + ${separator} + ${query}`)
}

const queryOrReplayLink = html`(location.hash.startsWith('#peerlab:') ? location.hash : location.search)`

/** @param suffix a JavaScript expression for the part of the requested URL to keep */
export function redirectTo(url: string, linkText: string, suffix = queryOrReplayLink): string {
  // oxfmt-ignore
  return html`<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <title>Peerlab</title>
    <link rel="icon" href="data:,">
    <script>location.replace('${url}' + ${suffix})</script>
  </head>
  <body><a href="${url}">${linkText}</a></body>
</html>
`.text
}
