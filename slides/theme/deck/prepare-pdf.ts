/** Gives the page that `peerlab export` prints its bookmarks, and makes its links work in a PDF. */
import type { Router } from 'vue-router'
import type { ShownSlide } from '../../../course/decks/assemble-slides.ts'
import { html } from '../../../shared/html.ts'
import { planFilesPath } from '../../../stage/protocol/presentation.ts'
import { audienceAddress } from '../../../ui/room/audience-address.ts'
import { findLinked } from './slide-addresses.ts'

export function preparePdf(router: Router, slides: readonly ShownSlide[]): void {
  // A page's ID starts with its slide's number, as in `012-01`.
  const slideOn = (page: Element | null): ShownSlide | undefined => slides[Number.parseInt(page?.id ?? '', 10) - 1]
  const firstPages = new Map<ShownSlide | undefined, Element>()
  for (const page of document.querySelectorAll('.print-slide-container')) {
    const slide = slideOn(page)
    if (slide !== undefined && !firstPages.has(slide)) firstPages.set(slide, page)
  }

  for (const heading of document.querySelectorAll('h1, h2, h3, h4, h5, h6')) heading.setAttribute('role', 'none')
  for (const [slide, page] of firstPages) page.insertAdjacentHTML('afterbegin', bookmark(slide!.title))

  // A relative link leads to the export's own server, which is about to stop. The published site may lack a plan's files.
  const site = audienceAddress()
  for (const link of document.querySelectorAll('a[href]')) {
    const href = link.getAttribute('href')!
    if (/^[a-z][\w+.-]*:/i.test(href)) continue
    const route = href.startsWith('#') ? router.resolve(href.replace(/^#\/?/, '/')) : undefined
    const from = slideOn(link.closest('.print-slide-container'))
    const page = route?.name === 'play' ? firstPages.get(findLinked(route, from, slides)) : undefined
    if (page !== undefined) link.setAttribute('href', `#${page.id}`)
    else if (site === undefined || href.includes(planFilesPath)) link.removeAttribute('href')
    else link.setAttribute('href', new URL(href, site).href)
  }
}

/**
 * Chromium makes a bookmark from the glyphs that it draws for a heading, which loses the spaces at line breaks and
 * reorders right-to-left text. But it copies an image's description exactly, so each slide's heading is one faint pixel.
 */
function bookmark(title: string): string {
  if (title === '') return ''
  return html`<div role="heading" aria-level="1" style="position: absolute; z-index: 1">
    <svg role="img" aria-label="${title}" width="1" height="1"><rect width="1" height="1" fill="#8881" /></svg>
  </div>`.text
}
