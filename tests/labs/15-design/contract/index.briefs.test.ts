/** Checks that the design lab's README matches its briefs, and that designs are read correctly from links. */
import { readFileSync } from 'node:fs'
import { readLink } from '@peerlab/engine'
import { LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { briefs } from '../../../../labs/15-design/contract/briefs.ts'
import { gradeDesign, previewDesign, startLink } from '../../../../labs/15-design/contract/grade-design.ts'

const readme = readFileSync(new URL('../../../../labs/15-design/README.md', import.meta.url), 'utf8')

test.each(briefs.map((brief) => [brief.id, brief] as const))(
  'the README lists the link, limits, and free parameters of the %s brief',
  (id, brief) => {
    expect(readme).toContain(`npx peerlab open "${startLink(brief)}"`)
    const row = readme.split('\n').findLast((line) => line.startsWith(`| \`${id}\` |`))!
    const numbers = (row.match(/\d+(\.\d+)?/g) ?? []).map(Number)
    for (const { most, name } of brief.bounds) expect(numbers, name).toContain(most)
    const choices = readme.split('\n').find((line) => line.includes(`\`${brief.scenario}\` |`))!
    expect(brief.free.filter((name) => !choices.includes(`\`${name}\``))).toEqual([])
    expect(Object.keys(brief.given).filter((name) => brief.free.includes(name))).toEqual([])
  },
)

test("a design is graded on its playground link's parameters, ignoring the link's seed, playback position, and actions", async () => {
  const brief = briefs.find(({ id }) => id === 'prices')!
  const link =
    'http://localhost:4400/playground/gossip?seed=99;at=12;topology=star;style=flood;do=crash@1~%7B%22node%22:0%7D'
  expect(readLink(link).spec.actions).toHaveLength(1)
  const { finding, measured } = await gradeDesign(brief, [5], async () => new LocalSubject({ design: () => link }))
  expect(finding).toBeUndefined()
  expect(measured!.map(({ value, limit }) => value < limit)).toEqual([true, true])
})

test('grading explains the failure when a design never finishes or has invalid parameters', async () => {
  const failureOf = async (id: string, link: string): Promise<string | undefined> => {
    const brief = briefs.find((each) => each.id === id)!
    return (await gradeDesign(brief, [5], async () => new LocalSubject({ design: () => link }))).finding?.happened
  }
  expect(await failureOf('valley', 'peerlab:gossip?seed=1;style=push-pull;period=1;degree=20')).toContain(
    "the run didn't finish",
  )
  expect(await failureOf('valley', 'peerlab:gossip?seed=1;topology=random-regular;degree=64')).toMatch(/degree/)
})

test('the preview of a design has the same numbers as its public check', async () => {
  const brief = briefs.find(({ id }) => id === 'prices')!
  const code = new LocalSubject({ design: () => 'peerlab:gossip?seed=1;topology=star;style=flood' })
  expect(previewDesign('prices', code)).toEqual(
    await gradeDesign(brief, publicDraw.seeds('prices', 3), async () => code),
  )
})

test("a brief with an empty link fails as one that isn't started", async () => {
  const { finding } = await gradeDesign(briefs[0]!, [5], async () => new LocalSubject({ design: () => ' ' }))
  expect(finding).toMatchObject({ isUnstarted: true, happened: expect.stringContaining("valley isn't started") })
})
