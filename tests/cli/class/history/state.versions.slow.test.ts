/** Tests which of a student's files is graded and which submission time applies. */
import { describe, expect, it } from 'vitest'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { blobId, starterText } from '../../../../cli/grading/lab/starter.ts'
import { gossip, gossipWith, graded } from '../../support/graded-class.ts'

// The fake grader gives these two files 25 and 10 points.
const ann = gossipWith('deliver', 'spread')
const bob = gossipWith('deliver')
const plainRoster = 'id,name\nann,Ann Ash\nbob,Bob Birch\n'
const expectedScores = { 'Ann Ash': 25, 'Bob Birch': 10 }
const starter = starterText(gossip, 'gossip.ts')
const day = (number: number): number => Date.UTC(2026, 10, number, 12)

describe('a lab file with a variant name', () => {
  it.each([
    ...['gossip (1).ts', 'Gossip.ts', 'gossip.ts.txt', 'gossip.js', 'gossip - Copy.ts', 'gossip-2.ts', 'gossip.txt'],
    ...['Copy of gossip.ts', 'Kopie von gossip.ts', 'gossip copy 2.ts', 'gossip_final.ts', 'annash-gossip-v2.ts'],
    ...['gossip', 'gossip.tsx', 'gossip.ts.download', 'lab3.ts', 'src/index.ts'],
  ])('grades %s and tells the student', async (name) => {
    const { scores, remarks } = await graded({ [`ann/${name}`]: ann, 'bob/gossip.ts': bob }, plainRoster)
    expect(scores).toEqual(expectedScores)
    expect(remarks).toEqual({ 'Ann Ash': `03-gossip: ${name} was graded as gossip.ts`, 'Bob Birch': '' })
  })

  it('prefers the TypeScript source to newer compiled output', async () => {
    const files = {
      'ann/gossip.ts': ann,
      'ann/dist/gossip.js': { text: `${ann};`, time: day(30) },
      'bob/gossip.ts': bob,
    }
    expect((await graded(files, plainRoster)).remarks['Ann Ash']).toContain(
      'graded gossip.ts instead of dist/gossip.js',
    )
  })

  it("doesn't take notes or helper files whose names mention the lab for its file", async () => {
    const files = {
      'ann/gossip.ts': ann,
      'ann/gossip-types.ts': 'export type Rumor = string',
      'ann/gossip.txt': 'Notes',
    }
    expect(await graded({ ...files, 'bob/gossip.ts': bob }, plainRoster, { anyway: true })).toMatchObject({
      scores: expectedScores,
      remarks: { 'Ann Ash': '' },
    })
  })
})

describe('several versions of a lab file', () => {
  it.each<[how: string, older: string, newer: string]>([
    ['Microsoft Teams version directories', 'Version 9/gossip.ts', 'Version 10/gossip.ts'],
    ['dated directories', '2026-11-29-23-59-59/gossip.ts', '2026-11-30-00-10-00/gossip.ts'],
  ])('picks the newest by %s', async (_, older, newer) => {
    const files = { [`ann/${older}`]: bob, [`ann/${newer}`]: ann, 'bob/gossip.ts': bob }
    expect((await graded(files, plainRoster)).account).toContain(`${older} may hold work that wasn't graded`)
    const { scores, remarks } = await graded(files, plainRoster, { anyway: true })
    expect(scores).toEqual(expectedScores)
    expect(remarks['Ann Ash']).toContain(`skipped ${older}, because there's a newer attempt`)
  })

  it('the best version is graded, unless the roster selects another', async () => {
    const files = { 'ann/a/gossip.ts': bob, 'ann/b/gossip.ts': ann, 'bob/gossip.ts': bob }
    expect((await graded(files, plainRoster)).scores).toEqual(expectedScores)
    const rosterWithChoice = 'id,name,submission\nann,Ann Ash,ann/a/gossip.ts\nbob,Bob Birch,\n'
    expect((await graded(files, rosterWithChoice)).scores['Ann Ash']).toBe(10)
  })
})

