import { describe, expect, it } from 'vitest'
import { withHead } from '../../shared/page-head.ts'
import { cases, fc } from '../support/fast-check.ts'

const page = `<!DOCTYPE html>
<html><head>
<title>Deck</title>
<meta name="description" content="&quot;Old&quot;">
<meta property="og:title" content="Deck">
<meta property="og:description" content="&quot;Old&quot;">  <script type="module" src="./index.js"></script>
</head><body></body></html>`

/** Extracts the metadata that a link preview would use. */
function read(html: string): readonly (readonly [name: string, content: string])[] {
  const unescape = (text: string): string => text.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code)))
  return [...html.matchAll(/<meta (?:name|property)="([^"]*)" content="([^"]*)">/g)].map(
    ([, name, content]) => [name!, unescape(content!)] as const,
  )
}

describe('withHead', () => {
  it('withHead() writes each metadata tag exactly once and leaves the rest of the HTML unchanged', async () => {
    const text = fc.string({
      minLength: 1,
      unit: fc.constantFrom('a', 'é', ' ', '"', "'", '<', '>', '&', '$1', '=', '/'),
    })
    await fc.assert(
      fc.property(text, text, (title, description) => {
        const imageUrl = '../preview.png'
        const html = withHead(page, { title, description, imageUrl })
        const found = read(html)
        expect(new Set(found.map(([name]) => name)).size).toBe(found.length)
        expect(Object.fromEntries(found)).toMatchObject({
          description,
          'og:title': title,
          'og:description': description,
          'og:image': imageUrl,
        })
        expect(html.match(/<(?!meta)[a-z]+/g)).toEqual(['<html', '<head', '<title', '<script', '<body'])
      }),
      cases(200),
    )
  })
})
