/** Tests the slide that runs a student's lab file, as served by `peerlab start`. */
import { readLink } from '@peerlab/engine'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, expect, inject, test } from 'vitest'
import { strings } from '../../../ui/player/strings.ts'
import { applyMistake } from '@peerlab/engine/judging'
import { mistakes } from '../../../solutions/03-gossip/mistakes.ts'
import { releaseTest, sample } from '../../support/sample.ts'
import { eventually, DemoPage, slideNumber } from '../support/demo.ts'
import { slideWith } from '../support/slides.ts'
import { codeHash, solution, starter, Student } from '../support/student.ts'
import { Visitor } from '../support/visitor.ts'
import { withShortTimeout } from '../support/short-timeout.ts'

const deck = '03-gossip'
const peerCount = 60
const handler = 'onMessage(from: Address, message: GossipMessage): void {'

let student: Student
let visitor: Visitor
let slide = 0
/** The tests share one page, which also verifies that a fixed error leaves no stale state behind. */
let page: Page
let demo: DemoPage

beforeAll(async () => {
  await fetch(inject('siteUrl')) // Triggers the shared build of the decks.
  slide = await slideWith(`${deck}/slides.md`, /<Demo [^>]*protocol="lab"/)
  student = await Student.with(deck)
  student.save(starter)
  visitor = await Visitor.at(student.url)
  page = await visitor.openShared(String(slide))
  await page.evaluate('window.isTheSamePage = true')
}, 300_000)

beforeEach(async () => {
  demo = await DemoPage.on(page)
}, 120_000)

afterAll(async () => {
  await visitor?.close()
  await student?.dispose()
})

/** Expects the slide to run this code with the same fingerprint as the CLI, without a page reload. */
async function expectRunOf(text: string): Promise<void> {
  await eventually(() => demo.link().then((link) => readLink(link).code)).toBe(codeHash(text))
  await demo.settled()
  const link = await demo.link()
  const { stdout } = await student.peerlab('run', link, '--json')
  expect(readLink(link).fingerprint).toBe((JSON.parse(stdout) as { fingerprint: string }).fingerprint)
  expect(await demo.box.getByRole('alert').count()).toBe(0)
  expect(await page.evaluate('window.isTheSamePage')).toBe(true)
}

test('the slide runs the starter code, and reruns on every save without moving the playhead', async () => {
  await demo.showControls()
  await expectRunOf(starter)
  await page.keyboard.press('PageDown')
  await eventually(() => demo.beat()).toBe(1)
  await demo.scrub(await demo.end())
  expect(await demo.result()).toBeLessThan(peerCount / 10)
  student.save(solution)
  await expectRunOf(solution)
  await demo.scrub(await demo.end())
  expect(await demo.result()).toBe(peerCount)
  const time = (await demo.end()) / 2
  await demo.scrub(time)
  const lowerFanout = solution.replace('this.#options.fanout)', 'Math.min(2, this.#options.fanout))')
  student.save(lowerFanout, 'by renaming')
  await expectRunOf(lowerFanout)
  expect(await demo.time()).toBe(time)
})

const failures: readonly (readonly [what: string, text: string, says: RegExp])[] = [
  ['does not compile', `${solution}\nconst = 3\n`, /labs\/03-gossip\/gossip\.ts doesn't compile/],
  [
    'imports a forbidden module',
    `import { readFileSync } from 'node:fs'\n${solution}\nvoid readFileSync\n`,
    /gossip\.ts:1:\d+: can't import "node:fs": a lab may import only "@peerlab\/engine\/lab"/,
  ],
  [
    'throws in a handler',
    solution.replace(handler, `${handler}\n    throw new RangeError('what now?')`),
    /node \d+ threw at [\d.]+ ms \(event \d+, message\): RangeError: what now\?/,
  ],
  [
    'throws on load',
    `${solution}\nthrow new Error('too early')\n`,
    /gossip\.ts threw an error while loading: too early/,
  ],
  ['exports nothing', solution.replace('export class', 'class'), /must export a class named Gossip/],
]

async function expectMessage(text: string, expected: RegExp): Promise<void> {
  expect(text).not.toBe(solution)
  student.save(text)
  const alert = demo.box.getByRole('alert')
  await eventually(() => alert.innerText()).toMatch(expected)
  expect(await alert.innerText()).toContain(strings.repairLab(deck))
}

test.each(sample(failures, ([what]) => what === 'imports a forbidden module'))(
  'shows an error for a lab file that %s',
  (_what, text, expected) => expectMessage(text, expected),
)

test('runs the lab file again once it is fixed', async () => {
  student.save(solution)
  await expectRunOf(solution)
})

releaseTest(
  'the slide shows an error for an infinite loop, still allows navigation, and recovers once the code is fixed',
  async () => {
    const endless = solution.replace(handler, `${handler}\n    for (;;) {}`)
    await withShortTimeout(page, 8000, () => expectMessage(endless, /didn't respond within .* infinite loop/))
    await page.keyboard.press('PageDown')
    await eventually(() => slideNumber(page)).toBe(slide + 1)
    student.save(solution)
    await page.keyboard.press('PageUp')
    await eventually(() => slideNumber(page)).toBe(slide)
    await expectRunOf(solution)
  },
)

releaseTest('a failed check’s replay link opens the debugger on the student’s code at the failing event', async () => {
  const mistake = mistakes.find(({ name }) => name === 'ignores-ttl')!
  const text = applyMistake(solution, mistake)
  student.save(text)
  const { code, stdout } = await student.peerlab('lab', 'check', deck)
  expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringMatching(mistake.says) as unknown })
  const [, link] = /replay .*"(peerlab:[^"]+)"/.exec(stdout)!
  const [, failureTime, node] = /([\d.]+) ms +node (\d+) .*\n *seed /.exec(stdout)!
  await page.goto(`${student.url}playground#${link}`)
  const labDebugger = page.locator('.lab-debugger')
  const debuggerTime = async () => Number.parseFloat(await labDebugger.locator('.clock').innerText())
  await eventually(debuggerTime).toBeCloseTo(Number(failureTime), 0)
  await eventually(() => labDebugger.locator('select').inputValue()).toBe(node)
  await eventually(() => labDebugger.locator('.detail').innerText()).toContain('#roundsLeft')
  // Slides blur a control after a click, but the debugger needs the focus for its arrow keys.
  const position = labDebugger.locator('.position')
  const failingPosition = await position.innerText()
  await labDebugger.getByRole('button', { name: /previous/i }).click()
  await eventually(() => position.innerText()).not.toBe(failingPosition)
  await page.keyboard.press('ArrowRight')
  await eventually(() => position.innerText()).toBe(failingPosition)
  await labDebugger.getByRole('button', { name: 'Back to the player' }).click()
  await DemoPage.on(page)
})

test('no page logged an error or made an external request', () => {
  expect(visitor.errors).toEqual([])
})
