import { runInNewContext } from 'node:vm'
import { expect, test, vi } from 'vitest'
import { framedLinksScript } from '../../../apps/book/framed-links.ts'

const hrefs = ['/playground/', 'https://other.example/read/', '/practice/#03-gossip', '/read/03-gossip/', 'blob:a']

test.each([
  ['a framed book', true, '', hrefs.slice(0, 3)],
  ['a book in its own tab', false, '', []],
  ['a published book, whose whole site can be framed', true, '<script data-page></script>', []],
])('opens a new tab only where a frame would be refused: %s', (_, isFramed, head, inNewTab) => {
  document.head.innerHTML = head
  const body = document.createElement('div')
  body.innerHTML = hrefs.map((href) => `<a href="${href}"><b>Open</b></a>`).join('')
  const addEventListener = body.addEventListener.bind(body)
  const open = vi.fn()
  const globals = { window: 'book', top: isFramed ? 'platform' : 'book', document, location, addEventListener, open }
  runInNewContext(framedLinksScript.replaceAll(/<\/?script>/g, ''), globals)
  body.addEventListener('click', (event) => event.preventDefault(), { capture: true })
  for (const label of body.querySelectorAll('b')) label.click()
  const opened = [...[...body.querySelectorAll('[target=_blank]')].map(({ href }) => href), ...open.mock.calls.flat()]
  expect(opened.map((href) => href.replace(location.origin, ''))).toEqual(inNewTab)
})
