import { appendFileSync, copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readSession } from '../../../../cli/present/room/read-session.ts'
import { toFileTime } from '../../../../cli/present/room/saved-room.ts'
import { Store } from '../../../../stage/session/store.ts'
import { restoreAfterEach } from '../../support/fakes.ts'
import { pageText } from '../../support/page-text.ts'
import { beginWithLabs, runCli, workspace } from '../../support/workspace.ts'

restoreAfterEach()
beginWithLabs('00-hello', '03-gossip')

/** A file's name has the time in UTC, but a report's has the presenter's. */
const began = toFileTime(new Date('2026-12-21T09:14'))
const file = join(workspace, '.peerlab', 'rooms', `${began}-3030-course.jsonl`)
const injection = '<script>alert(1)</script>'
const question = { slide: 3, title: '', kind: 'choice' }
const score = { label: 'cost', unit: 'packets', better: 'less' }
const players = [
  { name: 'Dana', isSample: false, places: [1, 2], score: 4.25 },
  { name: 'flood', isSample: true, places: [2, 2], score: 7 },
  { name: 'Eve', isSample: false, places: [3, 3], score: null },
]
const setback = { task: 'push', rule: 'gossip/no-echo', isEdited: true, isStretch: false, isOver: true }
const effort = { seenAt: 0, checkedAt: 0, isWatching: false, isSimulated: false }

/** The presenter has removed Eve, the word "Rude", and node 2. Sim is left over from a rehearsal. */
const tables = {
  phones: {
    a: { number: 1, name: '=Ann', row: 0 },
    b: { number: 2, name: 'Eve', row: 0 },
    c: { number: 3, name: 'Sim', row: 1, isSimulated: true },
  },
  slides: { 3: { slide: 3, title: 'Who?' } },
  asked: {
    q: { ...question, id: 'q', title: 'Who?', text: 'Of 60', options: ['all', 'half'], right: 1 },
    t: { ...question, id: 't', text: 'What was clear?', kind: 'text' },
    n: { ...question, id: 'n', text: 'How long?', kind: 'number', unit: 'ms', result: 12 },
    h: { ...question, id: 'h', text: 'Hands only', options: ['yes', 'no'] },
    u: { ...question, id: 'u', text: 'Unanswered', options: ['yes', 'no'] },
  },
  'votes q': { 1: 1, 2: 0, 3: 1 },
  'votes t': { 1: 'NAT', 2: 'Rude' },
  'votes n': { 1: '10', 2: '30' },
  questions: {
    1: { id: 1, text: 'Aloud?', wantedBy: [1], isAnswered: true },
    2: { id: 2, text: injection, wantedBy: [1, 2], isAnswered: false },
    3: { id: 3, text: 'Skipped?', wantedBy: [2], isAnswered: false },
    4: { id: 4, text: 'Rude', wantedBy: [2], isAnswered: false },
  },
  entries: {
    '.removed': ['eve', 'rude'],
    '.network-moderation': { removed: [2] },
    answers: { 2: 'See slide 9' },
    'hands q': { counts: [3, 0], isRevealed: true },
    'hands h': { counts: [0, 1], isRevealed: false },
    'hands u': { counts: [0, 0], isRevealed: false },
  },
  // Earlier releases saved names with the lab progress, which is meant to be anonymous.
  computers: { c: { number: 1, name: 'Fay' } },
  'passed 03-gossip': { c: ['push'], d: ['push', 'ttl'] },
  'effort 03-gossip': {
    c: { ...effort, everPassed: ['push'], earlier: [{ ...setback, durationMs: 360_000 }] },
    d: { ...effort, everPassed: [], earlier: [], current: { ...setback, durationMs: 600_000, isOver: false } },
  },
  'arena 00-hello': { c: { 'hello.ts': '' } },
  'arena 03-gossip': { c: { 'gossip.ts': '' }, d: { 'gossip.ts': '' } },
  standings: { '03-gossip': { seeds: [1, 2], tables: [{ title: 'Nodes', score, digits: 2, rows: players }] } },
  recoveries: {
    0: { address: 0, isBot: false, name: 'Zed', partition: 7, attack: 'not-yet', defense: 'feelers' },
    1: { address: 1, isBot: false, name: injection, partition: 0, attack: 4, defense: 'anchors' },
    2: { address: 2, isBot: false, name: 'Troll', attack: 1 },
    3: { address: 3, isBot: true, name: 'Bot 1', attack: 1 },
  },
}

