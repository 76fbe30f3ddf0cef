import { copyFileSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readSession } from '../../../../cli/present/room/read-session.ts'
import { writeReport } from '../../../../cli/present/room/report-room.ts'
import { votesAsCsv } from '../../../../cli/present/room/tally.ts'
import { Store } from '../../../../stage/session/store.ts'

const injection = '<script>alert(1)</script>'

function savedSession(): string {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-report-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, '2026-12-21T09-14-00.000Z-3030-course.jsonl')
  const store = new Store(file)
  store.table('phones').set('a', { number: 1, name: '=Ann', row: 0 }).set('b', { number: 2, name: 'Eve', row: 0 })
  store
    .table('asked')
    .set('q', { id: 'q', slide: 3, title: 'Who?', text: 'Of 60', kind: 'choice', options: ['all', 'half'], right: 1 })
  store.table('asked').set('t', { id: 't', slide: 4, title: '', text: 'What was clear?', kind: 'text' })
  store
    .table('asked')
    .set('nobody', { id: 'nobody', slide: 5, title: '', text: 'Unanswered', kind: 'choice', options: ['a'] })
  store.table('votes q').set('1', 1).set('2', 0)
  store.table('votes t').set('1', 'NAT').set('2', 'Rude')
  store.table('questions').set('1', { id: 1, text: injection, wantedBy: [1, 2], isAnswered: false })
  store.table('entries').set('.removed', ['eve', 'rude']).set('answers', { 1: 'See slide 9' })
  return file
}

test('the report shows votes and questions, but not content that the presenter removed', () => {
  const file = savedSession()
  const page = readFileSync(writeReport(file, join(file, '..', 'out')), 'utf8')
  for (const text of [
    '<h3>Who?</h3>',
    '<p>Of 60</p>',
    'half <b>✓ correct</b>',
    'What was clear?',
    'NAT',
    'See slide 9',
  ])
    expect(page).toContain(text)
  for (const text of [injection, 'Rude', 'Eve', 'Unanswered']) expect(page).not.toContain(text)
  const csv = readdirSync(join(file, '..', 'out')).find((name) => name.endsWith('.csv'))!
  const rows = readFileSync(join(file, '..', 'out', csv), 'utf8')
    .trim()
    .split(/\r?\n/)
  expect(rows).toHaveLength(4)
  // A name must not become a spreadsheet formula.
  expect(rows[1]).not.toMatch(/(^|,)=Ann/)
})

test("omits participants' names on request", () => {
  const session = readSession(savedSession(), [], false)
  expect(JSON.stringify(session)).not.toMatch(/Ann|Eve/)
  expect(session.votes[0]!.answers).toHaveLength(2)
})

test('lab progress is anonymous, even if an earlier release saved names with it', () => {
  const file = savedSession()
  const store = new Store(file)
  store.table('computers').set('c', { number: 1, name: 'Dana' })
  store.table('passed 00-hello').set('c', ['greet']).set('d', ['greet', 'answer'])
  const session = readSession(file, ['00-hello'], true)
  expect(session.labs).toEqual([{ lab: '00-hello', passed: [2, 1], stuck: [] }])
  expect(JSON.stringify(session)).not.toContain('Dana')
})

test('excludes simulated participants and says so in the report, without modifying the saved session', () => {
  const file = savedSession()
  const store = new Store(file)
  store.table('phones').set('c', { number: 3, name: 'Ada', row: 1, isSimulated: true })
  store.table('votes q').set('3', 1)
  const before = readFileSync(file, 'utf8')
  const session = readSession(file, [], true)
  expect(session.votes[0]!.answers).toHaveLength(2)
  expect(session.notes).toEqual(['Excluded 1 simulated participant from a rehearsal.'])
  expect(readFileSync(file, 'utf8')).toBe(before)
})

test('rejects a session from a newer version instead of writing an empty report', () => {
  const file = savedSession()
  writeFileSync(file, readFileSync(file, 'utf8').replace('"version":3', '"version":4'))
  expect(() => readSession(file, [], true)).toThrow('a newer Peerlab saved it (format 4)')
})

