/** Which of a student's files counts, and when it was handed in. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readGrading } from '../../../../cli/class/read-grading.ts'
import { readManifests } from '../../../../cli/grading/lab/manifest.ts'
import { blobId, starterText } from '../../../../cli/grading/lab/starter.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { gossip, gossipWith, graded, writeClass, type Files } from '../../support/graded-class.ts'

let folder: string
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'peerlab-versions-'))))
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** What passes for 25 points, and for 10. */
const [ann, bob] = [gossipWith('deliver', 'spread'), gossipWith('deliver')]
const clean = 'id,name\nann,Ann Ash\nbob,Bob Birch\n'
const marks = { 'Ann Ash': 25, 'Bob Birch': 10 }
const starter = starterText(gossip, 'gossip.ts')
const day = (number: number): number => Date.UTC(2026, 10, number, 12)

describe('a file under nearly the right name', () => {
  it.each([
    ...['gossip (1).ts', 'Gossip.ts', 'gossip.ts.txt', 'gossip.js', 'gossip - Copy.ts', 'gossip-2.ts', 'gossip.txt'],
    ...['Copy of gossip.ts', 'Kopie von gossip.ts', 'gossip copy 2.ts', 'gossip_final.ts', 'annash-gossip-v2.ts'],
    ...['gossip', 'gossip.tsx', 'gossip.ts.download', 'lab3.ts', 'src/index.ts'],
  ])('%s is judged, and the student is told', async (name) => {
    const { scores, remarks } = await graded({ [`ann/${name}`]: ann, 'bob/gossip.ts': bob }, clean)
    expect(scores).toEqual(marks)
    expect(remarks).toEqual({ 'Ann Ash': `03-gossip: ${name} was judged as gossip.ts`, 'Bob Birch': '' })
  })

  it('finds the files beside it, to which Canvas gives a number as well', async () => {
    const files = { 'ashann_1001_456_gossip-1.ts': ann, 'ashann_1001_457_helper-1.ts': 'help' }
    const { handIns } = await readGrading(writeClass(folder, files, clean))
    expect(handIns[0]!.files).toContainEqual({ path: 'helper.ts', text: 'help' })
  })

  it('may be in UTF-16, as some editors save it', async () => {
    const files = { 'ann/gossip.ts': Buffer.from(`\ufeff${ann}`, 'utf16le'), 'bob/gossip.ts': bob }
    const { scores, remarks } = await graded(files, clean)
    expect(scores).toEqual(marks)
    expect(remarks['Ann Ash']).toContain('was read as utf-16le')
  })

  it('is the source, and not what a compiler made of it', async () => {
    const files = { 'ann/gossip.ts': ann, 'ann/dist/gossip.js': { text: bob, time: day(30) }, 'bob/gossip.ts': bob }
    expect(await graded(files, clean)).toMatchObject({ scores: marks, remarks: { 'Ann Ash': '' } })
  })

  it('is none of the notes and helpers that have the name of the lab in theirs', async () => {
    const files = {
      'ann/gossip.ts': ann,
      'ann/gossip-types.ts': 'export type Rumor = string',
      'ann/gossip.txt': 'Notes',
    }
    expect(await graded({ ...files, 'bob/gossip.ts': bob }, clean)).toMatchObject({
      scores: marks,
      remarks: { 'Ann Ash': '' },
    })
  })
})

describe('of several versions the newest counts', () => {
  /** By how the newer one differs from the older one. */
  it.each<[how: string, older: string, newer: string]>([
    ['the number of a browser', 'gossip.ts', 'gossip (1).ts'],
    ['a number with two digits', 'gossip (9).ts', 'gossip (10).ts'],
    ['the folders of Microsoft Teams', 'Version 9/gossip.ts', 'Version 10/gossip.ts'],
    ['folders with dates', '2026-11-29-23-59-59/gossip.ts', '2026-11-30-00-10-00/gossip.ts'],
  ])('by %s', async (_, older, newer) => {
    const { scores, remarks } = await graded(
      { [`ann/${older}`]: bob, [`ann/${newer}`]: ann, 'bob/gossip.ts': bob },
      clean,
    )
    expect(scores).toEqual(marks)
    expect(remarks['Ann Ash']).toContain(`${newer} was chosen as the newest version, and not ${older}`)
  })

  it('by their dates, where these are no accident of copying', async () => {
    const versions = fc.uniqueArray(
      fc.constantFrom('gossip.ts', 'gossip (1).ts', 'gossip_final.ts', 'Copy of gossip.ts'),
      {
        minLength: 2,
      },
    )
    await fc.assert(
      fc.asyncProperty(versions, async (names) => {
        const files = names.map((name, i) => [`ann/${name}`, { text: gossipWith('spread', `v${i}`), time: day(i + 1) }])
        const { handIns } = await readGrading(
          writeClass(mkdtempSync(join(folder, 'c-')), Object.fromEntries(files) as Files),
        )
        expect(handIns[0]!.files.find(({ path }) => path === 'gossip.ts')!.text).toContain(`v${names.length - 1}`)
      }),
      cases(20),
    )
  })

  it('and where nothing says which one that is, there is no mark until somebody does', async () => {
    const files = { 'ann/gossip.ts': bob, 'ann/gossip_final.ts': ann, 'bob/gossip.ts': bob }
    const { scores, remarks } = await graded(files, clean)
    expect(scores).toEqual({ 'Ann Ash': null, 'Bob Birch': 10 })
    expect(remarks['Ann Ash']).toContain('gossip.ts and gossip_final.ts may each be gossip.ts')
    const said = 'id,name,submission\nann,Ann Ash,ann/gossip_final.ts\nbob,Bob Birch,\n'
    expect((await graded(files, said)).scores).toEqual(marks)
  })
})

