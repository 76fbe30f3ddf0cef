/** Stores a class without moving its uploads' helpers, and then grades it again. */
import { expect, it, vi } from 'vitest'
import { readStoredClass } from '../../../../cli/class/history/state.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { findUsedFiles } from '../../../../course/labs/submission/helper-files.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { answer, questionsIn } from '../../support/platform-class.ts'

vi.mock('../../../../course/labs/submission/helper-files.ts', { spy: true })
const original = await vi.importActual('../../../../course/labs/submission/helper-files.ts')

const onTime = '2026-11-29T10:00Z'
const late = '2026-12-04T10:00Z'
const rules = { due: '2026-11-30', late: '10%/day', labs: 'gossip,04-partitions' }

/** Returns Ann's lab scores once every question is answered with `keep`, and the time that `--set-time` was offered with. */
async function upgrade(helperPath: string, { copiedAt = onTime, setTime = '', handedIn = '', shards = [] }) {
  const runs = new ClassRuns(`id,handed_in\nann,${handedIn}`)
  const filesAt = (date: string) => ({
    'ann/src/gossip.ts': { text: `import './lib/utils.ts'\n${gossipWith('deliver')}`, time: Date.parse(date) },
    'ann/other/store.ts': { text: "export class AntiEntropy { does = 'laws' }", time: Date.parse(date) },
    [`ann/${helperPath}`]: { text: 'export const base = 128', time: Date.parse(date) },
  })
  vi.mocked(findUsedFiles).mockImplementation((main, all) => original.findUsedFiles(main, { ...all, uploads: [] }))
  await runs.grade('in', filesAt(onTime), rules)
  const edits = readStoredClass(runs.out).uploads.map(({ receipt }) => `${receipt.id}=${setTime}`)
  if (setTime) await runs.grade('in', {}, { ...rules, setTime: edits.join('\n') })
  vi.mocked(findUsedFiles).mockReset()
  for (const shard of shards)
    await runs.grade('in', filesAt(copiedAt), { ...rules, anyway: true, shard, out: runs.path(shard) })
  const folders = shards.map((shard) => runs.path(shard))
  if (folders.length > 0) await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))
  else await runs.grade('in', filesAt(copiedAt), rules)
  const result = await runs.grade('in', {}, rules)
  for (let i = 0; i < questionsIn(result).length; i++) await answer(runs, result, 'keep', i)
  expect(JSON.stringify(readStoredClass(runs.out))).not.toContain('unrepaired')
  return [runs.labScores('ann'), /^ {7}.*--set-time \w+=(\S+)/m.exec(result.output)?.[1]]
}

it.each([
  ["the roster's time", { handedIn: onTime }, [10, 10]],
  ['its first file date', { copiedAt: late }, [10, 10]],
  ['its first file date, also in shards,', { copiedAt: late, shards: ['1/2', '2/2'] }, [10, 10]],
  ['an earlier time from --set-time', { handedIn: late, setTime: onTime }, [10, 10]],
  ['a later time from --set-time', { handedIn: onTime, setTime: late }, [6, 6]],
])('raises a zero with %s if the stored hash covers the helper', async (_, times, scores) => {
  expect(await upgrade('src/utils.ts', times)).toEqual([scores, undefined])
})

it.each([
  ["the roster's time", { handedIn: onTime }, [[0, 10], '2026-11-29T10:00:00']],
  ['its first file date', { copiedAt: late }, [[6, 10], 'TIME']],
  ['an earlier time from --set-time', { handedIn: late, setTime: onTime }, [[6, 10], '2026-11-29T10:00:00']],
  ['a later time from --set-time', { handedIn: onTime, setTime: late }, [[10, 6], 'TIME']],
])("asks about a zero with %s if the stored hash doesn't cover the helper", async (_, times, expected) => {
  expect(await upgrade('utils.ts', times)).toEqual(expected)
})

it('a late fix to a helper that was already found has no claim to the earlier time', async () => {
  const runs = new ClassRuns('id\nann')
  const upload = (base: number, date: string) => ({
    'ann/src/gossip.ts': { text: `import './utils.ts'\n${gossipWith('deliver')}`, time: Date.parse(date) },
    'ann/utils.ts': { text: `export const base = ${base}`, time: Date.parse(date) },
  })
  await runs.grade('in', upload(1, onTime), { ...rules, labs: 'gossip' })
  await runs.grade('in', upload(2, late), { ...rules, labs: 'gossip', anyway: true })
  expect(readStoredClass(runs.out).uploads.map(({ firstSubmitted }) => firstSubmitted.former)).toEqual([
    undefined,
    undefined,
  ])
})
