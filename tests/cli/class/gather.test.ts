/** From a download and a roster to the terms of a class: who has which submission, and when it was handed in. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { gather, type Gathered, type GatheringOptions } from '../../../cli/class/gather.ts'
import { parseRoster } from '../../../cli/class/roster/roster.ts'
import { gossip, writeFiles } from '../support/class.ts'

const next = { ...gossip, id: 'next', files: ['next.ts'], exports: ['Next'] }

async function gathered(
  paths: readonly string[],
  roster?: string,
  more: Partial<GatheringOptions> = {},
): Promise<Gathered> {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-gather-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFiles(folder, Object.fromEntries(paths.map((path) => [path, path])))
  return gather(folder, {
    ...{ manifests: [gossip, next], isNamed: false, due: null, late: null, zone: undefined, now: 7 },
    ...{ roster: roster === undefined ? undefined : parseRoster(roster, 'a.csv'), ...more },
  })
}

it("a teacher's submission is named and left out, and so is a lab without work", async () => {
  const paths = ['ann', 'bob', 'tom', 'x'].map((name) => `${name}/gossip.ts`)
  const all = await gathered([...paths, 'tom/next.ts'], 'login,role,Teams\nann,,\nbob,,\ntom,Teacher,')
  expect(all).toMatchObject({ labs: [gossip.id], submissions: ['ann', 'bob', 'x'], asOf: 7, doubt: undefined })
  expect(all.owners).toEqual([
    ['ann', ['ann']],
    ['bob', ['bob']],
  ])
  expect(all.unsure).toEqual([['x', []]])
  expect(all.returns).toEqual(all.submissions.map((name) => [name, `${name}/`]))
  expect(all.handIns.map(({ lab }) => lab)).toEqual([gossip.id, gossip.id, gossip.id])
  expect(all.account.join('\n')).toMatch(/which are not graded: tom\.\n[^]*"Teams" is not read/)
  expect(all).not.toHaveProperty('sheet')
})

it('students are counted, not their submissions; without a roster each submission is a student', async () => {
  const paths = ['1 ann/gossip.ts', '2 ann/gossip.ts', '1 ann/next.ts']
  const [known, unknown] = [await gathered(paths, 'id\nann'), await gathered([...paths, 'a.ts'])]
  expect(known.account[1]).toEqual(expect.stringContaining('03-gossip (1 student), next (1 student)'))
  expect(known.doubt).toBeUndefined()
  expect(unknown.doubt).toMatchObject({
    message: expect.stringContaining('them: next (1 student).') as string,
    wayOut: expect.stringContaining('--labs 03-gossip.') as string,
  })
  expect(unknown.account.slice(2)).toEqual(['Files that belong to no submission: a.ts.'])
  expect((await gathered(['a/gossip.ts', 'b/next.ts'])).doubt?.wayOut).toContain('--labs 03-gossip,next.')
  await expect(gathered(['list.pdf'])).rejects.toThrow('There are no submissions')
})

it('an open mark counts as nothing handed in only with --anyway', async () => {
  const score = async (anyway: boolean) => (await gathered(['ann/a.ts'], undefined, { anyway })).marks.all[0]!.score
  expect(await score(false)).toBeNull()
  expect(await score(true)).toBe(0)
})

const attempt = 'lab_ann_attempt_2026-11-30-17-58-12_gossip.ts'

it.each<[what: string, path: string, time: string, zone: string | undefined, at: string | undefined, isAsked: boolean]>(
  [
    ['the download has none', attempt, '', undefined, '2026-11-30T17:58:12.000Z', true],
    ['the instructor names one', attempt, '', 'Asia/Tokyo', '2026-11-30T08:58:12.000Z', false],
    ['the roster has none', 'ann/gossip.ts', '2026-11-30 10:00', undefined, undefined, true],
    ['the roster has one', 'ann/gossip.ts', '2026-11-30 10:00Z', undefined, undefined, false],
  ],
)('the time zone is asked for only if a time needs it: %s', async (_, path, time, zone, at, isAsked) => {
  const rules = { zone, due: Date.UTC(2200, 0), late: { share: 0.1, unit: 1, most: 1 } }
  const { handIns, doubt } = await gathered([path, 'bob/gossip.ts'], `id,timestamp\nann,${time}\nbob,`, rules)
  expect(handIns.find(({ submission }) => submission !== 'bob')!.handedInAt).toBe(at)
  expect(doubt?.message.includes('no time zone') ?? false).toBe(isAsked)
})
