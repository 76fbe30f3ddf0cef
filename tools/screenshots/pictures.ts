/** The steps that lead to each picture in docs/pictures. */
import { execFileSync, spawn } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { examPaths } from '../../cli/class/exam/exam-paths.ts'
import { findManifest } from '../../cli/grading/lab/manifest.ts'
import { starterText } from '../../cli/grading/lab/starter.ts'
import { resolvePresentation } from '../../cli/present/plan/presentation.ts'
import { readCourse } from '../../cli/present/plan/read-course.ts'
import { startBots } from '../../cli/present/rehearse/node-bots.ts'
import { SimulatedLab } from '../../cli/present/rehearse/simulated-lab.ts'
import { projectRoot } from '../../cli/shared/project.ts'
import { dialRoom } from '../../network/node/uplink.ts'
import { mistakes } from '../../solutions/03-gossip/mistakes.ts'
import { served, type Frame, type TakePicture } from './setting.ts'

const peerlab = join(projectRoot, 'cli/bin/peerlab.js')
/** Enough for one beat of a demo, or one move in a figure. */
const beatMs = 4000
const frameMs = 160
const classWithLetters = `roster: roster.csv
letters: { A: 90, B: 80, C: 70, D: 60, F: 0 }
assignments:
  week-3: { labs: [03-gossip], submissions: submissions, weight: 60 }
  talk: { grades: talks.csv, outOf: 20, weight: 40 }
`
const classWithExam = `roster: roster.csv
key: peerlab.key
assignments:
  week-3: { labs: [03-gossip], submissions: submissions, weight: 60 }
  midterm: { exam: [03-gossip], answers: midterm.csv, weight: 40 }
`

