/** Resolves the links in a presenter's Markdown, and finds the ones that would open an error page. */
import { existsSync } from 'node:fs'
import { extname } from 'node:path'
import { unescape } from 'node:querystring'
import { didYouMean } from '../../shared/suggest.ts'
import { errorAt, quote, quotePath } from '../../shared/yaml-file.ts'
import { attachmentExtensions, pathFrom, type PlanFiles, type PlanLink } from './plan-files.ts'

/** The pages that have an address like a slide's. They replace the slides, so they get a tab of their own. */
const otherPages = /^(?:playground|glossary|systems|decks|overview|notes|entry|presenter)(?:\/|$)|^$/

/**
 * Returns where a link leads in the browser. A file next to the plan is published with the slides.
 *
 * @param link its `deck` completes an id such as `#appendix`
 */
export function resolveLink(
  link: PlanLink & { readonly deck: string | undefined },
  files: PlanFiles,
): { readonly href: string; readonly opensNewTab: boolean } {
  const { path, line, deck } = link
  const href = link.href.replace(/^#(?!\/)([^?]+)/, (_, id: string) =>
    deck === undefined || /\/|^\d+$/.test(id) ? `#/${id}` : `#/${deck}/${id}`,
  )
  if (slideAddressOf(href) !== undefined) {
    files.unresolvedLinks.push({ href, path, line })
    return { href, opensNewTab: false }
  }
  const file = fileOf(link)
  if (file === undefined) return { href, opensNewTab: true }
  const url = files.attachment(file, (problem, fix) => errorAt(path, line, problem, fix))
  if (url === undefined) files.unresolvedLinks.push({ href, path, line })
  // A fragment can select a PDF's page.
  return { href: url === undefined ? href : url + href.replace(/^[^#]*/, ''), opensNewTab: true }
}

/**
 * Returns a warning for each link that leads nowhere. They aren't errors, because the rest of the talk still works.
 *
 * @param addresses everything that opens one of the plan's slides: ids, aliases, modules, and numbers
 */
export function checkLinks(links: readonly PlanLink[], addresses: readonly string[]): readonly string[] {
  return links.flatMap((link) => {
    const address = slideAddressOf(link.href)
    if (address !== undefined && addresses.includes(address)) return []
    const problem =
      address === undefined
        ? describeFileProblem(fileOf(link)!)
        : `The link to ${quote(address)} matches no slide in this plan.${didYouMean(address, addresses)}\n` +
          "Use a slide's id, as in [the demo](#/03-gossip/fanout), and make sure that the plan shows it."
    return `${link.path}:${link.line}: ${problem}`
  })
}

function describeFileProblem(file: string): string {
  if (!existsSync(file))
    return `Can't find the linked file ${quotePath(file)}.\nCorrect the path, which is relative to this file, or start a web address with https://.`
  const formats = attachmentExtensions.join(', ')
  return `The link to ${quotePath(file)} won't open.\nLink to a URL, or to a file in the plan's directory with one of these formats: ${formats}.`
}

function slideAddressOf(href: string): string | undefined {
  const [, address] = /^#\/([^?]*)/.exec(href) ?? []
  return address === undefined || otherPages.test(address) ? undefined : unescape(address)
}

/** Returns undefined for a URL, and for a page of the course, such as `practice/` or `/install`. */
function fileOf({ href, path }: PlanLink): string | undefined {
  if (/^(?:[a-z][\w+.-]+:|\/|#)/i.test(href)) return undefined
  const file = pathFrom(path, unescape(href.replace(/[?#].*/, '')))
  const extension = extname(file)
  return extension === '' || (extension === '.html' && !existsSync(file)) ? undefined : file
}
