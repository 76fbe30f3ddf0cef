/** Texts that depend on a number or a state say the right thing in each case. */
import { expect, test } from 'vitest'
import { strings as phone } from '../../../slides/phone/strings.ts'
import { strings as practice } from '../../../slides/practice/strings.ts'
import { clock, inUnit, strings as player } from '../../../slides/theme/player/strings.ts'
import { strings as theme } from '../../../slides/theme/strings.ts'

test('a count of one takes the singular, and all other counts the plural', () => {
  const texts: readonly (readonly [say: (count: number) => string, one: string, many: string])[] = [
    [theme.room.title, 'phone.', 'phones.'],
    [theme.room.phones, 'phone is', 'phones are'],
    [theme.questions.names, 'name:', 'names:'],
    [theme.predict.hands, 'vote', 'votes'],
    [theme.lab.checked, 'computer.', 'computers.'],
    [(tasks) => theme.overview.progress({ passed: 0, tasks }), 'task', 'tasks'],
    [(players) => theme.arena.state({ players, isPlaying: false }), 'file from', 'files from'],
    [player.packetsInFlight, 'packet on', 'packets on'],
    [player.upgrade.firstByte, 'round trip,', 'round trips,'],
    [(all) => practice.tasks(0, all), 'task', 'tasks'],
    [(all) => practice.checks.summary(0, all), 'task passes.', 'tasks pass.'],
  ]
  for (const [say, one, many] of texts)
    for (const count of [1, 2, 11]) expect(`${say(count)} `).toContain(`${count} ${count === 1 ? one : many} `)
  expect(theme.source(['A'])).toBe('Source: A')
  expect(theme.source(['A', 'B'])).toBe('Sources: A; B')
})

test('a count of zero has words of its own', () => {
  const texts: readonly (readonly [say: (count: number) => string, none: string])[] = [
    [theme.votes.left, 'Time is up'],
    [theme.questions.title, 'No open questions'],
    [(players) => theme.arena.state({ players, isPlaying: false }), 'Sample players'],
    [player.working, 'setting up the network'],
    [phone.left, 'Time is up'],
    [phone.questions, 'Ask a question'],
  ]
  for (const [say, none] of texts) {
    expect(say(0)).toContain(none)
    expect(say(7)).not.toContain(none)
    expect(say(7)).toContain('7')
  }
})

test('the table of an arena says whether it is a sample, is being played again, or is outdated', () => {
  const states = [undefined, { players: 2, isPlaying: true }, { players: 2, isPlaying: false }]
  expect(states.map(theme.arena.state)).toEqual([
    'Sample players of the kit.',
    '2 files from the room. A new table is on its way …',
    '2 files from the room.',
  ])
  expect(theme.arena.state({ players: 2, isPlaying: true, problem: 'no memory' })).toMatch(/is older.*no memory/)
})

test('a text has a part only where there is something to say', () => {
  expect([5, 3].map((core) => theme.plan.part('Push', 5, core))).toEqual([
    'part “Push”: 5 min',
    'part “Push”: 5 min, core 3',
  ])
  expect(theme.overview.progress({ passed: 1, tasks: 2, points: 0, maxPoints: 100 })).toBe('0 of 100 points')
  expect(theme.glossary.verdict('half true')).toBe('Half true.')
  const times = { server: 300.4, swarm: 19.6 }
  expect(player.distribution.label(times, undefined)).toMatch(/^Time .* needs 300 s, a swarm at least 20 s\.$/)
  expect(player.distribution.label(times, { peers: 8, seconds: 12 })).toMatch(
    /20 s\. The run with 8 peers took 12 s\.$/,
  )
  expect([-1, 0].map((node) => practice.checks.step(1.26, node, 'starts'))).toEqual([
    '1.3 ms: starts',
    '1.3 ms: node 0 starts',
  ])
})

test('a phone ends a title with one mark, and names the right answer only after a wrong one', () => {
  expect(['Guess', 'Why?', 'A 2.5 s wait'].map((title) => phone.asked(title, 'How'))).toEqual([
    ...['Guess. How', 'Why? How', 'A 2.5 s wait. How'],
  ])
  expect(['', 'A', 'B'].map((right) => phone.day.answer('A', right))).toEqual(['A', 'A: right', 'A. Right answer: B'])
})

test.each([
  [1234, '1.234 s'],
  [3_599_999, '3599.999 s'],
  [3_600_000, '1.00 h'],
  [172_799_999, '48.00 h'],
  [172_800_000, '2.00 days'],
])('the clock shows %d ms as %s', (millis, text) => {
  expect(clock(millis)).toBe(text)
})

test.each([
  [null, 'share', '–'],
  [0.456, 'share', '46 %'],
  [999.4, 'ms', '999 ms'],
  [1000, 'ms', '1.00 s'],
  [12_345, 'nodes', '12,345'],
  [9.876, 'hops', '9.88'],
  [10.24, 'hops', '10.2'],
])('a measure of %s in the unit %s is %s', (value, unit, text) => {
  expect(inUnit(value, unit)).toBe(text)
})
