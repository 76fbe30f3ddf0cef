/** Invites the audience on every demo, because a phone must never send its owner looking for a tag that isn't there. */
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { strings } from '../../../apps/phone/strings.ts'
import { resolvePresentation } from '../../../cli/present/plan/presentation.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { sample } from '../../support/sample.ts'
import { DemoPage, eventually } from '../support/demo.ts'
import { launchBrowser } from '../support/launch-browser.ts'
import { key, openPhone, serveDeck } from '../support/shared-stage.ts'
import { slidesOf } from '../support/slides.ts'

/** A view that builds on the network, two that draw their own tags, and two without any. */
const invites = {
  '03-gossip/fanout': true,
  '02-discovery/one-bootnode': true,
  '02-discovery/bootnode-crash': true,
  '11-trust/replay-attack': false,
  '05-eclipse/no-restart': false,
}
const sources = await slidesOf('course.md')
const demos = resolvePresentation(undefined, undefined)
  .slides.map(({ id }, i) => ({ id, number: i + 1 }))
  .filter(({ number }) => /<Demo\s/.test(sources[number - 1]))

let server, browser, projector, phones

beforeAll(async () => {
  await fetch(inject('siteUrl')) // Triggers the build.
  const port = await unusedPort()
  ;[server, browser] = await Promise.all([serveDeck({}, port), launchBrowser()])
  projector = await browser.newPage({ viewport: { width: 1280, height: 720 } })
  await projector.goto(`http://localhost:${port}/?key=${key}#/1`)
  await projector.locator('.slidev-layout:visible').waitFor({ timeout: 60_000 })
  phones = await Promise.all([1, 2].map(() => openPhone(browser, `http://localhost:${port}/`)))
}, 600_000)

afterAll(async () => {
  await browser?.close()
  await server?.close()
})

/** Returns the markers in the tags that lie entirely within the projector's screen. */
const visibleMarkers = (number: number) =>
  projector.locator(`.slidev-page-${number} .demo span.name:visible`).evaluateAll((tags) => {
    const isOnScreen = ({ left, top, right, bottom }) => left >= 0 && top >= 0 && right <= 1280 && bottom <= 720
    const texts = tags.filter((tag) => isOnScreen(tag.getBoundingClientRect())).map((tag) => tag.textContent.trim())
    return texts.flatMap((text) => text.split(', '))
  })

test.each(sample(demos, ({ id }) => id in invites))(
  "$id shows the audience's tags, or doesn't invite it",
  async ({ id, number }) => {
    await projector.evaluate(`location.hash = '#/${number}'`)
    await projector.locator(`.slidev-page-${number} .demo-picture, .slidev-page-${number} .drawing`).first().waitFor()
    await DemoPage.on(projector)
    await eventually(() => phones[0].evaluate('fetch(`/phone/me`).then((response) => response.json())')).toHaveProperty(
      'node',
    )
    const canInvite = (await phones[0].locator('.watching').innerText()) === strings.notInvited
    expect(canInvite).toBe(invites[id] ?? canInvite)
    const expected = new Set(canInvite ? ['A', 'B'] : [])
    await projector.keyboard.press('i')
    await eventually(async () => new Set(await visibleMarkers(number))).toEqual(expected)
    const markers = async () =>
      (await Promise.all(phones.map((each) => each.locator('.marker').allInnerTexts()))).flat()
    await eventually(async () => new Set(await markers())).toEqual(expected)
    expect(await projector.locator('.session-status').count()).toBe(Number(canInvite))
  },
)