function saveSession(): void {
  const store = new Store(file)
  store.useSlides([], { title: 'Gossip <night>', name: 'The host', logo: 'data:image/png;base64,AA' })
  for (const [name, rows] of Object.entries(tables))
    for (const [key, row] of Object.entries(rows)) store.table(name).set(key, row)
}

async function report(flags = '', name = 'room-2026-12-21T09-14') {
  process.chdir(workspace)
  const { out } = await runCli(`session report${flags}`)
  const [html, csv] = ['html', 'csv'].map((type) => readFileSync(`${name}.${type}`, 'utf8')) as [string, string]
  return { out: out.replace(join(workspace, name), name), html, csv }
}

test('the report covers the whole session, except what was removed or simulated, and leaves its file alone', async () => {
  saveSession()
  appendFileSync(file, '\n["phones","d",7]')
  const saved = readFileSync(file, 'utf8')
  const { out, html, csv } = await report()
  const page = pageText(html).replace(/\d{4}-\d\d-\d\d|\d\d:\d\d/g, '(time)')
  await expect([out, `${page}\n`, csv.replaceAll('\r', '')].join('\n')).toMatchFileSnapshot('snapshots/report.txt')
  expect(html.match(/<(?:script|img)[^>]*>/g)).toEqual([
    `<img class="logo" src="data:image/png;base64,AA" alt="The organizer's logo" />`,
  ])
  expect(html.match(/(?<=width:)\d+%/g)!.slice(0, 2), "the first vote's bars").toEqual(['100%', '25%'])
  expect(readFileSync(file, 'utf8')).toBe(saved)
})

test("--no-names keeps every vote and the bots' names, but no participant's name", async () => {
  saveSession()
  const named = await report()
  const { html, csv } = await report(' --no-names')
  expect(html.match(/Ann|Dana|Zed|Fay|alert|flood/g)).toEqual(['alert', 'flood'])
  expect(csv).toBe(named.csv.replaceAll("'=Ann", ''))
})

test('a question that two slides asked is listed with their numbers', () => {
  saveSession()
  const store = new Store(file)
  store.table('asked').set('q #2', { ...tables.asked.q, id: 'q #2', slide: 9 })
  store.table('votes q #2').set('1', 0)
  const texts = readSession(file, [], false).votes.map(({ text }) => text)
  expect(texts.filter((text) => text.startsWith('Of 60'))).toEqual(['Of 60 (slide 3)', 'Of 60 (slide 9)'])
})

test('sessions that started in the same minute get separate reports, and the latest is the default', async () => {
  saveSession()
  copyFileSync(file, file.replace('-00.000Z', '-30.000Z'))
  const { out } = await report('', 'room-2026-12-21T09-14-2')
  expect(out.split('\n')[2]).toBe(
    'To report on another session from that day, run: npx peerlab session report 2026-12-21T09-14-00',
  )
})

test('lists the dates of the saved sessions if there is none to report on', async () => {
  const errorOf = async () => (await runCli('session report 1999')).err
  expect(await errorOf()).toMatch(/^Error: There are no saved sessions/)
  saveSession()
  expect(await errorOf()).toBe(
    'Error: No session started on "1999".\nThere are sessions from these dates: 2026-12-21.\n',
  )
})

test('rejects a session from a newer version instead of writing an empty report', () => {
  saveSession()
  writeFileSync(file, readFileSync(file, 'utf8').replace('"version":3', '"version":4'))
  expect(() => readSession(file, [], true)).toThrow('a newer Peerlab saved it (format 4)')
})
