import { html } from '../../../shared/html.ts'
import { slidesPage } from './page-script/urls.ts'

/**
 * A page, one directory below the site's root, that redirects to a route of the slides. It keeps the query, as in
 * `glossary/?search=TTL`, and the older form of a replay link, `playground/#peerlab:gossip?seed=7`.
 */
export function redirectPage(route: string, linkText: string): string {
  return redirectTo(`../${slidesPage}#/${route}`, linkText)
}

export function redirectTo(url: string, linkText: string): string {
  // oxfmt-ignore
  return html`<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <title>Peerlab</title>
    <link rel="icon" href="data:,">
    <script>location.replace('${url}' + (location.hash.startsWith('#peerlab:') ? location.hash : location.search))</script>
  </head>
  <body><a href="${url}">${linkText}</a></body>
</html>
`.text
}