describe('unmodified starter code', () => {
  const wholeCourse = (name: string): { [path: string]: string } =>
    Object.fromEntries(
      readManifests().map((manifest) => [
        `${name}/p2p-main/labs/${manifest.id}/${manifest.files[0]!}`,
        starterText(manifest, manifest.files[0]!),
      ]),
    )

  it("untouched starter files don't count as work on a lab when a student submits the whole repository", async () => {
    const files = { ...wholeCourse('ann'), 'ann/p2p-main/labs/03-gossip/gossip.ts': ann, 'bob/gossip.ts': bob }
    const { scores, account } = await graded(files, plainRoster, { labs: undefined })
    expect(scores).toEqual(expectedScores)
    expect(account).toContain('Found work for 03-gossip (2 students). Other labs will be skipped')
  })

  it.each([
    ['with Windows line endings', starter.replaceAll('\n', '\r\n')],
    ['with different whitespace and comments', `// Ann\n${starter.replaceAll('  ', '\t')}\n`],
  ])('is recognized %s', async (_, text) => {
    const { scores, remarks } = await graded({ 'ann/gossip.ts': text, 'bob/gossip.ts': bob }, plainRoster)
    expect(scores).toEqual({ 'Ann Ash': 0, 'Bob Birch': 10 })
    expect(remarks['Ann Ash']).toContain('only the starter code')
  })

  it('starter code from an older course version is recognized using the manifest in the submission', async () => {
    const older = gossipWith('deliver', 'once')
    const manifest = JSON.stringify({ starter: { 'gossip.ts': blobId(older) } })
    const files = { 'ann/labs/03-gossip/gossip.ts': older, 'ann/labs/03-gossip/manifest.json': manifest }
    expect((await graded({ ...files, 'bob/gossip.ts': bob }, plainRoster)).scores).toEqual({
      'Ann Ash': 0,
      'Bob Birch': 10,
    })
  })

  it('starter code is recognized under any file name', async () => {
    const { scores, remarks } = await graded({ 'ann/lab3.ts': starter, 'bob/gossip.ts': bob }, plainRoster)
    expect(scores).toEqual({ 'Ann Ash': 0, 'Bob Birch': 10 })
    expect(remarks['Ann Ash']).toContain('lab3.ts contains only the starter code')
  })

  it('starter code is ignored if the submission also contains real work', async () => {
    const files = { 'ann/gossip.ts': starter, 'ann/labs/03-gossip/gossip.ts': ann, 'bob/gossip (1).ts': bob }
    expect((await graded({ ...files, 'bob/gossip.ts': starter }, plainRoster)).scores).toEqual(expectedScores)
  })
})

describe('several submissions from one student', () => {
  const attempt = (lab: number, date: number, file: string): string =>
    `Lab ${lab}_ann_attempt_2026-11-${date}-10-00-00_${file}`

  it('grades each lab from the newest submission that has work for it', async () => {
    const files = {
      [attempt(3, 20, 'gossip.ts')]: bob,
      [attempt(3, 21, 'gossip.ts')]: ann,
      [attempt(4, 28, 'store.ts')]: 'merge',
      'bob/gossip.ts': bob,
    }
    const { scores, remarks } = await graded(files, plainRoster)
    expect(scores).toEqual(expectedScores)
    expect(remarks['Ann Ash']).toMatch(
      /^other submissions that don't count: Lab 4_ann\S*, Lab 3_ann_attempt_2026-11-20/,
    )
    expect((await graded(files, plainRoster, { labs: 'gossip,partitions' })).remarks['Ann Ash']).toBe(
      "other submissions that don't count: Lab 3_ann_attempt_2026-11-20-10-00-00",
    )
  })

  it('picks the later upload when a form received two files with the same name', async () => {
    const files = { 'gossip - Ann Ash.ts': bob, 'gossip - Ann Ash(1).ts': ann, 'gossip - Bob Birch.ts': bob }
    expect((await graded(files, plainRoster)).scores).toEqual(expectedScores)
  })

  const rules = { due: '2026-11-22', late: '10%/day', timeZone: 'UTC' }

  it('grading uses the time of the graded submission even if the roster has an earlier time', async () => {
    const files = { [attempt(3, 21, 'gossip.ts')]: bob, [attempt(3, 24, 'gossip.ts')]: ann, 'bob/gossip.ts': bob }
    const older = `id,name,handed_in\nann,Ann Ash,2026-11-21T10:00Z\nbob,Bob Birch,2026-11-21T10:00Z\n`
    const { scores, remarks } = await graded(files, older, rules)
    expect(scores).toEqual({ 'Ann Ash': 20, 'Bob Birch': 10 })
    expect(remarks['Ann Ash']).toContain(
      'submitted 35 hours late (at 2026-11-24 10:00 UTC; due 2026-11-22 23:59 UTC): ' + '20% of 25 points deducted',
    )
  })

  it('applies no penalty for a late submission that contains no lab work', async () => {
    const files = { [attempt(3, 21, 'gossip.ts')]: ann, [attempt(3, 24, 'notes.md')]: '', 'bob/gossip.ts': bob }
    const roster = `id,name,handed_in\nann,Ann Ash,\nbob,Bob Birch,2026-11-21T10:00Z\n`
    expect((await graded(files, roster, rules)).scores).toEqual(expectedScores)
  })
})
