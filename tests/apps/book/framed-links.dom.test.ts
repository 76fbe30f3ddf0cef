import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { framedLinksScript } from '../../../apps/book/framed-links.ts'

const hrefs = ['/playground/', '/practice/#03-gossip', 'https://other.example/read/', '/read/03-gossip/', 'blob:a']

test.each([
  ['a framed book', true, 'localhost', '', hrefs.slice(0, 3)],
  ['a framed book on another computer', true, 'talk.example', '', [hrefs[0], hrefs[2]]],
  ['a book in its own tab', false, 'localhost', '', []],
  ['a published book, whose whole site can be framed', true, 'localhost', '<script data-page></script>', []],
])('opens a new tab only where a frame would be refused: %s', (_, isFramed, hostname, head, inNewTab) => {
  const location = { origin: document.location.origin, hostname }
  document.head.innerHTML = head
  const body = document.createElement('div')
  body.innerHTML = hrefs.map((href) => `<a href="${href}"><b>Open</b></a>`).join('')
  const addEventListener = body.addEventListener.bind(body)
  const globals = { window: 'book', top: isFramed ? 'platform' : 'book', document, location, addEventListener }
  runInNewContext(framedLinksScript.replaceAll(/<\/?script>/g, ''), globals)
  body.addEventListener('click', (event) => event.preventDefault(), { capture: true })
  for (const label of body.querySelectorAll('b')) label.click()
  expect([...body.querySelectorAll('[target=_blank]')].map((link) => link.getAttribute('href'))).toEqual(inNewTab)
})
