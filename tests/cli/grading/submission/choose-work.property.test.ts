import { expect, it } from 'vitest'
import { chooseWork, maxCandidates, type ChosenWork } from '../../../../cli/grading/submission/choose-work.ts'
import { scanSubmission } from '../../../../cli/grading/submission/entries.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { fileOf, folderOf } from '../../support/class-data.ts'
import { gossip } from '../../support/class.ts'

/** One task outweighs all the others, so passing more tasks doesn't mean earning more points. */
const tasks = [70, 20, 10, 0].map((points, i) => ({ ...gossip.tasks[i]!, points }))

interface Version {
  readonly number: number
  readonly hour: number
  readonly passed: typeof tasks
}

const versions = fc.uniqueArray(fc.record({ number: fc.nat(12), hour: fc.nat(99), passed: fc.subarray(tasks) }), {
  minLength: 2,
  maxLength: maxCandidates,
  comparator: (a, b) => a.number === b.number || a.hour === b.hour,
})
const pointsOf = ({ passed }: Version): number => passed.reduce((sum, { points }) => sum + points, 0)
const codeOf = ({ number }: Version): string => `export class Gossip { version = ${number} }`

async function choose(all: readonly Version[], folderName: string) {
  const pathOf = ({ number }: Version): string => `${folderName} ${number}/gossip.ts`
  const tree = Object.fromEntries(all.map((each) => [pathOf(each), fileOf('', codeOf(each), each.hour * 3_600_000)]))
  const work = (await chooseWork(await scanSubmission(folderOf(tree)), { ...gossip, tasks }, async (_, [file]) =>
    all.find((each) => codeOf(each) === file!.text)!.passed.map(({ id }) => id),
  )) as ChosenWork
  return {
    chosen: all.find((each) => pathOf(each) === work.candidate.main.path),
    skipped: all.filter((each) => work.skipped.join().includes(pathOf(each))),
  }
}

it('grades the version with the most points, then the most tasks, and then the newest date', async () => {
  const property = fc.property(versions, async (all) => {
    const [best] = all.toSorted(
      (a, b) => pointsOf(b) - pointsOf(a) || b.passed.length - a.passed.length || b.hour - a.hour,
    )
    const { chosen, skipped } = await choose(all, 'draft')
    expect(chosen).toEqual(best)
    if (best!.passed.length < tasks.length)
      expect(skipped).toEqual(all.filter((each) => each !== best && each.passed.length === 0))
  })
  await fc.assert(property, cases(60))
})

it('grades the last numbered attempt whatever its points and date, and reports the others as skipped', async () => {
  const property = fc.property(versions, async (all) => {
    const { chosen, skipped } = await choose(all, 'Attempt')
    expect(chosen!.number).toBe(Math.max(...all.map(({ number }) => number)))
    expect(skipped).toEqual(all.filter((each) => each !== chosen))
  })
  await fc.assert(property, cases(20))
})
