import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import OwnDay from '../../../apps/phone/OwnDay.vue'
import { strings } from '../../../apps/phone/strings.ts'
import { captureDownloads, click, pass, settle, textOf } from '../../ui/support/page.ts'

const summary = {
  date: '2026-03-02',
  votes: [],
  questions: [{ text: 'Is <b> safe?', answer: 'Yes' }],
  labs: [],
  slides: [],
  chapters: [{ module: '03-gossip', title: 'Gossip' }],
  demos: [{ title: 'Fanout', runs: [{ label: '', link: 'peerlab:gossip?seed=7' }] }],
}
const succeed = async () => Response.json(summary)
const disconnect = () => Promise.reject(new TypeError('Failed to fetch'))

async function open(respond: () => Promise<Response>, page = mount(OwnDay)) {
  vi.stubGlobal('fetch', respond)
  await page.get('details').trigger('toggle')
  await settle()
  return page
}

const site = 'https://example.org/p2p/'

test.each([
  ['nothing if there is no published site', undefined, []],
  ['the published site', site, [`${site}read/03-gossip/`, `${site}index.html#/playground/gossip?seed=7`]],
])('the saved summary links to %s', async (_, published, expected) => {
  const downloads = captureDownloads()
  await click(
    await open(async () => Response.json({ ...summary, site: published, handout: 'ready' })),
    strings.day.save,
  )
  const links = [...(await downloads[0].blob.text()).matchAll(/href="(.*?)"/g)].map(([, url]) => url)
  expect(links).toEqual(expected)
})

test('offers the slides as soon as they have been printed', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const statuses = ['printing', 'printing', 'ready']
  const page = await open(async () => Response.json({ ...summary, handout: statuses.shift() }))
  expect(page.get('[role=status]').text()).toBe(strings.day.handout.printing)
  await pass(3000)
  await pass(3000)
  expect(page.get('a[download]').attributes('href')).toBe('/slides.pdf')
})

test.each([
  ['is unreachable', disconnect, strings.day.unreachable],
  ['rejects the request', async () => new Response('Unknown browser.', { status: 409 }), 'Unknown browser.'],
  ['is replaced by a Wi-Fi login page', async () => new Response('<html>'), strings.day.unreachable],
])('shows an error until a retry succeeds if the server %s', async (_, respond, message) => {
  const page = await open(respond)
  expect(page.get('[role=alert]').text()).toContain(message)
  vi.stubGlobal('fetch', succeed)
  await click(page, strings.day.retry)
  expect(page.findAll('[role=alert]')).toHaveLength(0)
  expect(page.text()).toContain(summary.date)
})

test('a participant can still save an already loaded summary after the server has stopped', async () => {
  const page = await open(disconnect, await open(succeed))
  expect(textOf(page)).toBe(
    'Session summary Couldn’t load your summary. Check that you’re on the same network as the presenter. Try ' +
      'again Download summary Peerlab workshop, 2026-03-02 My questions Is <b> safe? Yes Chapters to read ' +
      'Gossip Demos to replay Fanout Chapters to read Gossip Demos to replay Fanout Open from a terminal npx ' +
      'peerlab open "peerlab:gossip?seed=7" The chapters and demos are part of Peerlab. To get a copy, ask the ' +
      'presenter.',
  )
})

test("the saved summary has the plan's title, presenter, and logo, and escapes HTML", async () => {
  const downloads = captureDownloads()
  const branding = { title: 'A <b>', name: 'The host', logo: 'data:image/png;base64,AA' }
  await click(await open(async () => Response.json({ ...summary, branding })), strings.day.save)
  expect(await downloads[0].blob.text()).toMatch(
    /<title>A &lt;b&gt;, [^]*src="data:image\/png;base64,AA"[^]*The host[^]*Is &lt;b&gt; safe/,
  )
})