export const pictures: { readonly [name: string]: TakePicture } = {
  demo: served(async (page, url) => {
    await page.setViewportSize({ width: 960, height: 540 })
    // Stepping the page's clock gives evenly spaced frames, however long a screenshot takes.
    await page.clock.install()
    await openSlide(page, `${url}#`, '07-nat', 'hole-punch')
    await page.getByText('port 15516 accepts').waitFor()
    await page.waitForTimeout(beatMs)
    await page.clock.pauseAt(Date.now() + beatMs)
    const frames: Frame[] = []
    for (const lengthMs of [beatMs, beatMs, 2 * beatMs]) {
      await page.keyboard.press('ArrowRight')
      for (let time = frameMs; time <= lengthMs; time += frameMs) {
        await page.clock.runFor(frameMs)
        frames.push({ image: await page.screenshot(), durationMs: time === lengthMs ? 1500 : frameMs })
      }
    }
    if (!(await page.getByText('Packets flow both ways').isVisible()))
      throw new Error("The demo didn't reach its last beat.")
    // The loop starts on the result, because some viewers show only the first frame.
    return [frames.at(-1)!, ...frames]
  }),

  slide: served(async (page, url) => {
    await openSlide(page, `${url}#`, '03-gossip', 'fanout')
    await pressNext(page, 3)
    return await page.screenshot()
  }),

  presenter: served(async (page, url) => {
    await openSlide(page, `${url}#/presenter`, '03-gossip', 'fanout')
    await pressNext(page, 2)
    return await page.screenshot()
  }),

  board: served(async (page, url) => {
    const { slides } = resolvePresentation(undefined, 'workshop')
    await page.goto(`${url}#/presenter/${slides.findIndex(({ id }) => id === 'lab/03-gossip') + 1}`)
    await page.locator('.slidev-presenter').waitFor()
    const lab = new SimulatedLab('03-gossip')
    try {
      await lab.start(url, 24)
      await page.locator('.lab-board .sketch').nth(2).waitFor()
      // The simulated students start partway through the lab, so the countdown should too.
      await page.locator('.lab-board').getByText('−5 min').click({ clickCount: 3, delay: 500 })
      await page.mouse.move(0, 0)
      await page.waitForTimeout(beatMs)
      return await page.screenshot()
    } finally {
      lab.end()
    }
  }, 'workshop'),

  book: served(async (page, url) => {
    await page.goto(`${url}read/06-kademlia/`)
    // The figure loads once it's in view, and its height changes then.
    for (let i = 0; i < 2; i++) {
      await page.evaluate("document.querySelectorAll('figure')[1].scrollIntoView({ block: 'center' })")
      await page.waitForTimeout(beatMs)
    }
    return await page.screenshot()
  }),

  lab: served(async (page, url) => {
    // Students see this picture, so its code only has what the task's rules already say.
    const attempt = starterText(findManifest('03-gossip'), 'gossip.ts').replace(
      /\/\/.* A neighbor has sent a message\./,
      "if (message.type !== 'rumor') return\n    this.#host.report('delivered', { id: message.id, payload: message.payload })",
    )
    const work = { files: { 'gossip.ts': attempt }, hints: {}, passed: [] }
    await page.addInitScript(
      `if (window === top) localStorage.setItem('peerlab.practice.03-gossip', ${JSON.stringify(JSON.stringify(work))})`,
    )
    await page.goto(`${url}practice/#03-gossip/deliver`)
    await page.locator('.picture-view').first().waitFor()
    await page.keyboard.press('Control+Enter')
    await page.locator('.failure-pane').waitFor()
    await page.waitForTimeout(beatMs)
    return await page.screenshot()
  }),

  finale: served(async (page, url) => {
    await openSlide(page, `${url}#`, '17-full-node', 'live')
    await page.locator('.finale-live').waitFor()
    const stopBots = startBots({ dial: dialRoom(url), count: 16, seed: new Uint8Array(32), onFailure: console.error })
    try {
      // The bots join, the bootnode dies, and then a partition forks the chain.
      await page.waitForTimeout(20_000)
      await pressNext(page, 2)
      await page.waitForTimeout(10_000)
      return await page.screenshot()
    } finally {
      stopBots()
    }
  }),

  async class({ page, dir }) {
    const ids = ['s1042', 's1043', 's1044', 's1045', 's1046']
    for (const [i, id] of ids.entries()) submitGossip(dir, id, mistakes[i - 1]?.name)
    writeFileSync(join(dir, 'roster.csv'), ['id', ...ids].join('\n'))
    writeFileSync(join(dir, 'talks.csv'), ['id,grade', ...ids.map((id, i) => `${id},${15 + i}`)].join('\n'))
    writeFileSync(join(dir, 'class.yaml'), classWithLetters)
    execFileSync(process.execPath, [peerlab, 'class', 'grade'], { cwd: dir })
    await page.goto(pathToFileURL(join(dir, 'grades', 'index.html')).href)
    await page.setViewportSize({ width: 1280, height: 960 })
    return await page.screenshot()
  },

  async 'exam-sheet'({ page, dir }) {
    submitGossip(dir, 's1042', undefined)
    writeFileSync(join(dir, 'roster.csv'), 'id,name\ns1042,Ann Ash\n')
    writeFileSync(join(dir, 'class.yaml'), classWithExam)
    writeFileSync(join(dir, 'peerlab.key'), 'a key for the picture')
    execFileSync(process.execPath, [peerlab, 'class', 'grade', 'class.yaml', '--out', 'grades'], { cwd: dir })
    await page.goto(pathToFileURL(join(dir, 'grades', examPaths('midterm').sheets)).href)
    await page.addStyleTag({ content: 'body { zoom: 1.6 }' })
    // The third question would quote the solution.
    const { y } = (await page.locator('.question').nth(2).boundingBox())!
    await page.setViewportSize({ width: 1280, height: Math.floor(y) - 1 })
    return await page.screenshot()
  },

  async module({ page, dir, port }) {
    const options = { cwd: dir, env: { ...process.env, PEERLAB_WORKSPACE: dir } }
    execFileSync(process.execPath, [peerlab, 'module', 'new', 'relays'], options)
    const server = spawn(process.execPath, [peerlab, 'start', 'relays', '--port', String(port), '--no-open'], options)
    server.stderr.pipe(process.stderr)
    try {
      for await (const line of createInterface(server.stdout)) {
        const url = /is at (\S+)/.exec(line)?.[1]
        if (url === undefined) continue
        await page.goto(url)
        while (!(await page.locator('.demo:visible').count())) await pressNext(page, 1)
        await pressNext(page, 1)
        return await page.screenshot()
      }
      throw new Error("The new module's deck didn't start.")
    } finally {
      server.kill()
    }
  },
}

async function openSlide(page: Page, view: string, module: string, id: string): Promise<void> {
  const slide = readCourse().find((each) => each.module === module && each.id === id)
  if (slide === undefined) throw new Error(`The deck ${module} has no slide "${id}".`)
  await page.goto(`${view}/${slide.index + 1}`)
  await page
    .locator(`.slidev-page-${slide.index + 1}:visible`)
    .first()
    .waitFor()
  await page.waitForTimeout(beatMs)
}

async function pressNext(page: Page, times: number): Promise<void> {
  for (let i = 0; i < times; i++) {
    await page.keyboard.press('ArrowRight')
    await page.waitForTimeout(2 * beatMs)
  }
}

function submitGossip(dir: string, student: string, mistake: string | undefined): void {
  const submission = join(dir, 'submissions', student)
  mkdirSync(submission, { recursive: true })
  writeFileSync(join(submission, 'gossip.ts'), gossipWith(mistake))
}

/** Returns the gossip lab's solution, with one of its known mistakes or none. */
function gossipWith(mistake: string | undefined): string {
  const solution = readFileSync(join(projectRoot, 'solutions/03-gossip/gossip.ts'), 'utf8')
  const changes = mistakes.find(({ name }) => name === mistake)?.changes ?? []
  return changes.reduce((text, [before, after]) => text.replace(before, () => after), solution)
}
