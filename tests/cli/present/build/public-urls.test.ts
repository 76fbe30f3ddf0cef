import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { footerHtml } from '../../../../apps/book/footer.ts'
import { addPublicUrls, checkPublicUrls, type PublicUrls } from '../../../../cli/present/build/public-urls.ts'
import { withHead } from '../../../../shared/page-head.ts'
import { dirWith } from '../../support/class.ts'

const page = (root: string) =>
  withHead(`<title></title>${footerHtml}`, { title: 'A', description: 'B', imageUrl: `${root}read/a.png` })

function publish(urls: PublicUrls): (path: string) => string {
  const dir = dirWith({
    '404.html': '<base href="/">',
    'index.html': page('../'),
    'read/index.html': page('../'),
    'read/nat/index.html': page('../../'),
    'read/search/index.html': page('../../'),
  })
  addPublicUrls(dir, checkPublicUrls(urls))
  return (path) => readFileSync(join(dir, path), 'utf8')
}

const address = 'https://example.org/p2p'

test.each(['index.html', 'read/nat/index.html'])('%s gets an absolute URL for its preview image', (path) => {
  expect(publish({ address })(path)).toContain(`"og:image" content="${address}/read/a.png"`)
})

test('the sitemap lists each page with content once', () => {
  expect(publish({ address })('sitemap.xml').match(/(?<=<loc>)[^<]+/g)).toEqual([
    `${address}/`,
    `${address}/read/`,
    `${address}/read/nat/`,
  ])
})

test('the footer links to the repository only if the publisher names one', () => {
  expect(publish({ repository: address })('index.html')).toContain(`<a href="${address}">View the source</a></footer>`)
  expect(publish({})('index.html')).not.toContain('View the source')
})

test.each([
  [{ repository: 'git@example.org:p2p.git' }, 'for --repository'],
  [{ repository: 'https://me:secret@example.org/' }, 'contains credentials'],
  [{ address: '' }, 'for --site-url'],
  [{ address: `${address}#/1` }, 'for --site-url'],
])('rejects %j', (urls, message) => {
  expect(() => checkPublicUrls(urls)).toThrow(message)
})
