import { escapeMarkup } from '../../../shared/escape-markup.ts'

/** What search engines and chats say of a page. */
export interface PageHead {
  readonly title: string
  readonly description: string
  /** The page and its picture. A program that shows a preview needs whole addresses. */
  readonly address: string
  readonly picture: string
}

/** Puts this into a page, in the place of what Slidev has written there of it. */
export function withHead(page: string, { title, description, address, picture }: PageHead): string {
  const tags = {
    'og:type': 'website',
    'og:title': title,
    'og:description': description,
    'og:url': address,
    'og:image': picture,
    'twitter:card': 'summary_large_image',
  }
  const lines = [
    `<title>${escapeMarkup(title)}</title>`,
    `<meta name="description" content="${escapeMarkup(description)}">`,
    ...Object.entries(tags).map(([name, content]) => `<meta property="${name}" content="${escapeMarkup(content)}">`),
  ]
  return page
    .replace(/<meta (?:name="description"|property="og:[^"]*")[^>]*>\s*/g, '')
    .replace(/<title>[^<]*<\/title>/, () => lines.join('\n'))
}
