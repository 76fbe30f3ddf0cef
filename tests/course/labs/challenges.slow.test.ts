/**
 * These tests apply to every challenge. `tests/engine/judging/draw.sampled.test.ts` checks that each reference solution earns a
 * gold medal.
 */
import { judgeTask, LocalSubject, publicDraw } from '@peerlab/engine/judging'
import { describe, expect, test } from 'vitest'
import { contractOf } from '../../../cli/grading/lab/contract-of.ts'
import { findManifest, readManifests } from '../../../cli/grading/lab/manifest.ts'
import { checkChallengeManifest } from '../../../cli/labs/course/check-course.ts'
import { medalOf } from '../../../course/labs/challenges.ts'
import { solutionOf } from '../../support/solutions.ts'

describe.each(readManifests().filter(({ challengeOf }) => challengeOf !== undefined))('$id', (challenge) => {
  const parent = findManifest(challenge.challengeOf!)

  test('the challenge has a valid manifest', () => {
    expect(checkChallengeManifest(challenge)).toBeUndefined()
  })

  test('the challenge is rejected if it awards points or uses the same filename as its parent lab', () => {
    const tasks = challenge.tasks.map((task) => ({ ...task, points: 1 }))
    expect(checkChallengeManifest({ ...challenge, tasks })).toContain('0 points')
    expect(checkChallengeManifest({ ...challenge, files: parent.files })).toContain('same file name')
  })

  test('an abbreviated lab ID still resolves to the parent lab rather than its challenge', () => {
    expect(findManifest(parent.id.slice(0, -1)).id).toBe(parent.id)
  })

  test("the challenge doesn't award a silver medal to the parent lab's solution", async () => {
    const exports = { [challenge.exports[0]!]: (await solutionOf(parent.id))[parent.exports[0]!] }
    const silver = (await contractOf(challenge.id)).tasks(publicDraw).find(({ id }) => id === 'silver')!
    expect((await judgeTask(silver, async () => new LocalSubject(exports))).status).not.toBe('passed')
  })
})

test('a medal is awarded only if all lower medals have also been earned', () => {
  const passed = [[], ['gold'], ['bronze', 'gold'], ['silver', 'bronze'], ['bronze', 'silver', 'gold']]
  expect(passed.map(medalOf)).toEqual(['none', 'none', 'bronze', 'silver', 'gold'])
})
