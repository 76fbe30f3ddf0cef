import { globSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { workspaceRoot } from '../../../../cli/shared/project.ts'
import { fakeWorkshop, gossip, multiaddr, nat, needsCompiler, passing } from './fake-workshop.ts'

// In the evening, the date there differs from UTC's.
vi.hoisted(() => (process.env['TZ'] = 'America/Los_Angeles'))
await vi.hoisted(() => import('./mock-checks.ts'))

const ann = { name: 'Ann Ash', id: 's1' }
const bob = { name: 'Bob Birch', id: 's2' }
const all = 99

/** Ann has 100 points for the plan's one lab, and Bob has 20. */
async function withAnnAndBob() {
  const workshop = fakeWorkshop()
  workshop.start({ labs: [multiaddr] })
  await workshop.submit('a', ann, multiaddr, all)
  await workshop.submit('b', bob, multiaddr, 2)
  await workshop.report()
  return workshop
}

test("one command writes the table, the reports, and the plan's total, with an extra lab apart", async () => {
  const { start, submit, report, read, cwd } = fakeWorkshop()
  start({ labs: [gossip], plan: 'opened by mistake' })
  start({ labs: ['00-hello', gossip, multiaddr], hasAnswers: true })
  await submit('a', ann, gossip, all, 3)
  await submit('a', ann, gossip, all, 0)
  await submit('a', ann, multiaddr, 2)
  await submit('b', { name: 'Hal Ivy, Jr.', id: 'n/a' }, gossip, 1)
  await submit('c', { name: '=Zoë', id: 'N/A' }, nat, all)
  const { code, stdout, stderr } = await report()
  const heads = ['s1', 'hal-ivy-jr-2', 'zoe-3'].map((id) => read(`reports/${id}.md`).split('\n## ')[0])
  const text = [code, stderr, stdout, read('scores.csv'), ...heads].join('\n').replaceAll('\r', '')
  const stable = text.replaceAll(join(cwd, '/'), '').replace(/(?<=v\d\\?_)[\da-f]{6}/g, 'tag')
  await expect(stable).toMatchFileSnapshot('snapshots/report.txt')
  expect(read('reports/zoe-3.html').match(/\(extra\)/g), "the extra lab's heading").toHaveLength(1)
  expect(read('scores.csv')[0], 'Excel needs the byte order mark').toBe('\ufeff')
  expect(JSON.parse(read('reports/s1.json')).labs[0].challenge.medal).toBe('gold')
})

test('without a plan, there is no total anywhere', async () => {
  const { start, submit, report, run, table, rows, read } = fakeWorkshop()
  start()
  await submit('a', ann, gossip, all)
  await submit('b', bob, multiaddr, 2)
  await report()
  const { stdout } = await run('class', 'set', 's2', multiaddr, '30', '--why', 'Shown')
  expect(stdout.split('\n')[0]).toBe('Bob Birch (s2): set 06a-multiaddr to 30 points.')
  expect(table()).toEqual(['id,name,03-gossip,06a-multiaddr', 's1,Ann Ash,100,', 's2,Bob Birch,,30'])
  expect(rows('gradebook.csv').map(({ score, max }) => score + max)).toEqual(['', ''])
  expect(read('reports/s1.md').split('\n')[0]).toBe('# Ann Ash \\(s1\\): 100 of 100 points in 03-gossip')
  expect(read('index.html') + read('reports/s1.html')).not.toContain(' of 0')
})

test("a version that can't be graded leaves the score open, unless another has full points", async () => {
  const { submit, report, table } = await withAnnAndBob()
  await submit('c', ann, multiaddr, needsCompiler)
  await submit('b', bob, multiaddr, needsCompiler)
  expect(await report()).toMatchObject({ code: 3, stderr: expect.stringContaining('Go is missing. Install it.') })
  expect(table().slice(1)).toEqual(['s1,Ann Ash,100,100', 's2,Bob Birch,withheld,withheld'])
})

describe("running the report again keeps the presenter's edits", () => {
  test('a late file and a manual grade, even after Excel has saved the roster and its owner has a new name', async () => {
    const { submit, report, run, table, path, editRoster, read } = await withAnnAndBob()
    writeFileSync(path('submissions/fay.ts'), `${passing(3)}export class DialPlanner {}`)
    expect(await report()).toMatchObject({ code: 1, stderr: expect.stringMatching(/Whose work is this.* "fay"/) })
    editRoster((text) => `${text.replace('seed', 'seed,team').replaceAll(',', ';')}fay;Fay Fir;;;;blue\r\n`)
    expect((await report()).code).toBe(0)
    await run('class', 'set', 's2', multiaddr, '50', '--why', 'Shown')
    await submit('b', { name: 'Rob Oak', id: 's3', change: 'correction' }, multiaddr, 2)
    renameSync(path(), path('../renamed-grades'))
    expect((await report()).code).toBe(0)
    expect(table().slice(1)).toEqual(['s1,Ann Ash,100,100', 's3,Rob Oak,50,50', 'fay,Fay Fir,30,30'])
    expect(read('roster.csv')).toContain('fay,Fay Fir,,,any,blue')
    expect(read('reports/s1.md') + read('reports/s3.md') + read('reports/fay.md')).not.toMatch(/earlier|s2/)
  })

  test('two merged rows, also once one of them has another name, until the row is added again', async () => {
    const { submit, report, run, table, editRoster } = await withAnnAndBob()
    await submit('c', { name: 'Bob Birch' }, multiaddr, 3)
    expect((await report()).stderr).toContain('Bob Birch (s2) and Bob Birch (bob-birch-3)')
    editRoster((text) => text.replace('s2,Bob Birch,,', '$&bob-brich-3'))
    expect((await report()).stderr).toContain('has "bob-brich-3" under "formerly", but nobody')
    editRoster((text) => text.replace('brich', 'birch'))
    await report()
    expect(table().slice(1)).toEqual(['s1,Ann Ash,100,100', 's2,Bob Birch,30,30'])
    await run('class', 'set', 's1', multiaddr, '90', '--why', 'Copied')
    await submit('c', { name: 'Bobby', change: 'correction' }, multiaddr, 4)
    expect((await report()).code).toBe(0)
    expect(table().slice(1)).toEqual(['s1,Ann Ash,90,90', 's2,Bob Birch,45,45'])
    editRoster((text) => `${text}bob-birch-3,Bobby`)
    expect((await report()).code).toBe(0)
    expect(table().slice(2)).toEqual(['s2,Bob Birch,20,20', 'bob-birch-3,Bobby,45,45'])
  })

  test("a deleted row, whose work doesn't go to the participant who once had its ID", async () => {
    const { submit, report, table, editRoster } = await withAnnAndBob()
    await submit('b', { ...bob, id: 's3', change: 'correction' }, multiaddr, 2)
    await submit('c', { name: 'The Presenter', id: 's2' }, multiaddr, all)
    await report()
    editRoster((text) => text.replace(/s2,The Presenter.*\r\n/, ''))
    expect((await report()).stderr).toContain('removed from roster.csv: The Presenter (s2)')
    await report()
    expect(table().slice(1)).toEqual(['s1,Ann Ash,100,100', 's3,Bob Birch,20,20'])
  })

  test("a deleted version, even after its owner's ID has changed, and an ID whose zeros Excel dropped", async () => {
    const { submit, report, table, path, editRoster } = await withAnnAndBob()
    await submit('b', bob, multiaddr, all)
    await report()
    rmSync(globSync(path('submissions/s2_*_v2_*'))[0])
    await report()
    await submit('b', { ...bob, id: '007', change: 'correction' }, multiaddr, 2)
    await report()
    editRoster((text) => text.replace('007', '7'))
    expect([(await report()).code, table().at(-1)]).toEqual([0, '007,Bob Birch,20,20'])
  })

  test("a participant's late file, even after they've corrected the ID that its directory is named after", async () => {
    const { submit, report, table, path } = await withAnnAndBob()
    mkdirSync(path('submissions/s2'))
    writeFileSync(path('submissions/s2/multiaddr.ts'), passing(3))
    await report()
    await submit('b', { ...bob, id: 's3', change: 'correction' }, multiaddr, 2)
    await submit('c', { name: 'Cy', id: 's2' }, multiaddr, 1)
    await report()
    await report()
    expect(table().slice(2)).toEqual(['s3,Bob Birch,30,30', 's2,Cy,10,10'])
  })

  test('a name and an ID that the presenter corrected', async () => {
    const { submit, report, table, editRoster } = await withAnnAndBob()
    editRoster((text) => text.replace('Ann Ash', 'Ann B. Ash').replace('s2,', 'm77,'))
    await submit('b', bob, multiaddr, 3)
    expect((await report()).code).toBe(0)
    expect(table().slice(1)).toEqual(['s1,Ann B. Ash,100,100', 'm77,Bob Birch,30,30'])
  })
})

describe('one ID with two names', () => {
  test.each([
    ['one person', (text) => text.replace('s2,Bob Birch,,', '$&eve-3'), ['s2,Bob Birch,30,30']],
    ['two people', (text) => text.replace('Eve,s2', 'Eve,s9'), ['s2,Bob Birch,20,20', 's9,Eve,30,30']],
  ])("is a question that leaves the owner's row alone, until the presenter says it's %s", async (_, answer, rows) => {
    const { submit, report, table, editRoster } = await withAnnAndBob()
    await submit('e', { name: 'Eve', id: 's2' }, multiaddr, 3)
    const { code, stderr } = await report()
    expect([code, stderr]).toEqual([1, expect.stringContaining('s2: Bob Birch (s2) and Eve (eve-3)')])
    expect(table().slice(2)).toEqual(['s2,Bob Birch,20,20', 'eve-3,Eve,30,30'])
    editRoster(answer)
    expect([(await report()).code, table().slice(2)]).toEqual([0, rows])
  })

  test("taking someone's name and ID doesn't give them a manual grade", async () => {
    const { submit, report, run, table } = await withAnnAndBob()
    await run('class', 'set', 's2', multiaddr, '0', '--why', 'Copied')
    await submit('b', { ...ann, change: 'correction' }, multiaddr, 2)
    expect((await report()).stderr).toContain('manual grade for 06a-multiaddr: 0 points')
    expect(table().slice(1)).toEqual(['s1,Ann Ash,100,100'])
  })

  test("giving someone's name as an ID doesn't take their work", async () => {
    const { submit, report, table } = await withAnnAndBob()
    await submit('e', { name: 'Eve', id: 'Ann Ash' }, multiaddr, 0)
    await submit('a', ann, multiaddr, 1)
    await report()
    expect(table().slice(1)).toEqual(['s1,Ann Ash,100,100', 's2,Bob Birch,20,20', 'Ann Ash,Eve,0,0'])
  })
})

describe('separate sessions', () => {
  test("keep the edits of the one that has some, and aren't combined if both do", async () => {
    const { start, submit, report, run, path, editRoster, cwd } = await withAnnAndBob()
    start({ labs: [multiaddr], startsNew: true })
    await submit('c', { name: 'Cy', id: 's3' }, multiaddr, 1)
    await report()
    const second = globSync(join(cwd, '*-grades')).sort()[1]
    await run('class', 'set', 's3', multiaddr, '95', '--why', 'Shown', '--out', second)
    editRoster((text) => text.replace('Ann', 'Anne'))
    const dates = ['2027-01-09T02-01', '2027-01-09T02-05']
    expect(await report(...dates)).toMatchObject({ code: 1, stderr: expect.stringContaining("You've edited both") })
    editRoster((text) => text.replace('Anne', 'Ann'))
    expect((await report(...dates)).stdout).toMatch(/Cy \(s3\) +95 .*\n.*Ann Ash \(s1\) +100 /)
    expect((await report(dates[0])).stdout).not.toContain(path())
  })

  test("are named by the presenter's dates, and stay combined once they've been graded together", async () => {
    const { start, wait, submit, report, run, table } = fakeWorkshop()
    wait(15 * 60)
    start({ labs: [multiaddr] })
    await submit('a', { name: 'Ann Ash' }, multiaddr, 2)
    await report('2027-01-09')
    await run('class', 'set', 'ann-ash-1', multiaddr, '25', '--why', 'Shown')
    wait(20 * 60)
    start({ labs: [gossip], startsNew: true })
    await submit('a', ann, gossip, all)
    const { stdout } = await report()
    const [, dates] = /If it's the same workshop, run: npx peerlab session report (.*)/.exec(stdout)!
    expect(dates).toBe('2027-01-09T17-01-00 2027-01-10T13-05-00')
    await report(...dates.split(' '))
    await submit('b', bob, gossip, all)
    expect((await report()).stdout).not.toContain('Another session')
    expect(table().slice(1)).toEqual(['s1,Ann Ash,100,25,125', 's2,Bob Birch,100,no work,100'])
  })
})

test("`--key` runs the hidden tests, and a later run doesn't drop them", async () => {
  const { report, read, cwd } = await withAnnAndBob()
  writeFileSync(join(cwd, 'key'), 'a long enough secret for the hidden tests of this workshop', { mode: 0o600 })
  expect((await report('--key', 'key')).stderr).not.toContain('only the public tests')
  await report()
  expect(read('index.html')).toContain('--key')
  expect(read('index.html')).not.toContain('only the public tests')
})

test("a term can list the download, and match it to its own roster's IDs or names", async () => {
  const { run, path, cwd } = await withAnnAndBob()
  mkdirSync(join(cwd, 'term'))
  writeFileSync(join(cwd, 'term/roster.csv'), 'id,name\ns1,Annabel Ash\nm2,Bob Birch\n')
  const assignment = { labs: [multiaddr], submissions: path('submissions') }
  writeFileSync(
    join(cwd, 'term/class.yaml'),
    JSON.stringify({ roster: 'roster.csv', assignments: { workshop: assignment } }),
  )
  expect((await run('class', 'grade', 'term/class.yaml')).stdout).toMatch(/Ash \(s1\) +100 .*\n.*Birch \(m2\) +20 /)
})

test('the results are left alone if some of their submissions have been deleted', async () => {
  const { start, submit, report, table } = await withAnnAndBob()
  start({ port: 3031 })
  await submit('c', { name: 'Cy' }, multiaddr, 1)
  rmSync(globSync(join(workspaceRoot, '.peerlab/rooms/*-3030.submissions'))[0])
  expect(await report()).toMatchObject({ code: 3, stderr: expect.stringContaining('has work from Ann Ash (s1)') })
  expect(table()).toHaveLength(3)
})

test('`--no-names` writes no names and no code', async () => {
  const { start, submit, report, cwd } = fakeWorkshop()
  start()
  await submit('a', ann, gossip, all)
  expect((await report('--no-names')).stdout).toContain('The session has submissions. To grade them, run')
  expect(readdirSync(cwd)).toEqual([])
})