describe('the starter as it was', () => {
  const wholeCourse = (name: string): { [path: string]: string } =>
    Object.fromEntries(
      readManifests().map((manifest) => [
        `${name}/p2p-main/labs/${manifest.id}/${manifest.files[0]!}`,
        starterText(manifest, manifest.files[0]!),
      ]),
    )

  it('is no submission, so who hands in all of the course adds no lab', async () => {
    const files = { ...wholeCourse('ann'), 'ann/p2p-main/labs/03-gossip/gossip.ts': ann, 'bob/gossip.ts': bob }
    const { scores, account } = await graded(files, clean, { labs: undefined })
    expect(scores).toEqual(marks)
    expect(account).toContain('Changed work was found for 03-gossip (2 students). No other lab counts')
  })

  it.each([
    ['with the line ends of Windows', starter.replaceAll('\n', '\r\n')],
    ['with other blanks and comments', `// Ann\n${starter.replaceAll('  ', '\t')}\n`],
  ])('is known %s', async (_, text) => {
    const { scores, remarks } = await graded({ 'ann/gossip.ts': text, 'bob/gossip.ts': bob }, clean)
    expect(scores).toEqual({ 'Ann Ash': 0, 'Bob Birch': 10 })
    expect(remarks['Ann Ash']).toContain('the unchanged starter')
  })

  it('of an older course is known by the manifest beside it', async () => {
    const older = gossipWith('deliver', 'once')
    const manifest = JSON.stringify({ starter: { 'gossip.ts': blobId(older) } })
    const files = { 'ann/labs/03-gossip/gossip.ts': older, 'ann/labs/03-gossip/manifest.json': manifest }
    expect((await graded({ ...files, 'bob/gossip.ts': bob }, clean)).scores).toEqual({ 'Ann Ash': 0, 'Bob Birch': 10 })
  })

  it('is known under any name', async () => {
    const { scores, remarks } = await graded({ 'ann/lab3.ts': starter, 'bob/gossip.ts': bob }, clean)
    expect(scores).toEqual({ 'Ann Ash': 0, 'Bob Birch': 10 })
    expect(remarks['Ann Ash']).toContain('lab3.ts is the unchanged starter')
  })

  it('never counts where work lies beside it', async () => {
    const files = { 'ann/gossip.ts': starter, 'ann/labs/03-gossip/gossip.ts': ann, 'bob/gossip (1).ts': bob }
    expect((await graded({ ...files, 'bob/gossip.ts': starter }, clean)).scores).toEqual(marks)
  })
})

describe('several submissions of one student', () => {
  const attempt = (lab: number, date: number, file: string): string =>
    `Lab ${lab}_ann_attempt_2026-11-${date}-10-00-00_${file}`

  it('count for each lab by the newest that has something for it', async () => {
    const files = {
      [attempt(3, 20, 'gossip.ts')]: bob,
      [attempt(3, 21, 'gossip.ts')]: ann,
      [attempt(4, 28, 'store.ts')]: 'merge',
      'bob/gossip.ts': bob,
    }
    const { scores, remarks } = await graded(files, clean)
    expect(scores).toEqual(marks)
    expect(remarks['Ann Ash']).toMatch(/^also handed in, but not counted: Lab 4_ann\S*, Lab 3_ann_attempt_2026-11-20/)
    expect((await graded(files, clean, { labs: 'gossip,partitions' })).remarks['Ann Ash']).toContain(
      'gossip: handed in before',
    )
  })

  it('are found where a form has uploads of one name', async () => {
    const files = { 'gossip - Ann Ash.ts': bob, 'gossip - Ann Ash(1).ts': ann, 'gossip - Bob Birch.ts': bob }
    expect((await graded(files, clean)).scores).toEqual(marks)
  })

  const rules = { due: '2026-11-22', late: '10%/day', timeZone: 'UTC' }

  it('are late by the latest that counts, whatever an older roster says', async () => {
    const files = { [attempt(3, 21, 'gossip.ts')]: bob, [attempt(3, 24, 'gossip.ts')]: ann, 'bob/gossip.ts': bob }
    const older = `id,name,handed_in\nann,Ann Ash,2026-11-21T10:00Z\nbob,Bob Birch,2026-11-21T10:00Z\n`
    const { scores, remarks } = await graded(files, older, rules)
    expect(scores).toEqual({ 'Ann Ash': 20, 'Bob Birch': 10 })
    expect(remarks['Ann Ash']).toContain(
      'handed in 35 hours late (at 2026-11-24T10:00:00Z; it was due at 2026-11-22T23:59:59Z): ' +
        '20 % of 25 points deducted',
    )
  })

  it('are not late by one that has nothing for a lab', async () => {
    const files = { [attempt(3, 21, 'gossip.ts')]: ann, [attempt(3, 24, 'notes.md')]: '', 'bob/gossip.ts': bob }
    const roster = `id,name,handed_in\nann,Ann Ash,\nbob,Bob Birch,2026-11-21T10:00Z\n`
    expect((await graded(files, roster, rules)).scores).toEqual(marks)
  })
})
