import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { workspaceRoot } from '../../../cli/shared/project.ts'
import { SubmissionLog } from '../../../stage/submissions/submission-log.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { startServer, type Server, type ServerOptions } from './rush-client.ts'

const lab = '03-gossip'
const refusal = "The presenter's computer couldn't store your code, so let the presenter know."
const receiptsPerCrash = 30

/** Half of them share a name, a quarter submit a second version, and a fifth click twice. */
const people = Array.from({ length: 200 }, (_, i) => ({
  id: `s${i}`,
  name: `Participant ${i % 150}`,
  clicks: i % 5 === 0 ? 2 : 1,
  // Each text is longer than the space that's left on the full disk.
  texts: (i % 4 === 0 ? [1, 2] : [1]).map((draft) => `// Entwurf ${draft} für s${i} ✓\n`.repeat(50)),
}))
type Person = (typeof people)[number]

describe.skipIf(process.platform === 'win32')('200 participants who submit while the server keeps crashing', () => {
  let rush: Awaited<ReturnType<typeof runRush>>
  beforeAll(async () => void (rush = await runRush()))

  it('gives everyone a receipt for each version, and no new version for a retry', () => {
    const versions = people.map(({ id }) => [...new Set(rush.receipts.filter((r) => r.id === id).map(toDraft))])
    expect(versions).toEqual(people.map(({ texts }) => texts.map((text, i) => `${i + 1} ${text}`)))
  })

  it('stores exactly the name, files, version, and time of every receipt', () => {
    const stored = rush.participants.flatMap(({ id, name, versions }) =>
      versions.map(({ version, submittedAt, files }) => ({ id, name, version, submittedAt, files })),
    )
    const promised = rush.receipts.map(({ text, ...receipt }) => ({ ...receipt, files: filesOf(text) }))
    expect(distinct(stored)).toEqual(distinct(promised))
  })

  it('sends no receipt before the disk has synced', () => {
    expect(rush.stalled.filter(({ outcome }) => outcome !== undefined)).toEqual([])
  })

  it("refuses all code that isn't stored yet while the disk is full, and says why", () => {
    const outcomes = rush.full.flatMap(({ before, attempts }) =>
      attempts.filter(({ text }) => !before.includes(JSON.stringify(text))).map(({ outcome }) => outcome),
    )
    expect(new Set(outcomes)).toEqual(new Set([refusal]))
  })

  it('leaves no part of a line that the full disk cut short', () => {
    expect(rush.full.map(({ before, after }) => after.replace(before, ''))).toEqual(['', ''])
  })

  it('shows the audience every slide while scoring is blocked, and while the disk is stalled or full', () => {
    expect(rush.slides.seen).toEqual(Array.from({ length: rush.slides.sent }, (_, i) => i + 1))
  })
})

async function runRush() {
  const sessionFile = join(createTempDir(), 'session.jsonl')
  const logFile = `${sessionFile}.submissions`
  const receipts: { id: string; name: string; version: number; submittedAt: string; text: string }[] = []
  const slides = { sent: 0, seen: [] as number[] }

  /** Retries until there's a response, or until the server is down. */
  async function submit(server: Server, { id, name }: Person, text: string) {
    while (server.isUp()) {
      const response = await server.post({ from: id, lab, submission: { name, id, files: filesOf(text) } })
      if (response === undefined) continue
      if (typeof response === 'string') return response
      const { version, submittedAt } = response.submitted!.receipts.find((each) => each.version === response.version)!
      receipts.push({ id, name, version, submittedAt, text })
      return version
    }
    return undefined
  }

  /** Starts a server, has everyone who lacks a receipt submit at once, and kills it after this many new receipts. */
  async function runUntilKilled(disk: ServerOptions['disk'], receiptCount = Infinity) {
    const server = await startServer({ workspace: workspaceRoot, sessionFile, scorer: 'blocked', disk })
    server.onAudienceSlide((slide) => slides.seen.push(slide))
    const killAt = receipts.length + receiptCount
    const attempts: { text: string; outcome: number | string | undefined }[] = []
    let isEveryoneDone = false
    const everyone = Promise.all(
      people.map(async (person) => {
        for (const text of person.texts.filter((each) => !receipts.some((receipt) => receipt.text === each))) {
          const outcomes = await Promise.all(Array.from({ length: person.clicks }, () => submit(server, person, text)))
          attempts.push(...outcomes.map((outcome) => ({ text, outcome })))
          if (!outcomes.some((outcome) => typeof outcome === 'number')) return
        }
      }),
    ).finally(() => (isEveryoneDone = true))
    try {
      // The first server has nothing to score, and each later one resumes with the unscored code.
      await server.until(disk === 'stalled' ? 'syncing' : 'scoring')
      const lastSlide = disk === 'stalled' ? slides.sent + 50 : Infinity
      const isOver = (): boolean => isEveryoneDone || receipts.length >= killAt || slides.sent >= lastSlide
      do {
        server.showSlide(++slides.sent)
        await server.flushWindows()
      } while (!isOver())
    } finally {
      await server.stop('SIGKILL')
    }
    await everyone
    return attempts
  }

  async function runOnFullDisk() {
    const before = readFileSync(logFile, 'utf8')
    return { before, attempts: await runUntilKilled('full'), after: readFileSync(logFile, 'utf8') }
  }

  // This stores one submission without confirming it, so at least one retry is a duplicate.
  const stalled = await runUntilKilled('stalled')
  // The log is still so short that the session's own file reaches the limit too.
  const full = [await runOnFullDisk()]
  await runUntilKilled('healthy', receiptsPerCrash)
  await runUntilKilled('healthy', receiptsPerCrash)
  full.push(await runOnFullDisk())
  // A signal rarely tears a line, but a power failure can.
  appendFileSync(logFile, '{"computer":"')
  await runUntilKilled('healthy', receiptsPerCrash)
  await runUntilKilled('healthy')
  return { receipts, slides, stalled, full, participants: new SubmissionLog(logFile).submitters }
}

const filesOf = (text: string) => ({ [lab]: { 'gossip.ts': text } })
const toDraft = ({ version, text }: { version: number; text: string }): string => `${version} ${text}`
/** A double click gets the same receipt twice. */
const distinct = (values: readonly object[]): string[] => [...new Set(values.map((v) => JSON.stringify(v)))].sort()