test('two sessions that started in the same minute get separate reports', () => {
  const first = savedSession()
  const second = first.replace('09-14-00', '09-14-30')
  copyFileSync(first, second)
  const out = join(first, '..', 'out')
  expect([writeReport(first, out), writeReport(second, out)]).toEqual(
    ['room-2026-12-21T09-14.html', 'room-2026-12-21T09-14-2.html'].map((name) => join(out, name)),
  )
})

const reportOn = (file: string, withNames = true): string =>
  readFileSync(writeReport(file, join(file, '..', 'out'), withNames), 'utf8')
    .replace(/<[^>]+>/g, '')
    .replace(/\s+/g, ' ')

test('the report includes raised hands, even for a question that no phone answered', () => {
  const file = savedSession()
  const entries = new Store(file).table('entries')
  entries.set('hands q', { counts: [3, 0], isRevealed: true }).set('hands nobody', { counts: [2], isRevealed: false })
  expect(reportOn(file)).toContain('4 (80%) A all (3 raised hands)')
  expect(reportOn(file)).toContain('Unanswered 2 votes')
  expect(votesAsCsv(readSession(file, [], true)).match(/\(raised hand\),all,no/g)).toHaveLength(3)
})

test('the report tells answered questions from open ones', () => {
  const file = savedSession()
  const questions = new Store(file).table('questions')
  questions.set('2', { id: 2, text: 'Aloud?', wantedBy: [1], isAnswered: true })
  questions.set('3', { id: 3, text: 'Skipped?', wantedBy: [1], isAnswered: false })
  expect(reportOn(file)).toMatch(/✓ answered See slide 9.*Aloud\? ✓ answered.*Skipped\? open/)
})

test('the report includes the arena standings, and omits the players’ names on request', () => {
  const file = savedSession()
  const store = new Store(file)
  store.table('arena 03-gossip').set('computer', { 'gossip.ts': '' })
  expect(reportOn(file)).toContain('1 submission. No standings were saved.')
  const rows = [{ name: 'Dana', isSample: false, places: [1, 2], score: 4.25 }]
  const score = { label: 'cost', unit: '', better: 'less' }
  store.table('standings').set('03-gossip', { seeds: [1], tables: [{ title: 'Nodes', score, digits: 2, rows }] })
  expect(reportOn(file)).toContain('1–2 Dana 4.25')
  expect(reportOn(file, false)).toContain('1–2 anonymous 4.25')
})

test("the report has the plan's title, presenter, and logo, as saved with the session", () => {
  const file = savedSession()
  const store = new Store(file)
  store.useSlides([], { title: 'A <b>', name: 'The host', logo: 'data:image/png;base64,AA' })
  store.table('votes q').set('1', 0)
  const page = readFileSync(writeReport(file, join(file, '..', 'out')), 'utf8')
  expect(page).toMatch(/src="data:image\/png;base64,AA"[^]*<h1>A [^<]+<\/h1>\s*<p>The host/)
})

test("the report has the finale's result, without bots or removed participants", () => {
  const file = savedSession()
  const store = new Store(file)
  const rows = [
    { name: 'Zed', partition: 7, attack: 'not-yet', defense: 'feelers' },
    { name: injection, partition: 0, attack: 4, defense: 'anchors' },
    { name: 'Troll', attack: 1 },
    { name: 'Bot 1', attack: 1, isBot: true },
  ]
  for (const [address, row] of rows.entries())
    store.table('recoveries').set(`${address}`, { address, isBot: false, ...row })
  store.table('entries').set('.network-moderation', { removed: [2] })
  const page = readFileSync(writeReport(file, join(file, '..', 'out')), 'utf8')
  expect(page).toContain('1 of 2 found their way back')
  expect(page.replaceAll(/(?:<[^>]+>|\s)+/g, ' ')).toContain('0 s 4 s anchors Zed 7 s not yet feelers add anchors')
  expect(page).not.toMatch(/<script|Troll|Bot 1/)
  expect(JSON.stringify(readSession(file, [], false))).not.toContain('Zed')
})
